/** A message from a node to its launcher. */
export type NodeReport =
  /** The node serves requests; a leader may not be elected yet. */
  | { readonly type: 'serving' }
  /** The node has failed, and exits. */
  | { readonly type: 'failed'; readonly message: string };

/** Sends a report to the launcher, if one is connected. */
export function reportToLauncher(what: NodeReport): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined || !process.connected) resolve();
    else process.send(what, () => resolve());
  });
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
