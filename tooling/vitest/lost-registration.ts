import { setTimeout as sleep } from 'node:timers/promises';
import type { DiscoveredNode, Discovery, Logger } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { type Line, recordingLogger } from './recording-logger.ts';

interface Place {
  create(options: { readonly logger: Logger; readonly ttlMs: number; readonly refreshIntervalMs: number }): Discovery;
}

interface Registry<P extends Place> {
  /** An empty part of the registry. */
  setup(): P | Promise<P>;
  /** Ways to lose the registration of `self`, by their description. */
  readonly losses: Readonly<Record<string, (place: P) => Promise<unknown>>>;
}

export const self = { id: 'a', address: '127.0.0.1', port: 7_000 };

/** No renewal and no refresh is due during a test, so only an immediate repair passes it. */
const rarely = { ttlMs: 3_600_000, refreshIntervalMs: 600_000 };
const patience = { timeout: 60_000 };

/** Registers a node that watches the registry, as a `RaftNode` does. */
export async function member(place: Place, node: DiscoveredNode = self, options = {}) {
  const lines: Line[] = [];
  const discovery = place.create({ ...rarely, ...options, logger: recordingLogger(lines) });
  onTestFinished(() => discovery.stop());
  await discovery.start();
  await discovery.register(node);
  void (async () => {
    for await (const _ of discovery.watch());
  })();
  const logged = (text: string): Line[] => lines.filter(({ message }) => message.includes(text));
  return { discovery, lines, logged };
}

/** A function that lists the registry's nodes. */
export async function onlooker(place: Place): Promise<() => Promise<DiscoveredNode[]>> {
  const discovery = place.create({ ...rarely, logger: recordingLogger([]) });
  onTestFinished(() => discovery.stop());
  await discovery.start();
  return () => discovery.getNodes();
}

/** Tests of the repair of a lost registration, against a registry's real server. */
export function lostRegistrationTests<P extends Place>({ setup, losses }: Registry<P>): void {
  it.each(Object.keys(losses))(
    'a registration comes back before its next renewal, and the loss is logged, after %s',
    async (loss) => {
      const place = await setup();
      const listed = await onlooker(place);
      const { logged } = await member(place);
      await expect.poll(listed, patience).toEqual([self]);
      await losses[loss]!(place);
      await expect.poll(() => logged('was lost'), patience).toMatchObject([{ level: 'warn', fields: { id: 'a' } }]);
      await expect.poll(listed, patience).toEqual([self]);
    },
    180_000,
  );

  it.for(['older', 'newer'])(
    'of two processes with one id the newer stays listed, and the other one after the %s has stopped',
    { timeout: 180_000 },
    async (stopping) => {
      const place = await setup();
      const listed = await onlooker(place);
      const successor = { ...self, port: 7_001 };
      const older = await member(place, self, { ttlMs: 6_000 });
      const newer = await member(place, successor);
      await expect.poll(() => older.logged('another process'), patience).toHaveLength(1);
      // Long enough for a renewal of the older.
      for (let look = 0; look < 10; look++, await sleep(220)) expect(await listed()).toEqual([successor]);
      await (stopping === 'older' ? older : newer).discovery.stop();
      await expect.poll(listed, patience).toEqual([stopping === 'older' ? successor : self]);
      expect(older.logged('another process')).toHaveLength(1);
      expect(newer.logged('the registration')).toEqual([]);
    },
  );
}
