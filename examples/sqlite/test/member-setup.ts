import { join } from 'node:path';
import { MemoryNetwork, memoryTransport } from '@raft/core';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { shop } from '../src/shop.js';

export function settingsOf(...ids) {
  const network = new MemoryNetwork();
  const peers = ids.map((id, i) => ({ id, address: 'memory', port: i + 1 }));
  return peers.map((self) => ({
    dir: join(newFolder(), self.id),
    self,
    peers,
    get options() {
      return { transport: memoryTransport({ network, port: self.port }) };
    },
  }));
}

export const withSchema = (more) => ({ ...shop, migrations: [`${shop.migrations[0]}; ${more}`, shop.migrations[1]] });
export const trigger = (value) =>
  `CREATE TRIGGER touch AFTER INSERT ON orders BEGIN UPDATE orders SET placed_at = ${value}; END`;
