import type { Discovery, Logger } from '@raft/core';
import { expect } from 'vitest';
import { type Line, recordingLogger } from './recording-logger.ts';

interface Babbler {
  /** A discovery that asks the server of the test, and gives it 500 ms for an answer. */
  discover(logger: Logger): Discovery;
  /** From now on the server says that the node `a` is registered; or nonsense. */
  speak(makesSense: boolean): void;
}

/** A registry that talks nonsense is an error that says so; it is asked again, less and less often, until it makes sense. */
export async function nonsenseIsAnError({ discover, speak }: Babbler): Promise<void> {
  const lines: Line[] = [];
  const discovery = discover(recordingLogger(lines));
  speak(true);
  await discovery.start();
  speak(false);
  const message = expect.stringMatching(/ request failed: \S/);
  await expect(discovery.getNodes()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE', message });
  const first = discovery.watch()[Symbol.asyncIterator]().next();
  await expect.poll(() => lines.length, { timeout: 30_000 }).toBeGreaterThanOrEqual(3);
  expect(lines.slice(0, 3).map(({ fields }) => fields.pauseMs)).toEqual([200, 400, 800]);
  speak(true);
  expect((await first).value).toMatchObject({ type: 'added', node: { id: 'a' } });
  await discovery.stop();
}
