import { setTimeout as sleep } from 'node:timers/promises';
import type { Discovery, Logger } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { type Line, recordingLogger } from './recording-logger.ts';

/** Longer than the default refresh interval and timeout together, and than the timeouts in the client libraries. */
const idleMs = 45_000;

interface IdleRegistry {
  /** Not started, with default timeouts, on a registry that lists one node. */
  readonly watcher: Discovery;
  /** Removes that node. */
  leave(): Promise<unknown>;
}

/** The test of an idle spell against a real server. It takes real time, because sockets and servers have timers too. */
export function idleWatchTest(setup: (logger: Logger) => Promise<IdleRegistry>): void {
  it('an idle watch logs and reports nothing, and then reports a departure', { timeout: 180_000 }, async () => {
    const lines: Line[] = [];
    const { watcher, leave } = await setup(recordingLogger(lines));
    onTestFinished(() => watcher.stop());
    await watcher.start();
    const changes = watcher.watch()[Symbol.asyncIterator]();
    expect((await changes.next()).value).toMatchObject({ type: 'added' });
    const next = changes.next();
    expect(await Promise.race([next, sleep(idleMs, 'no change')])).toBe('no change');
    await leave();
    expect((await next).value).toMatchObject({ type: 'removed' });
    expect(lines).toEqual([]);
  });
}
