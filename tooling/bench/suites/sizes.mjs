import { compareParts } from './cluster.mjs';

/** For the list of suites and the report. */
export const about =
  'As `cluster`, with 256 clients and commands of 16 bytes to 16 KiB. Where MiB/s stay level while commands grow, bytes bound the throughput and not entries.';

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const parts = { transports: ['tcp'], storages: ['sqlite'], bytes: [16, 256, 1_024, 4_096, 16_384] };
  return compareParts({ ...context, clients: context.clients ?? [256] }, parts);
}
