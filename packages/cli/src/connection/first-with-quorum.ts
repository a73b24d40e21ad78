import { RaftError } from '@raft/core';
import type { Reached } from './endpoint.js';

/** How long an endpoint may take before the next one is asked too. A host that has vanished never responds. */
const headStartMs = 500;
/** How long the last endpoint, and all that are still silent, may take once a node without a quorum has responded. */
const graceMs = 3_000;

/** Null for an endpoint that was asked, and has not responded yet. */
export type Outcome = Reached | RaftError | null;

export const isReached = (outcome: Outcome): outcome is Reached => outcome !== null && !(outcome instanceof RaftError);

/**
 * Asks the endpoints for their status, in order, until a node is part of a quorum. Returns the outcomes of those that
 * were asked, and cancels the pending requests. Only the status is requested twice: a change goes to one node.
 */
export function askUntilQuorum(
  urls: readonly string[],
  reach: (url: string, signal: AbortSignal) => Promise<Reached>,
): Promise<readonly Outcome[]> {
  return new Promise((resolve) => {
    const outcomes: Outcome[] = [];
    const cancels: AbortController[] = [];
    let timer: NodeJS.Timeout | undefined;
    let isOver = false;
    const end = (): void => {
      isOver = true;
      clearTimeout(timer);
      resolve(outcomes);
      for (const [i, cancel] of cancels.entries()) if (outcomes[i] === null) cancel.abort();
    };
    const proceed = (): void => {
      clearTimeout(timer);
      const url = urls[outcomes.length];
      if (url !== undefined) void ask(url);
      if (outcomes.length < urls.length) timer = setTimeout(proceed, headStartMs);
      else if (!outcomes.includes(null)) end();
      else if (outcomes.some(isReached)) timer = setTimeout(end, graceMs);
    };
    const ask = async (url: string): Promise<void> => {
      const i = outcomes.push(null) - 1;
      cancels[i] = new AbortController();
      const outcome = await reach(url, cancels[i].signal).catch((error: unknown) => RaftError.from(error));
      if (isOver) return;
      outcomes[i] = outcome;
      if (isReached(outcome) && outcome.status.cluster.hasQuorum) end();
      else proceed();
    };
    proceed();
  });
}
