// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.

import type { ApplyOptions, ReadOptions } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import type { KvCondition, KvEntry } from '@raft/kv';
import { kindPrefix, recipeName } from '@raft/kv/internal';
import { type Kv, prefixOf } from '../keys.js';
import { checkKv } from '../options.js';
import { rules } from '../rules.js';
import { statusOf } from './status.js';
import { type Step, Stored } from './stored.js';
import type { CronControls, CronSchedule, CronStatus } from './types.js';

const allPrefix = kindPrefix('cron');

/** With `mustExist`, a name that no instance has used is rejected, because it is most likely mistyped. */
export function controlsOf(kv: Kv, name: string, mustExist: boolean): CronControls {
  const prefix = prefixOf('cron', name);
  const key = `${prefix}control`;
  const change = async (
    conditions: KvCondition<never>[],
    step: Step,
    call: ApplyOptions | undefined,
  ): Promise<void> => {
    const exists = mustExist ? [{ key: `${prefix}tick`, exists: true }] : [];
    const { ok, results } = await kv.txn(
      { if: [...conditions, ...exists], then: [step], else: [{ type: 'get', key: `${prefix}tick` }] },
      call,
    );
    if (ok || !mustExist || results[0] !== null) return;
    throw invalidArgument(`there is no schedule '${name}': check the name, or start an instance that runs it`);
  };
  return {
    async pause(options) {
      await change([], { type: 'set', key, value: { paused: true } }, rules.pause.check(options, arguments[1]));
    },
    async resume(options) {
      // Resuming a schedule that is not paused must not drop the ticks that it has missed.
      const paused = { key, value: { paused: true } as never };
      const step = { type: 'set', key, value: { paused: false, at: kv.clock.wallNow() } } as const;
      await change([paused], step, rules.resume.check(options, arguments[1]));
    },
    async runNow(options) {
      const step = { type: 'set', key: `${prefix}request`, value: kv.clock.wallNow() } as const;
      await change([{ key: step.key, exists: false }], step, rules.runNow.check(options, arguments[1]));
    },
    async status(options) {
      const stored = await Stored.read(kv, prefix, rules.status.check(options, arguments[1]));
      return statusOf(name, stored, kv.clock.wallNow());
    },
  };
}

/** Inspects and controls a schedule from a process that does not run it. */
export function cronSchedule(kv: Kv, name: string): CronSchedule {
  checkKv(kv);
  rules.cronSchedule.check(undefined, arguments[2]);
  const prefix = prefixOf('cron', name);
  return {
    ...controlsOf(kv, name, true),
    async remove(options) {
      const removed = await kv.txn(
        { if: [{ key: `${prefix}running`, exists: false }], then: [{ type: 'deleteRange', prefix }] },
        rules.remove.check(options, arguments[1]),
      );
      if (removed.ok) return removed.results[0].deleted > 0;
      throw invalidArgument(
        `the schedule '${name}' has a run in progress: stop its instances, or wait until the run has ended`,
      );
    },
  };
}

/** All schedules that are stored, by name. */
export async function listSchedules(kv: Kv, options?: ReadOptions): Promise<CronStatus[]> {
  checkKv(kv);
  const call = rules.listSchedules.check(options, arguments[2]);
  const named = new Map<string, KvEntry<unknown>[]>();
  for await (const entry of kv.scan({ prefix: allPrefix, limit: 1_000 }, call)) {
    const escaped = entry.key.split('/')[2]!;
    if (!named.has(escaped)) named.set(escaped, []);
    named.get(escaped)!.push(entry);
  }
  return [...named].flatMap(([escaped, entries]) => {
    const prefix = `${allPrefix}${escaped}/`;
    return statusOf(recipeName(prefix), new Stored(prefix, entries), kv.clock.wallNow()) ?? [];
  });
}
