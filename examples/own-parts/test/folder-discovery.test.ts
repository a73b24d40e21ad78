import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { folderDiscovery } from '../src/folder-discovery.js';

const pathOf = (file) => join(import.meta.dirname, '..', file);

it('a folder that vanishes is not an empty registry', async () => {
  const folder = newFolder();
  const discovery = folderDiscovery(folder);
  onTestFinished(() => discovery.stop());
  await discovery.start();
  rmSync(folder, { recursive: true });
  await expect(discovery.getNodes()).rejects.toMatchObject({ code: 'RAFT_DISCOVERY_UNAVAILABLE' });
});

it('the discovery of apps/cluster is the one that is tested here', () => {
  const sourceIn = (folder) => readFileSync(pathOf(`${folder}/src/folder-discovery.ts`), 'utf8');
  expect(sourceIn('../../apps/cluster')).toBe(sourceIn('.'));
});
