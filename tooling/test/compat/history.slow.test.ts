import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openBackup } from '@raft/node';
import { describe, expect, test } from 'vitest';
import { pinnedReleases, releasesFolder, unpackPinned, unreleased } from '../../compat/releases.mjs';
import { goldenMachines } from '../../compat/workloads/machines.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { load } from './golden-workload.js';

const archive = 'history.tar.gz';
const pinned = [...pinnedReleases(), unreleased].filter((name) => existsSync(join(releasesFolder, name, archive)));

test('a history is pinned', () => expect(pinned).not.toEqual([]));

describe.each(pinned)('the history of release %s', (release) => {
  test.each(['plain', 'encrypted'])(
    'that is %s has the moment before its delete, and refuses changed code',
    async (kind) => {
      const folder = newFolder();
      await unpackPinned(release, archive, folder);
      const directory = join(folder, kind);
      const { before, keys } = JSON.parse(readFileSync(join(directory, 'expected.json'), 'utf8'));
      const machines = await goldenMachines(load);
      const past = await openBackup(directory, { before, keys, machines });
      expect([...(await past.kv.get('orders/1')).value]).toEqual([1, 2, 3]);
      expect((await past.machines.guests.read(null)).value).toEqual(['snapshot', 'log']);
      expect((await past.machines.bank.read('state')).value.accounts.get('log').balance).toBe(2n ** 64n);
      expect(await (await openBackup(directory, { before: before + 1, keys, machines })).kv.get('orders/1')).toBeNull();

      class Shouting extends machines.guests {
        apply(entry) {
          return super.apply({ ...entry, command: entry.command.toUpperCase() });
        }
      }
      const changed = openBackup(directory, { before, keys, machines: { ...machines, guests: Shouting } });
      await expect(changed).rejects.toThrow('does not replay its log as before');
    },
  );
});
