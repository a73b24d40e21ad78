import { closeSync, fstatSync, openSync, statSync } from 'node:fs';

/**
 * Descriptors of database files that were found in use, by device and inode. The user may be another thread of this
 * process, whose POSIX lock would be dropped by closing one. So it is kept for the next attempt. This is global because
 * POSIX locks are per process.
 */
const parked = new Map<string, number>();

const nameOf = ({ dev, ino }: { readonly dev: bigint; readonly ino: bigint }): string => `${dev}:${ino}`;

/** A descriptor for reading the database file beside SQLite. */
export function openDescriptor(path: string): number {
  const name = nameOf(statSync(path, { bigint: true }));
  const descriptor = parked.get(name) ?? openSync(path, 'r');
  parked.delete(name);
  return descriptor;
}

/** Call after the connection is closed: closing any descriptor of the file drops SQLite's lock. */
export function closeDescriptor(descriptor: number, isInUse: boolean): void {
  if (isInUse) parked.set(nameOf(fstatSync(descriptor, { bigint: true })), descriptor);
  else closeSync(descriptor);
}
