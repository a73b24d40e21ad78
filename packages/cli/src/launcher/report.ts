/** What a node tells the process that started it. */
export type NodeReport =
  /** It takes part and answers requests; a leader may not be elected yet. */
  | { readonly type: 'serving' }
  /** It cannot go on, and exits. */
  | { readonly type: 'failed'; readonly message: string };

/** Tells the process that started this one, if there is such a process and it still listens. */
export function reportToLauncher(what: NodeReport): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined || !process.connected) resolve();
    else process.send(what, () => resolve());
  });
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
