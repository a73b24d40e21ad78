import type { Discovery, Logger } from '@raft/core';
import { expect, vi } from 'vitest';
import { type Line, recordingLogger } from './recording-logger.ts';

interface FaultyRegistry {
  /** A discovery for the test's server, with a timeout of 500 ms. */
  discover(logger: Logger): Discovery;
  /** From now on the server returns either the node `a` or an invalid response. */
  setValid(isValid: boolean): void;
}

/** An invalid response from the registry gives a clear error, and is retried with backoff until it is valid. */
export async function invalidResponseIsAnError({ discover, setValid }: FaultyRegistry): Promise<void> {
  const lines: Line[] = [];
  const discovery = discover(recordingLogger(lines));
  setValid(true);
  // On a busy machine, a valid response can take longer than the timeout too.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await discovery.start().finally(() => vi.useRealTimers());
  setValid(false);
  const message = expect.stringMatching(/ request failed: \S/);
  await expect(discovery.getNodes()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE', message });
  const first = discovery.watch()[Symbol.asyncIterator]().next();
  await expect.poll(() => lines.length, { timeout: 30_000 }).toBeGreaterThanOrEqual(3);
  expect(lines.slice(0, 3).map(({ fields }) => fields.pauseMs)).toEqual([200, 400, 800]);
  setValid(true);
  expect((await first).value).toMatchObject({ type: 'added', node: { id: 'a' } });
  await discovery.stop();
}
