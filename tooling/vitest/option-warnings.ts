import { onTestFinished, vi } from 'vitest';

/** Collects the process warnings of the current test. Each is shortened to its first clause. */
export function collectWarnings(): string[] {
  const warnings: string[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => warnings.push(String(text).split(',')[0]));
  onTestFinished(() => spy.mockRestore());
  return warnings;
}

/** Runs a call that may throw, reject, or return an iterator that does. Resolves with the error, or with 'accepted'. */
export async function outcomeOf(call: () => unknown): Promise<unknown> {
  try {
    const result = await call();
    if (result?.[Symbol.asyncIterator]) await result.next();
    return 'accepted';
  } catch (error) {
    return error;
  }
}
