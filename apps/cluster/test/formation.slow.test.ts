import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberConfig, MemberProcess } from '@raft/cli/launcher';
import { until } from '@raft/cli/launcher';
import { expect, it } from 'vitest';
import { whyNoService } from '../../../tooling/services/index.mjs';
import { LocalCluster } from '../dist/launcher/local-cluster.js';
import { freeBase, localMembers } from '../dist/launcher/ports.js';
import { inFolder } from './programs.ts';
import { type Registry, registries } from './registries.ts';

/** Everything at full size stands in tooling/verify/suites/discovery.mjs. */
const starts = Number(process.env.RAFT_FORMATION_STARTS ?? 1);
const chosen = process.env.RAFT_FORMATION_REGISTRIES?.split(',') ?? ['kubernetes'];

it.each(chosen)(
  'five nodes found one cluster with %s, started in any order, with a sixth in between and one killed',
  async (name) => {
    if (name === 'dns' || name === 'consul' || name === 'etcd') expect(await whyNoService(name)).toBe(undefined);
    for (let start = 0; start < starts; start++) await foundCluster(name);
  },
  60_000 + starts * 60_000,
);

async function foundCluster(name: string): Promise<void> {
  const members = await sixMembers();
  const registry = await registries[name]!(members);
  try {
    await inFolder(async (folder) => {
      const consensus = (id: string) => ({ ...registry.of(id), transport: { type: 'tcp' } as const, raft: quick });
      const cluster = new LocalCluster({ folder, clusterId: 'founded', members, consensus });
      try {
        await cluster.configure();
        await startAll(cluster, registry);
        await until(`one cluster with ${name}`, () => isOne(cluster, name === 'static' ? 5 : 6), { timeoutMs: 60_000 });
      } finally {
        await Promise.all(cluster.members.map((member) => member.kill()));
      }
    });
  } finally {
    await registry.stop();
  }
}

const quick = { heartbeat_interval: '100ms', election_timeout_min: '1s', election_timeout_max: '2s' };

/** Each with an address of its own and all on one port, as pods are. */
async function sixMembers(): Promise<MemberConfig[]> {
  const members = localMembers(6, await freeBase(6));
  return members.map((member, i) => ({ ...member, host: `127.0.0.${i + 1}`, raftPort: members[0]!.raftPort }));
}

/** In any order. Some appear in the registry before they run, and others long after. */
async function startAll(cluster: LocalCluster, registry: Registry): Promise<void> {
  const shown: MemberConfig[] = [];
  let showing = Promise.resolve();
  const show = (member: MemberConfig): Promise<void> => {
    shown.push(member);
    showing = showing.then(() => registry.show([...shown]));
    return showing;
  };
  const run = async (member: MemberProcess): Promise<void> => {
    await sleep(randomInt(2_000));
    await member.start();
  };
  await Promise.all([
    ...cluster.members.map(run),
    ...cluster.members.map(async ({ member }) => {
      await sleep(randomInt(4_000));
      await show(member);
    }),
  ]);
  const victim = cluster.members[randomInt(5)]!;
  await victim.kill();
  await victim.start();
}

/** Every member sees the same cluster with so many members: two of them would never become one. */
async function isOne(cluster: LocalCluster, size: number): Promise<true | undefined> {
  const running = cluster.members.slice(0, size);
  const seen = await Promise.all(running.map((member) => cluster.status(member).catch(() => undefined)));
  const views = new Set(seen.map((status) => `${status?.cluster.leader} ${status?.cluster.nodes.map(({ id }) => id)}`));
  const isWhole = seen.every((status) => status?.cluster.totalNodes === size && status.cluster.leader !== null);
  return (isWhole && views.size === 1) || undefined;
}
