import { KvClient } from '@raft/kv';
import { range } from '../../vitest/lists.ts';
import { seededRandom } from '../../vitest/random.ts';
import { after, block } from '../../vitest/virtual-clock.ts';
import { atOnce, besideMap, steady } from './world.ts';

const far = { delayMs: 100 };
const long = { timeoutMs: 60_000 };
const importing =
  (count, msOf, options = long) =>
  (target) =>
    atOnce(count, (i) => target.apply({ ms: msOf(i) }, options));
const sending = (seconds, rate, msOf, timeoutOf) => (target) =>
  steady(seconds, rate, (i) => target.apply({ ms: msOf(i) }, { timeoutMs: timeoutOf(i) }));
const during = (load, delayMs, fault) => (target, world) => {
  void after(delayMs).then(() => fault(world));
  return load(target);
};
const killLeader = ({ nodes }) => nodes.a.stop({ graceful: false });

/**
 * Loads that fit into their timeouts. Each has the virtual milliseconds that it takes without a window, the cluster, the member
 * that gets the load, and the load.
 */
export const soundLoads = {
  'an import': [{ node: 40_003, client: 40_003 }, {}, 'a', importing(2_000, () => 20)],
  'an import into a synchronous state machine': [
    { node: 5_003, client: 5_003 },
    { isSynchronous: true },
    'a',
    importing(1_000, () => 5),
  ],
  'an import at a distance': [{ node: 8_402, client: 8_550 }, far, 'b', importing(4_000, () => 2)],
  'a first burst of cheap commands at a distance': [{ node: 402, client: 804 }, far, 'b', importing(1_000, () => 0)],
  'an import on a slow disk': [{ node: 8_201, client: 8_201 }, { syncMs: 200 }, 'a', importing(4_000, () => 2)],
  'very slow commands at a distance': [{ node: 20_402, client: 20_402 }, far, 'b', importing(10, () => 2_000)],
  'a burst that nearly fills its timeout': [
    { node: 8_803, client: 8_803 },
    {},
    'b',
    importing(440, () => 20, { timeoutMs: 10_000 }),
  ],
  'nine tenths of the capacity at a distance': [
    { node: 10_582, client: 10_582 },
    far,
    'b',
    sending(
      10,
      180,
      () => 5,
      () => 3_000,
    ),
  ],
  'one command in 500 that takes 3 s': [
    { node: 18_004, client: 18_004 },
    {},
    'a',
    sending(
      15,
      100,
      (i) => (i % 500 === 499 ? 3_000 : 1),
      () => 5_000,
    ),
  ],
  'mixed timeouts': [
    { node: 10_003, client: 10_003 },
    {},
    'b',
    sending(
      10,
      45,
      () => 20,
      (i) => [150, 2_000, 30_000][i % 3],
    ),
  ],
  'cheap commands between costly ones': [
    { node: 10_003, client: 10_003 },
    {},
    'b',
    importing(3_000, (i) => (i % 30 === 0 ? 100 : 0)),
  ],
  'runs of cheap and of costly commands at a distance': [
    { node: 8_402, client: 9_424 },
    far,
    'b',
    importing(4_400, (i) => (i % 2_200 < 200 ? 20 : 0)),
  ],
  'a failover during an import': [
    { node: 20_003, client: 20_003 },
    {},
    'b',
    during(
      importing(1_000, () => 20),
      3_100,
      killLeader,
    ),
  ],
  'a transfer during an import': [
    { node: 10_003, client: 10_003 },
    {},
    'a',
    during(
      importing(500, () => 20),
      3_100,
      ({ nodes }) => nodes.a.transferLeadership('b'),
    ),
  ],
  'a pause of 900 ms under load': [
    { node: 8_013, client: 8_013 },
    {},
    'a',
    during(
      sending(
        8,
        140,
        () => 5,
        () => 2_000,
      ),
      3_000,
      () => block(900),
    ),
  ],
  'an import on disks of which every fifth sync stalls': [
    { node: 15_003, client: 15_003 },
    {},
    'a',
    (target, world) => {
      const random = seededRandom(3);
      Object.defineProperty(world, 'syncMs', { get: () => (random() < 0.2 ? 600 : 2) });
      return importing(3_000, () => 5)(target);
    },
  ],
  'a disk that stalls for 2 s under load': [
    { node: 10_013, client: 10_013 },
    {},
    'a',
    during(
      sending(
        10,
        100,
        () => 5,
        () => 4_000,
      ),
      3_000,
      async (world) => {
        world.syncMs = 2_000;
        await after(100);
        world.syncMs = 2;
      },
    ),
  ],
  'random costs at two thirds of the capacity': [
    { node: 15_143, client: 15_143 },
    {},
    'b',
    (target) => {
      const random = seededRandom(7);
      return sending(
        15,
        66,
        () => (random() < 0.05 ? 200 : 0),
        () => 3_000,
      )(target);
    },
  ],
  'callers that wait for their results': [
    { node: 10_003, client: 10_003 },
    {},
    'b',
    async (target) => {
      const caller = async () => {
        const outcomes = [];
        for (const _ of range(5)) outcomes.push(...(await importing(1, () => 20, { timeoutMs: 3_000 })(target)));
        return outcomes;
      };
      return (await Promise.all(range(100).map(caller))).flat();
    },
  ],
  'large values': [
    { node: 501, client: 501 },
    { hasMap: true, syncMs: 50 },
    'b',
    (target) => {
      const kv = new KvClient(target);
      return atOnce(100, (i) => kv.set(`key/${i % 5}`, 'x'.repeat(200_000)));
    },
  ],
  'an import into the map between costly commands': [
    { node: 6_804, client: 6_954 },
    { hasMap: true, ...far },
    'b',
    (target) => {
      const kv = new KvClient(target);
      return atOnce(3_000, (i) => (i % 1_000 < 100 ? target.apply(besideMap({ ms: 20 })) : kv.set(`key/${i}`, i)));
    },
  ],
  'a burst of slow reads': [
    { node: 751, client: 751 },
    {},
    'a',
    (target) => atOnce(1_500, () => target.read({ ms: 0.5 }, { timeoutMs: 2_000 })),
  ],
};
