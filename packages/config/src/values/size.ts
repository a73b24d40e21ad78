import { anyCase } from '@raft/base/internal';

const units: readonly (readonly [string, number])[] = [
  ['TiB', 2 ** 40],
  ['GiB', 2 ** 30],
  ['MiB', 2 ** 20],
  ['KiB', 2 ** 10],
  ['B', 1],
];

/**
 * A number and a unit. `4MiB`, `4Mi` and `4MB` are binary, in any letter case: Forge's documents write 4MB for
 * 4,194,304. `4M` is decimal, as in Kubernetes. `4m` is rejected: it is MiB to Docker and 0.004 to Kubernetes.
 */
export const sizePattern = new RegExp(
  String.raw`^(\d+(?:\.\d+)?)\s?(?:([kKmMgGtT])(?:${anyCase('ib?|b')})|([kKMGT])|${anyCase('b|bytes?')})$`,
);

/**
 * The bytes of text that `sizePattern` matches; otherwise NaN.
 * @internal
 */
export function parseSize(text: string): number {
  const [, amount, binary, decimal] = sizePattern.exec(text) ?? [];
  const power = 'BKMGT'.indexOf((binary ?? decimal ?? 'B').toUpperCase());
  return Math.round(Number(amount) * (decimal === undefined ? 1_024 : 1_000) ** power);
}

/** In the largest unit that makes it a whole number: `64MiB`, `1000B`. */
export function formatSize(bytes: number): string {
  if (bytes === 0) return '0';
  const [unit, factor] = units.find(([, size]) => bytes >= size && bytes % size === 0) ?? ['B', 1];
  return `${bytes / factor}${unit}`;
}
