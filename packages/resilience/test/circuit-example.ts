import { RaftError } from '@raft/core';
import { Circuits, retrying } from '@raft/resilience';

const circuits = new Circuits({ onChange: ({ target, state }) => console.log(`the circuit to ${target} is ${state}`) });

async function ask(url: string, signal: AbortSignal): Promise<string> {
  try {
    return await (await fetch(url, { signal })).text();
  } catch (cause) {
    throw new RaftError('RAFT_CONNECTION_FAILED', `${url} does not respond`, { cause });
  }
}

/** Retries with backoff for ten seconds at most. After five failures in a row, the server's circuit opens. */
export function get(url: string): Promise<string> {
  const circuit = circuits.to(new URL(url).host);
  return retrying(({ signal }) => circuit.run(() => ask(url, signal)), { timeoutMs: 10_000, target: url });
}
