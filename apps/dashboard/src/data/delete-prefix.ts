import type { Change } from '../changes.js';
import { counted } from '../format.js';
import { canBeNamed, eachUnchanged, partsUnder } from './unchanged.js';

/** `count` keys were shown at the log index `shownAt`. */
export function deletePrefix(prefix: string, count: number, shownAt: number): Change {
  return {
    label: 'Delete all',
    subject: `keys under ${prefix}`,
    writes: { prefix },
    warning: `All keys that begin with "${prefix}", now ${counted(count, 'key')}, are deleted for good. That includes any queues, locks and schedules under it. A key that is written meanwhile stays. Keep this page open until it is done.`,
    async run() {
      const { results, rest } = await eachUnchanged(shownAt, partsUnder(prefix), (key) => ({
        then: [
          canBeNamed(key) ? { type: 'delete', key } : { type: 'deleteRange', prefix, start: key, end: `${key}\0` },
        ],
      }));
      return `Deleted ${counted(results.length, 'key')}.${rest}`;
    },
  };
}
