import { post } from '../api.js';
import type { Change } from '../changes.js';
import { counted } from '../format.js';
import { transact } from '../jobs/requests.js';
import type { Page } from './map.js';

/** The keys of one command, so that other writes do not wait long. */
const keysPerPart = 500;

export function deletePrefix(prefix: string, count: number): Change {
  return {
    label: 'Delete all',
    subject: `keys under ${prefix}`,
    writes: { prefix },
    warning: `All keys that begin with "${prefix}", now ${counted(count, 'key')}, are deleted for good. That includes any queues, locks and schedules under it. Keep this page open until it is done.`,
    async run() {
      let deleted = 0;
      // Each part starts where the previous one ended, so keys that others write again do not prolong it.
      for (let start: string | undefined = prefix; start !== undefined;) {
        const query: object = { type: 'range', prefix, start, limit: keysPerPart, values: 'none' };
        const { next }: Page = (await post<{ value: Page }>('read', { query })).value;
        const end: string | undefined = next === null ? undefined : `${next}\0`;
        const { results } = await transact<{ deleted: number }>({
          then: [{ type: 'deleteRange', prefix, start, end }],
        });
        deleted += results[0]!.deleted;
        start = end;
      }
      return `Deleted ${counted(deleted, 'key')}.`;
    },
  };
}
