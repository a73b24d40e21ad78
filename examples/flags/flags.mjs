import { defineStateMachine } from '@raft/state-machine';

/** @typedef {{ name: string, percent: number, afterMs?: number }} Change */

export const flags = defineStateMachine({
  module: import.meta.url,
  initial: { percents: /** @type {Map<string, number>} */ (new Map()) },
  commands: {
    /** Sets the share of users who get a flag, now or after `afterMs`. It replaces a change that is still waiting. */
    set({ percents }, /** @type {Change} */ { name, percent, afterMs }, entry, tx) {
      if (!Number.isInteger(percent) || percent < 0 || percent > 100) throw new Error('percent must be from 0 to 100');
      if (afterMs !== undefined) return tx.after(afterMs, 'set', { name, percent }, { key: name });
      tx.cancel(name);
      const change = { name, from: percents.get(name) ?? 0, to: percent, at: entry.wallTime };
      percents.set(name, percent);
      // The flag, its event and its webhook's job commit together.
      tx.add({ type: 'append', prefix: 'changes/', value: change, ttlMs: 30 * 86_400_000 });
      tx.add({ type: 'push', queue: 'webhooks', value: change, group: name });
    },
  },
  queries: { all: ({ percents }) => [...percents] },
});
