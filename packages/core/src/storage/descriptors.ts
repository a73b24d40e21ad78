import { fstatSync, readdirSync, statSync } from 'node:fs';

/**
 * The descriptors that any thread or library of this process has of a file, by whatever path. None on a system that does not
 * list them, such as Windows, whose locks are not dropped by closing another descriptor.
 */
export function descriptorsOf(path: string): number[] {
  const { dev, ino } = statSync(path, { bigint: true });
  const isSameFile = (descriptor: number): boolean => {
    try {
      const found = fstatSync(descriptor, { bigint: true });
      return found.ino === ino && found.dev === dev;
    } catch {
      // The descriptor has been closed since the listing.
      return false;
    }
  };
  try {
    return readdirSync('/dev/fd').map(Number).filter(isSameFile);
  } catch {
    return [];
  }
}
