/** Runs a check, and puts its rule into the message of a failure. A failure of `cleanUp` does not hide it. */
export async function checkRule(
  rule: string,
  check: () => Promise<void>,
  cleanUp?: () => Promise<void>,
): Promise<void> {
  try {
    await check();
  } catch (cause) {
    await cleanUp?.().catch(() => {});
    throw new Error(`broken rule "${rule}": ${messageOf(cause)}`, { cause });
  }
  await cleanUp?.();
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
