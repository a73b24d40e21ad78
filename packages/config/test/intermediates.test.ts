// @module-tag variant
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect as connectTcp } from 'node:net';
import { connect as connectTls, TLSSocket } from 'node:tls';
import { connect } from '@raft/client';
import { KvClient } from '@raft/kv';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { chainViews } from '../../../tooling/vitest/hidden-chains.ts';
import { Pki } from '../../security/test/support/pki.js';
import { fileWith } from './support/files.js';
import { answerAt, securedMember } from './support/secured-member.js';

vi.setConfig({ testTimeout: 120_000 });

const pki = new Pki();
/** Each holder has its own intermediates. Those of `bob` are from the second root. */
const chains = {
  a: ['of-a', 'root'],
  b: ['of-b', 'root'],
  alice: ['lower', 'upper', 'root'],
  bob: ['of-bob', 'other'],
};

beforeAll(() => {
  pki.root('other');
  for (const [name, chain] of Object.entries(chains)) {
    for (let i = chain.length - 2; i >= 0; i--) {
      pki.issue(chain[i], { subject: `/CN=${chain[i]}`, issuer: chain[i + 1], isAuthority: true });
    }
    pki.issue(name, { subject: `/CN=${name}/OU=raft-write`, names: `DNS:${name},IP:127.0.0.1`, issuer: chain[0] });
  }
});
afterAll(() => pki.remove());

const pemsOf = (name: string) => ({
  cert: pki.text(...[name, ...chains[name].slice(0, -1)].map((one) => `${one}.crt`)),
  key: pki.text(`${name}.key`),
  ca: pki.text('root.crt', 'other.crt'),
});

async function servedOn({ admin, etcd }, name: string): Promise<boolean[]> {
  const answers = [answerAt(admin, '/consensus/access/write', pemsOf(name)), answerAt(etcd, '/version', pemsOf(name))];
  return (await Promise.all(answers)).map((status) => status === 200);
}

function dial(port: number, name: string, more = {}): TLSSocket {
  const socket = connectTls({ host: '127.0.0.1', port, ...pemsOf(name), ...more });
  onTestFinished(() => void socket.destroy());
  return socket.on('error', () => {}).resume();
}

async function twoMembers(type: 'tcp' | 'grpc', more = {}) {
  const peers = (await freePorts(2)).map((port, i) => ({ id: 'ab'[i], address: '127.0.0.1', port }));
  const members = await Promise.all(
    peers.map(({ id }) => securedMember({ ...pemsOf(id), ...more }, { type, cluster: { id, peers } })),
  );
  await expect.poll(() => members[0].node.leader).not.toBeNull();
  return members;
}

describe.each(chainViews)('with chains %s', (_, view) => {
  beforeEach(view);

  it.each(['tcp', 'grpc'] as const)(
    '%s: members and clients of any intermediate are served until their root is removed',
    async (type) => {
      const members = await twoMembers(type);
      const [{ ports, logged }] = members;
      const endpoints = members.map((member) => `127.0.0.1:${member.ports.admin}`);
      const [alice, bob] = await Promise.all(
        ['alice', 'bob'].map(async (name) => {
          expect(await servedOn(ports, name)).toEqual([true, true]);
          const client = await connect({ endpoints, tls: pemsOf(name) });
          onTestFinished(() => client.close());
          return new KvClient(client);
        }),
      );
      await bob.set('key', 1);
      expect(logged('warn').filter((line) => line.includes('certificate'))).toEqual([]);

      for (const { node, replace } of members) {
        replace({ ca: pki.text('root.crt') });
        await node.reload();
      }
      await expect
        .poll(() => bob.set('key', 2, { timeoutMs: 2_000 }).catch(({ code }) => code))
        .toBe('RAFT_UNAUTHENTICATED');
      expect([await servedOn(ports, 'alice'), await servedOn(ports, 'bob')]).toEqual([
        [true, true],
        [false, false],
      ]);
      await alice.set('key', 3);
      expect(await alice.get('key')).toMatchObject({ value: 3 });
    },
  );

  it.each(['tcp', 'grpc'] as const)(
    '%s: no port accepts a handshake that was held back until its root was removed',
    async (type) => {
      const { node, ports, replace, logged } = await securedMember(pemsOf('a'), { type });
      const held = Object.values(ports).map((port) => ({ port, socket: connectTcp(port, '127.0.0.1') }));
      // A port accepts connections in their order.
      await Promise.all(held.map(({ port }) => once(dial(port, 'alice'), 'secureConnect')));
      replace({ ca: pki.text('root.crt') });
      await node.reload();
      for (const { port, socket } of held) dial(port, 'bob', { socket });
      await expect.poll(() => logged('warn').filter((line) => line.includes('no longer trusted'))).toHaveLength(3);
    },
  );

  it.each(['TLSv1.2', 'TLSv1.3'])(
    'a client that offers a session of %s gets a full handshake on each port',
    async (maxVersion) => {
      const { ports, logged } = await securedMember(pemsOf('a'));
      for (const port of Object.values(ports)) {
        const first = dial(port, 'alice', { maxVersion });
        const [ticket] = await once(first, maxVersion === 'TLSv1.3' ? 'session' : 'secureConnect');
        const second = dial(port, 'alice', { maxVersion, session: ticket ?? first.getSession() });
        await once(second, 'secureConnect');
        expect(second.isSessionReused()).toBe(false);
      }
      expect(await servedOn(ports, 'alice')).toEqual([true, true]);
      expect(logged('warn').filter((line) => line.includes('certificate'))).toEqual([]);
    },
  );

  it('a list ends the access of a client whose intermediate is in ca_file', async () => {
    const crl_file = fileWith(pki.list('root', []));
    const ca = pki.text('root.crt', 'other.crt', 'of-bob.crt');
    const { node, ports } = await securedMember({ ...pemsOf('a'), ca }, { security: { crl_file } });
    expect(await servedOn(ports, 'bob')).toEqual([true, true]);
    writeFileSync(crl_file, pki.list('of-bob', ['bob']));
    await node.reload();
    expect(await servedOn(ports, 'bob')).toEqual([false, false]);
  });
});

it("members check each other's names without the call that leaks the intermediates", async () => {
  const { getPeerX509Certificate } = TLSSocket.prototype;
  const callers = [];
  const leaking = vi.spyOn(TLSSocket.prototype, 'getPeerX509Certificate').mockImplementation(function () {
    callers.push(new Error().stack);
    return getPeerX509Certificate.call(this);
  });
  onTestFinished(() => leaking.mockRestore());
  await twoMembers('tcp', { ca: pki.text('root.crt', 'of-a.crt', 'of-b.crt') });
  // Some Nodes make the call themselves.
  expect(callers.filter((stack) => stack.includes('vouchesFor'))).toEqual([]);
});
