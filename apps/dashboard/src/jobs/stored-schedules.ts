import type { SchedulePage } from '@raft/coordination';
import { scheduleRuleOf } from '@raft/coordination/internal';
import { post } from '../api.js';
import type { Change } from '../changes.js';
import { Refusal } from '../running.js';
import { allQueues, type Read } from './all-queues.js';
import { checkJson } from './form.js';
import { act, keysOf, nameOf, prefixOf, type QueueRef, sendWithValue, transact } from './requests.js';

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
    const query = { type: 'queue', read: 'schedules', ...queue, limit: pageSize + 1 };
    const found: StoredSchedule[] = [];
    // Large values end a response early.
    for (let next: string | null = after; next !== null && found.length <= pageSize;) {
      const page: SchedulePage<unknown> = await read({ ...query, after: next });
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

/** Stores a schedule. The map replaces all of it, so what was not entered is taken from the stored one. */
export async function save(
  queue: QueueRef,
  { id, expression, zone, value }: Entered,
  isEdit: boolean,
): Promise<string> {
  if (value !== undefined) checkJson(value);
  const rule = ruleOf(id, expression, zone);
  const query = { type: 'queue', read: 'schedule', ...queue, id };
  const { value: stored } = await post<{ value: StoredSchedule | null }>('read', { query });
  if (stored === null && isEdit) return `Schedule ${id} no longer exists. Nothing was changed.`;
  const job = Object.fromEntries(Object.entries(stored ?? {}).filter(([name]) => !ownFields.includes(name)));
  const step = { type: 'queue', ...queue, action: 'schedule', id, rule, job };
  if (value === undefined) await transact({ then: [{ ...step, value: stored?.value, encoding: stored?.encoding }] });
  else await sendWithValue(step, value);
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

export function removal(queue: QueueRef, id: string): Change {
  return {
    label: 'Remove',
    subject: `schedule ${id}`,
    writes: keysOf(queue),
    warning: 'It pushes no more jobs. Those that it has pushed stay.',
    run: async () =>
      `Schedule ${id} ${(await act(queue, { action: 'unschedule', id })).ok ? 'was removed' : 'no longer exists'}.`,
  };
}
