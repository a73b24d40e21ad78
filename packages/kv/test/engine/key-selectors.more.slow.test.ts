import { describe, expect, it } from 'vitest';
import { LoneMap, set } from '../../../../tooling/vitest/lone-map.ts';

describe('the keys of a prefix, a start and an end', () => {
  const keys = ['a', 'a\0', 'aa', 'ab', 'ab\uffff', 'ab\uffff\uffff', 'ac', 'b', 'ba', '\uffff', '\uffffa'];
  const bounds = [undefined, '', 'a', 'ab', 'ab\uffff', 'ac', 'b', '\uffff'];
  const selectors = bounds.flatMap((prefix) =>
    bounds.flatMap((start) => bounds.map((end) => ({ prefix, start, end }))),
  );
  const within = ({ prefix = '', start = '', end }) =>
    keys.filter((key) => key.startsWith(prefix) && key >= start && (end === undefined || key < end));

  it('are the same for reads, live watches, past watches and deletions', async () => {
    for (const selector of selectors.slice(1)) {
      const map = new LoneMap();
      const live = map.machine.openWatch(selector, { from: 0, notify() {} });
      live.take();
      const { index: revision } = await map.kv.txn({ then: keys.map((key) => set(key)) });
      const watched = [live.take(), ...map.batchesFrom(0, selector)].map(({ events }) => events.map(({ key }) => key));
      const reads = async (options) => [
        await map.keys({ ...selector, limit: 3 }, options),
        (await map.keys({ ...selector, limit: 3, reverse: true }, options)).reverse(),
        await map.kv.count(selector, options),
      ];
      const now = await reads({});
      const { deleted } = await map.kv.deleteRange(selector);
      const [found, left] = [within(selector), keys.filter((key) => !within(selector).includes(key))];
      const actual = [watched, now, await reads({ revision }), deleted, await map.keys()];
      const read = [found, found, found.length];
      expect(JSON.stringify({ selector, actual })).toBe(
        JSON.stringify({ selector, actual: [[found, found], read, read, found.length, left] }),
      );
    }
  });
});
