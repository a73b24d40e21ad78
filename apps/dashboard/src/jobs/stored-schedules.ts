import type { SchedulePage } from '@raft/coordination';
import { scheduleRuleOf } from '@raft/coordination/internal';
import { query } from '../api.js';
import type { Change } from '../changes.js';
import type { Read } from '../data/map.js';
import { withValue } from '../data/txn.js';
import { absent, ifUnchanged, unchangedSince } from '../data/unchanged.js';
import { Refusal } from '../refusal.js';
import { allQueues } from './all-queues.js';
import { checkJson } from './form.js';
import { keysOf, nameOf, prefixOf, type QueueRef, stepOf } from './requests.js';

/** Any further field is an option of the schedule's jobs. */
export interface StoredSchedule {
  readonly id: string;
  readonly expression: string;
  readonly timeZone: string;
  readonly nextTick: number;
  readonly value: unknown;
  readonly encoding?: 'base64';
}

export interface ListedSchedule {
  readonly queue: QueueRef;
  readonly schedule: StoredSchedule;
}

export interface ShownSchedule extends ListedSchedule {
  readonly shownAt: number;
}

export const pageSize = 25;
/** Each queue takes a request, so a page looks at a bounded number of them. */
const queuesPerPage = 100;
const queuesAtOnce = 5;

/** A position just before this id, since a page begins after its position. */
export const before = (id: string): string =>
  id && `${id.slice(0, -1)}${String.fromCharCode(id.charCodeAt(id.length - 1) - 1)}\uffff`;

/** A page of the schedules of all queues, whose id or queue begins with `start`. `place` is the previous page's `next`. */
export async function storedSchedules(
  read: Read,
  start: string,
  place = '["",""]',
): Promise<{ readonly rows: readonly ListedSchedule[]; readonly next: string | null }> {
  const [firstPrefix, lastId] = JSON.parse(place) as [string, string];
  const queues = (await allQueues(read))
    .filter(({ queue, status }) => status.schedules > 0 && prefixOf(queue) >= firstPrefix)
    .map(({ queue }) => queue);
  const matchesIn = async (queue: QueueRef): Promise<ListedSchedule[]> => {
    const idStart = nameOf(queue).startsWith(start) ? '' : start;
    const after = (prefixOf(queue) === firstPrefix && lastId) || before(idStart);
    const asked = { type: 'queue', read: 'schedules', ...queue, limit: pageSize + 1 };
    const found: StoredSchedule[] = [];
    // Large values end a response early.
    for (let next: string | null = after; next !== null && found.length <= pageSize;) {
      const page: SchedulePage<unknown> = await read({ ...asked, after: next });
      found.push(...page.schedules.filter(({ id }) => id.startsWith(idStart)));
      next = page.next?.startsWith(idStart) ? page.next : null;
    }
    return found.map((schedule) => ({ queue, schedule }));
  };
  const rows: ListedSchedule[] = [];
  for (let at = 0; at < queues.length; at += queuesAtOnce) {
    if (at >= queuesPerPage) return { rows, next: JSON.stringify([prefixOf(queues[at]!), '']) };
    rows.push(...(await Promise.all(queues.slice(at, at + queuesAtOnce).map(matchesIn))).flat());
    if (rows.length <= pageSize) continue;
    const { queue, schedule } = rows[pageSize - 1]!;
    return { rows: rows.slice(0, pageSize), next: JSON.stringify([prefixOf(queue), schedule.id]) };
  }
  return { rows, next: null };
}

interface Entered {
  readonly id: string;
  readonly expression: string;
  readonly zone: string;
  /** JSON; undefined to keep the stored value. */
  readonly value: string | undefined;
}

/** Each change of a schedule writes this key, and a tick does not. */
const keyOf = (queue: QueueRef, id: string): string => `${prefixOf(queue)}schedule-values/${id}`;

async function conflictOf(queue: QueueRef, id: string): Promise<string> {
  const { value } = await query<StoredSchedule | null>({ type: 'queue', read: 'schedule', ...queue, id });
  if (value === null) return `Schedule ${id} no longer exists. Nothing was changed.`;
  return `Schedule ${id} has changed since it was shown, and is now "${value.expression}" in ${value.timeZone}. Nothing was written. Open it again.`;
}

/** Adds a schedule, or edits the one that was shown. The map replaces all of it, so what was not entered is taken from that. */
export async function save(
  queue: QueueRef,
  { id, expression, zone, value }: Entered,
  shown?: ShownSchedule,
): Promise<string> {
  if (value !== undefined) checkJson(value);
  const rule = ruleOf(id, expression, zone);
  const stored = shown?.schedule;
  const job = Object.fromEntries(Object.entries(stored ?? {}).filter(([name]) => !ownFields.includes(name)));
  const step = stepOf(queue, { action: 'schedule', id, rule, job });
  const then = [
    value === undefined ? { ...step, value: stored?.value, encoding: stored?.encoding } : withValue(step, value),
  ];
  const key = keyOf(queue, id);
  if (shown === undefined) {
    await ifUnchanged(
      { if: absent(key), then },
      `Schedule ${id} exists already. Nothing was written. Edit it, or choose another id.`,
    );
  } else await ifUnchanged({ if: unchangedSince(shown.shownAt, key), then }, () => conflictOf(queue, id));
  return `Schedule ${id} was stored.`;
}

function ruleOf(id: string, expression: string, zone: string): ReturnType<typeof scheduleRuleOf> {
  try {
    return scheduleRuleOf(id, expression, zone, Date.now());
  } catch (error) {
    throw new Refusal((error as Error).message);
  }
}

const ownFields: readonly string[] = ['id', 'expression', 'timeZone', 'nextTick', 'value', 'encoding'];

export function removal({ queue, schedule: { id }, shownAt }: ShownSchedule): Change {
  return {
    label: 'Remove',
    subject: `schedule ${id}`,
    writes: keysOf(queue),
    warning: 'It pushes no more jobs. Those that it has pushed stay.',
    async run() {
      const txn = {
        if: unchangedSince(shownAt, keyOf(queue, id)),
        then: [stepOf(queue, { action: 'unschedule', id })],
      };
      await ifUnchanged(txn, () => conflictOf(queue, id));
      return `Schedule ${id} was removed.`;
    },
  };
}
