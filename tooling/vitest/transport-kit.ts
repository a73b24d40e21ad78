import { systemClock } from '@raft/core';
import * as security from '@raft/security';
import { type TransportMatrix, transportMatrix } from '@raft/testing/internal';
import { describe, expect, it, onTestFinished } from 'vitest';
import { bytesInUse } from '../../packages/testing/src/transport/memory.ts';
import { heartbeat, snapshotChunk } from '../../packages/testing/src/transport/messages.ts';
import { TestCluster, unhurried } from '../../packages/testing/src/transport/test-cluster.ts';
import { steadyClock } from './steady-clock.ts';

/** The groups of the kit that flood a connection, or that wait in real time. */
const slowGroups = ['pressure', 'hostile bytes', 'dead connections', 'at most once'];

function ignoringStalls(transport) {
  const start = transport.start.bind(transport);
  transport.start = (context) => start(context.clock === systemClock ? { ...context, clock: steadyClock() } : context);
  return transport;
}

/** The transport kit over a plain wire, which includes the cases of TLS and secrets; or its slow groups and the other wires. */
export function transportKit(name: string, create: TransportMatrix['create'], part: 'quick' | 'slow'): void {
  const effort = Number(process.env.RAFT_TRANSPORT_EFFORT ?? 1);
  const make = part === 'quick' ? (settings) => ignoringStalls(create(settings)) : create;
  const run = (isPlain: boolean, hasGroup: (title: string) => boolean) => {
    const isWanted = (title: string) =>
      title.startsWith(`${name} `) ? title.startsWith(`${name} plain conforms`) === isPlain : hasGroup(title);
    const runner = { it, describe: (title: string, define: () => void) => isWanted(title) && describe(title, define) };
    transportMatrix({ name, create: make, security, effort, all: effort > 1 }, runner);
  };
  run(true, (title) => slowGroups.includes(title) === (part === 'slow'));
  if (part === 'quick') return;
  run(false, () => true);

  it(`${name} frees the unsent data of a lost connection`, async () => {
    const cluster = new TestCluster({ create }, {});
    onTestFinished(() => cluster.close());
    const { a, b, proxy } = await cluster.pairWithProxy();
    await a.sendUntilReceived(b, snapshotChunk(0, 10));
    proxy.stall();
    const before = bytesInUse();
    for (let round = 1; round <= 40; round++) a.transport.send('b', snapshotChunk(round, 1e6));
    expect(bytesInUse() - before).toBeGreaterThan(20e6);
    proxy.cut();
    await expect.poll(() => bytesInUse() - before).toBeLessThan(10e6);
  });

  it.each([{ clusterSecret: 'another secret' }, {}])(`${name} names the option if a peer has %j`, async (settings) => {
    const cluster = new TestCluster({ create }, {});
    onTestFinished(() => cluster.close());
    const nodes = [
      await cluster.start('a', {}, { clusterSecret: 'the secret' }, unhurried),
      await cluster.start('b', {}, settings, unhurried),
    ];
    for (const [from, to] of [nodes, nodes.toReversed()]) {
      from.knows(to);
      from.transport.send(to.id, heartbeat(1));
      expect((await from.losesContact(to.id)).reason).toMatch(/clusterSecret/);
    }
  });
}
