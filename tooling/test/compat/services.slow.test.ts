import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { queue } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { describe, expect, test } from 'vitest';
import { releasesWith, unpackPinned } from '../../compat/releases.mjs';
import { goldenMachines } from '../../compat/workloads/machines.mjs';
import { storedRetention } from '../../compat/workloads/schedules.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { load } from './golden-workload.js';

const rounds = ['snapshot', 'log'];

describe.each(releasesWith('services.tar.gz'))('a service with machines of release %s', (release) => {
  async function optionsFor(end: string) {
    const folder = newFolder();
    await unpackPinned(release, 'services.tar.gz', folder);
    return { dir: join(folder, end), machines: await goldenMachines(load), thread: false };
  }

  test.each(['stopped', 'killed'])('that was %s has its state, takes commands, and restarts', async (end) => {
    const options = await optionsFor(end);
    for (const added of [0n, 1n]) {
      await using cluster = await joinCluster(options);
      const { bank, guests } = cluster.machines;
      const { accounts, migratedAt } = (await bank.read('state')).value;
      expect(migratedAt).toBeInstanceOf(Date);
      expect((await guests.read(null)).value).toEqual(rounds);
      for (const id of rounds) {
        expect(accounts.get(id)).toMatchObject({ balance: 2n ** 64n + added, notes: [new Date(0)] });
        expect((await queue(cluster.kv, id).status()).retention).toMatchObject(storedRetention);
        expect(await queue(cluster.kv, `${id}-reports`).getSchedule('hourly')).toMatchObject({ priority: 2 });
        await bank.apply('book', { id, cents: 1n });
      }
    }
  });

  // Replay records came with the release after this one.
  if (release !== '0.3.0') {
    test('has replay records that keep changed code from rewriting its state', async () => {
      const options = await optionsFor('killed');
      class Shouting extends options.machines.guests {
        apply(entry) {
          return super.apply({ ...entry, command: entry.command.toUpperCase() });
        }
      }
      const machines = { ...options.machines, guests: Shouting };
      await expect(joinCluster({ ...options, machines })).rejects.toThrow('does not replay its log as before');
    });
  }

  test('has a member.json that keeps out a process without them', async () => {
    const options = await optionsFor('stopped');
    const record = () => readFileSync(join(options.dir, 'member.json'), 'utf8');
    const before = record();
    await expect(joinCluster({ ...options, machines: {} })).rejects.toThrow("'bank'");
    expect(record()).toBe(before);
  });
});
