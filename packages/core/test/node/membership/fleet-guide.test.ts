// @module-tag variant

import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { memoryDiscovery, memoryStorage, memoryTransport, RaftNode } from '../../../src/index.js';
import { after, clock } from '../support/clock.js';
import { Fleet, ofGuide, ofSmallFleet } from '../support/fleet.js';
import { ZonedFleet } from '../support/zoned-fleet.js';

const guide = readFileSync(new URL('../../../../../docs/guides/replaced-instances.md', import.meta.url), 'utf8');

/** Whether any running instance can write, once an election has had its time. */
async function writes(fleet: Fleet): Promise<boolean> {
  await after(5_000);
  const attempts = [...fleet.live].map((id) => fleet.node(id).apply({ add: 0 }));
  return Promise.any(attempts).then(Boolean, () => false);
}

describe('one of three instances crashes, and then its successor', () => {
  async function survives(options: typeof ofGuide, first: string, lifeMs: number): Promise<boolean> {
    await using fleet = await Fleet.of(3, options);
    await fleet.crash(first);
    await after(3_000);
    const [successor] = await fleet.add();
    await after(lifeMs);
    await fleet.crash(successor);
    return await writes(fleet);
  }

  it.each(['i1', 'i3'].flatMap((first) => [9_000, 11_000, 15_000].map((lifeMs) => [first, lifeMs])))(
    'the other two go on, if %s is first and the successor lives for %i ms',
    async (first, lifeMs) => {
      for (const settings of [ofGuide, ofSmallFleet]) expect(await survives(settings, first, lifeMs)).toBe(true);
    },
  );

  it('they do not with a longer autoRemoveAfterMs', async () => {
    expect(await survives({ ...ofGuide, autoRemoveAfterMs: 25_000 }, 'i3', 11_000)).toBe(false);
  });
});

it('a member that is cut off for more than 10 s is removed, and rejoins by itself', async () => {
  await using fleet = await Fleet.of(5, ofGuide);
  fleet.network.isolate('i5');
  await after(12_000);
  expect(fleet.configuration.voters).not.toContain('i5');
  fleet.network.heal();
  await fleet.settles();
  await fleet.write();
});

it.each([
  [1_000 * Number(/minReadySeconds: (\d+)/.exec(guide)[1]), true],
  [0, false],
])('a release crashes after 20 s, and must be ready for %i ms: the fleet survives: %s', async (readyMs, survives) => {
  await using fleet = await Fleet.of(3, ofSmallFleet);
  for (const old of [...fleet.live]) {
    const [id] = await fleet.add();
    void after(20_000).then(() => fleet.crash(id));
    await after(readyMs);
    if (!fleet.live.has(id)) break;
    await fleet.stop(old);
  }
  await after(25_000);
  expect(await writes(fleet)).toBe(survives);
});

it.each([
  [true, 1],
  [false, 0],
])('all instances crash and restart with bootstrapExpect; they keep their ids: %s', async (keepsIds, total) => {
  await using fleet = await Fleet.of(3, ofGuide);
  const old = [...fleet.live];
  await fleet.crash(...old);
  await after(15_000);
  const first = { bootstrapExpect: 3 };
  const [id] = await (keepsIds ? Promise.all(old.map((one) => fleet.up(one, first))) : fleet.add(3, first));
  expect((await fleet.node(id).read('total')).value).toBe(total);
  expect(guide).toMatch(/^\| `INSTANCE_ID` .*outlasts a restart/m);
});

it.each([
  [2, true],
  [3, false],
])('of nine instances, %i voters crash at once: the fleet survives: %s', async (count, survives) => {
  await using fleet = await Fleet.of(3, ofGuide);
  await fleet.add(6);
  await fleet.settles(ofGuide.maxVoters);
  await fleet.crash(...fleet.configuration.voters.slice(0, count));
  expect(await writes(fleet)).toBe(survives);
});

it.each([
  [3, true],
  [5, false],
])(
  'three instances allow %i voters, and lose a zone during a deploy: the fleet survives: %s',
  async (most, survives) => {
    await using fleet = await ZonedFleet.in('abc', most === 3 ? ofSmallFleet : ofGuide);
    await fleet.grow('a');
    await after(30_000);
    await fleet.loseZone('a');
    expect(await writes(fleet)).toBe(survives);
  },
);

it('the restored instance of the guide serves, although the registry lists a lost one with the lowest UUID', async () => {
  const [, id] = /raft restore .*--id (\S+)/.exec(guide);
  await using fleet = await Fleet.of(3, ofGuide);
  await fleet.crash('i2', 'i3');
  await after(20_000);
  const backup = await Readable.from(fleet.node('i1').backup({ consistency: 'local' })).toArray();
  await fleet.stop('i1');
  const lost = memoryDiscovery({ registry: fleet.registry });
  await lost.start();
  await lost.register({ id: '00000000-0000-4000-8000-000000000000', address: 'memory', port: 2 });

  const place = { address: 'memory', port: 9 };
  fleet.storages.set(id, memoryStorage());
  await RaftNode.restore(Readable.from(backup), fleet.storages.get(id), { nodeId: id, clock, ...place });
  await fleet.up(id, { transport: memoryTransport({ network: fleet.network, port: place.port }) });
  await fleet.write();
});
