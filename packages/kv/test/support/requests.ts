import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';

export const put = (key, text = '1') => ({ op: 'put', key, text, lease: '', previous: false });
export const range = (more = {}) => ({
  ...{ op: 'range', key: 'a', end: 'z', limit: 0, revision: 0, order: 'none', sortBy: 'key' },
  ...{ keysOnly: false, countOnly: false, minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0, ...more },
});
export const txn = (success, compare = []) => ({ op: 'txn', compare, success, failure: [] });
export const keysOf = (items) => items.map(({ key }) => key);

export async function limitedTo(limits) {
  const map = new LoneMap();
  await map.kv.setLimits(limits);
  return map;
}
