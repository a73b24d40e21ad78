import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DiscoveredNode, Discovery } from '@raft/core';
import { pause, type RegistryBackend, registration, registryDiscovery } from '@raft/core/discovery';

/** A registry that needs no server: a shared folder with one file per node. */
export function folderDiscovery(folder: string, refreshIntervalMs = 200): Discovery {
  let ownFile: string | undefined;
  let isCreated = false;
  const backend: RegistryBackend = {
    async put(self) {
      ownFile = join(folder, `${self.id}.json`);
      // The rename keeps readers from seeing half a file.
      await writeFile(`${ownFile}.new`, JSON.stringify(self));
      await rename(`${ownFile}.new`, ownFile);
    },
    async remove() {
      if (ownFile !== undefined) await rm(ownFile, { force: true });
      ownFile = undefined;
    },
    async view(signal, after) {
      // Only once: a folder that vanishes later must not pass for an empty registry.
      if (!isCreated) await mkdir(folder, { recursive: true });
      isCreated = true;
      if (after !== undefined) await pause(refreshIntervalMs, signal);
      const names = (await readdir(folder)).filter((name) => name.endsWith('.json'));
      const nodes = await Promise.all(names.map((name) => nodeIn(join(folder, name))));
      return { nodes: nodes.filter((node) => node !== null), position: 'latest' };
    },
    async close() {},
  };
  return registryDiscovery(backend, { name: `the folder ${folder}`, refreshIntervalMs });
}

async function nodeIn(file: string): Promise<DiscoveredNode | null> {
  try {
    const { id, address, port, metadata } = JSON.parse(await readFile(file, 'utf8'));
    return registration(id, address, port, metadata);
  } catch (error) {
    // The node has just left. Any other failure must not pass for a shorter list.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw new Error(`cannot read ${file}: ${error}`, { cause: error });
  }
}
