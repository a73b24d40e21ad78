import { join } from 'node:path';
import { MemoryNetwork, memoryTransport } from '@raft/core';
import { onTestFinished } from 'vitest';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { startMember } from '../src/member.js';
import { shop } from '../src/shop.js';
import { connect } from '../src/sqlite-machine.js';

export const restock = (quantity, sku = 'tea') => ({ type: 'restock', input: { sku, description: 'Tea', quantity } });
export const order = (quantity) => ({ type: 'order', input: { sku: 'tea', quantity } });
export const tea = { type: 'product', input: { sku: 'tea' } };
export const patient = { timeoutMs: 50_000 };
export const stockAt = async (node) => (await node.read(tea, patient)).value?.stock;

/** The database of a shop that ran without Raft. */
export function plainDatabase(more = '') {
  const path = join(newFolder(), 'old.db');
  const { exec, close } = connect(path);
  exec(`BEGIN; ${shop.migrations[0]}; INSERT INTO products VALUES ('tea', 'Tea', 1000000); ${more}; COMMIT`);
  close();
  return path;
}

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

export async function start(settings, application = shop) {
  const member = await startMember(application, settings);
  onTestFinished(member.stop);
  return member;
}
