import { KvClient } from '@raft/kv';
import { expect } from 'vitest';
import { sleep, type World } from './world.ts';

/** The columns of the table: what happens while a feature is in use. */
export const events: Record<string, { prefix?: string; happen?(world: World): unknown }> = {
  'graceful stop': { happen: (world) => world.app.stop() },
  kill: { happen: (world) => world.app.kill() },
  takeover: {
    async happen(world) {
      await world.stopMember({ graceful: false });
      await sleep(2_000);
      await world.startMember();
    },
  },
  'long outage': { happen: (world) => world.outage(600_000) },
  'snapshot and restart': {
    async happen(world) {
      await world.node.snapshot();
      await world.stopMember({ graceful: true });
      await world.startMember();
    },
  },
  restore: { happen: (world) => world.restore() },
  'full map': {
    async happen(world) {
      const kv = new KvClient(world.node);
      await kv.setLimits({ quotaBytes: 1024 * 1024 });
      const fill = async (bytes: number) => {
        for (let i = 0; i < 100; i++) await kv.set(`filler/${bytes}/${i}`, 'x'.repeat(bytes));
      };
      for (const bytes of [100_000, 5_000, 1]) await expect(fill(bytes)).rejects.toThrow('quota');
    },
  },
  namespace: { prefix: 'team/' },
  'changed credentials': { happen: (world) => world.rotateTokens() },
};
