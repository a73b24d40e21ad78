import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { LoneMap } from '../../../../tooling/vitest/lone-map.ts';
import { clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { bytePrefixRange, changeAccess, readAccess } from '../../src/access/index.ts';
import { KvStateMachine } from '../../src/index.ts';
import { clientOf, userWith } from '../support/users.ts';

const loose = ['tenant-1', 'team-a', 'teams/größé', 'e\u0301', '租户'];
const grant = (range) => ({ op: 'permit', role: 'r', access: 'read', ...range });
const rangeOf = (prefix) => bytePrefixRange(Buffer.from(prefix).toString('latin1'));

it.each(loose)('the namespace %s is refused, also within another', (prefix) => {
  const { kv } = new LoneMap();
  for (const outer of [kv, kv.namespace('outer/')]) {
    expect(() => outer.namespace(prefix)).toThrow(`end it with a separator, as in "${prefix}/"`);
    expect(() => outer.namespace(prefix)).toThrow('move the keys that you have: see docs/guides/map.md#namespaces');
    for (const separator of '/:.-')
      expect(outer.namespace(prefix + separator).prefix).toBe(outer.prefix + prefix + separator);
  }
});

it('a node proposes no grant of a prefix without a separator, in any form of the command', async () => {
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    stateMachine: new KvStateMachine(),
    storage: memoryStorage(),
    transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
    clock,
  });
  onTestFinished(() => node.stop());
  await node.start();
  const allowed = [rangeOf('team-a/'), rangeOf(''), { start: 'key', end: 'key\0' }, { start: 'a', end: 'm' }];
  await changeAccess(node, [{ op: 'addRole', role: 'r' }, ...allowed.map(grant)]);
  for (const prefix of loose) {
    const changes = [grant(rangeOf(prefix))];
    const command = { type: 'access', changes };
    for (const form of [
      command,
      { type: 'access', payload: { changes } },
      { type: 'as', principal: { user: null }, request: command },
    ]) {
      await expect(node.apply(form)).rejects.toMatchObject({
        code: 'RAFT_INVALID_COMMAND',
        message: expect.stringContaining('separator'),
      });
    }
  }
  expect((await readAccess(node)).roles.get('r')).toHaveLength(allowed.length);
});

it('such a grant in a log is applied, keeps its meaning, and can be revoked', async () => {
  const map = new LoneMap();
  await changeAccess(map, userWith('a', ['team-a', 'readwrite']));
  await map.restart();
  await clientOf(map, 'a').set('team-ab/x', 1);
  await changeAccess(map, [{ op: 'forbid', role: 'a', ...rangeOf('team-a') }]);
  await expect(clientOf(map, 'a').get('team-ab/x')).rejects.toThrow('may not read');
});
