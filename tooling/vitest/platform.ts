/** What some systems lack. A test that needs it is skipped there, with the reason. */
import { statSync } from 'node:fs';
import { expect, type TestContext } from 'vitest';

const isWindows = process.platform === 'win32';

const isMissing = {
  '/proc': process.platform !== 'linux',
  'the address 127.0.0.2': process.platform === 'darwin',
  'the rights of root': process.geteuid?.() !== 0,
  'a POSIX shell': isWindows,
  'Unix sockets': isWindows,
  'symbolic links without a privilege': isWindows,
  'the removal of open files': isWindows,
};

/** Use it as `beforeEach(needs(…))`, or call the result with the context of one test. */
export function needs(feature: keyof typeof isMissing): (context: Pick<TestContext, 'skip'>) => void {
  return ({ skip }) => skip(isMissing[feature], `needs ${feature}`);
}

/** A loopback host that is not the default of any setting. macOS does not configure 127.0.0.2. */
export const otherLoopback: string = process.platform === 'darwin' ? 'localhost' : '127.0.0.2';

/** Windows has access lists in place of modes, so there the file only has to exist. */
export function expectMode(path: string, expected: number): void {
  const { mode } = statSync(path);
  if (!isWindows) expect(mode & 0o777, `the mode of ${path}`).toBe(expected);
}
