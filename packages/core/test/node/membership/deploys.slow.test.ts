import { describe, expect, it } from 'vitest';
import { after } from '../support/clock.js';
import { Fleet, leaving } from '../support/fleet.js';

type Deploy = (fleet: Fleet, old: string[], pause: () => Promise<void>) => Promise<void>;

const stopFirst: Deploy = async (fleet, old, pause) => {
  await fleet.add(3 - old.length);
  for (const id of old) {
    await pause();
    await fleet.stop(id);
    await fleet.add();
  }
};

const startFirst: Deploy = async (fleet, old, pause) => {
  for (const id of old) {
    await fleet.add();
    await pause();
    await fleet.stop(id);
  }
  await fleet.add(3 - old.length);
};

const surge: Deploy = async (fleet, old, pause) => {
  await fleet.add(3);
  await pause();
  await fleet.stop(...old);
};

const rollback: Deploy = async (fleet, old, pause) => {
  const added = await fleet.add(3);
  await pause();
  await fleet.stop(...added);
  await fleet.add(3 - old.length);
};

async function expectComplete(fleet: Fleet): Promise<void> {
  await fleet.write();
  await fleet.settles();
  await fleet.write();
  expect(fleet.slowestStopMs).toBeLessThan(5_000);
}

describe.each([
  ['3-2-3', stopFirst],
  ['3-4-3', startFirst],
  ['3-6-3', surge],
  ['a surge that is rolled back', rollback],
])('a deploy with leaveOnStop: %s', (_, deploy) => {
  const cases = [0, 9_900, 15_000].flatMap((pauseMs) => ['none', 'i1', 'i3'].map((crashed) => ({ pauseMs, crashed })));

  it.each(cases)('keeps the cluster with pauses of $pauseMs ms; crashed: $crashed', async ({ pauseMs, crashed }) => {
    await using fleet = await Fleet.of(3, leaving);
    if (crashed !== 'none') await fleet.crash(crashed);
    await deploy(fleet, [...fleet.live], () => fleet.write().then(() => after(pauseMs)));
    await expectComplete(fleet);
  });
});

describe('a fleet with leaveOnStop', () => {
  it('shrinks from twelve to three at once', async () => {
    await using fleet = await Fleet.of(12, leaving);
    await fleet.stop(...[...fleet.live].slice(0, 9));
    expect(fleet.configuration.voters).toEqual(['i10', 'i11', 'i12']);
    await expectComplete(fleet);
  });

  it('restarts five members on their own disks, one by one', async () => {
    await using fleet = await Fleet.of(5, leaving);
    for (const id of [...fleet.live]) {
      await fleet.stop(id);
      await fleet.up(id);
    }
    await expectComplete(fleet);
  });

  it('restarts five members on their own disks, all at once', async () => {
    await using fleet = await Fleet.of(5, leaving);
    const ids = [...fleet.live];
    await fleet.stop(...ids);
    await Promise.all(ids.map((id) => fleet.up(id)));
    await fleet.settles();
    await fleet.write();
    expect(fleet.configuration.voters).toEqual(ids);
  });

  it.each([1, 2])('replaces a fleet of %i that has lowered minQuorum', async (size) => {
    await using fleet = await Fleet.of(size, { ...leaving, minQuorum: size });
    const old = [...fleet.live];
    await fleet.add(size);
    await fleet.stop(...old);
    await expectComplete(fleet);
  });

  it('outlives many replacements', async () => {
    await using fleet = await Fleet.of(3, leaving);
    for (let i = 0; i < 150; i++) {
      await fleet.add();
      await fleet.stop([...fleet.live][0]!);
    }
    await expectComplete(fleet);
  });
});
