import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { startService, whyNoService } from '../../../tooling/services/index.mjs';
import { changingCluster, ids } from './support/changing.js';

const hosts = ['raft start', 'joinCluster'];
const slowly = { timeout: 240_000 };
const patiently = { timeout: 30_000, interval: 200 };

async function withData(host = 'raft start') {
  const cluster = await changingCluster(host);
  for (const id of ids) cluster.start(id);
  await cluster.run('wait');
  await cluster.run('kv put kept before');
  return cluster;
}

async function restartAll(cluster, changesOf) {
  await cluster.stop(...ids);
  for (const id of ids) cluster.start(id, changesOf(id));
  await cluster.run('wait');
  for (const id of ids) expect(await cluster.run('kv get kept', [id])).toBe('before\n');
}

/** Restarts one member at a time under writes, and checks that each has all that were acknowledged. */
async function roll(cluster, name, changesOf) {
  const acknowledged = [];
  let isOver = false;
  const writing = (async () => {
    for (let i = 0; !isOver; i++, await sleep(50)) {
      if ((await cluster.ask(`kv put ${name}/${i}/ v`)).code === 0) acknowledged.push(`${name}/${i}/`);
    }
  })();
  try {
    for (const id of ids) {
      await cluster.stop(id);
      await expect.poll(() => acknowledged.length, patiently).toBeGreaterThan(acknowledged.length + 1);
      cluster.start(id, await changesOf(id, cluster.members[id]));
      await cluster.run('wait');
    }
  } finally {
    isOver = true;
    await writing;
  }
  for (const id of ids) {
    const listed = await cluster.run('kv list', [id]);
    expect(['kept', ...acknowledged].filter((key) => !listed.includes(key))).toEqual([]);
  }
}

it('the store changes one member at a time', slowly, async () => {
  const cluster = await withData();
  await roll(cluster, 'lmdb', async (id, { dir, port }) => {
    renameSync(dir, `${dir}-aside`);
    await cluster.run(`member replace ${id} ${id} 127.0.0.1:${port} --yes`);
    return { storage: { type: 'lmdb', path: dir } };
  });
});

it.for(hosts)(
  '%s: discovery changes one member at a time, from peers to etcd to Consul',
  slowly,
  async (host, { skip }) => {
    const registries = [];
    for (const type of ['etcd', 'consul']) {
      if ((await whyNoService(type)) !== undefined) skip();
      const server = await startService(type);
      onTestFinished(() => server.stop());
      registries.push({ type, endpoints: [server.url], service_name: 'raft' });
    }
    const cluster = await withData(host);
    for (const discovery of registries) {
      await roll(cluster, discovery.type, (_, { port }) => ({
        discovery,
        peers: [],
        advertise_addr: '127.0.0.1',
        bind_port: port,
      }));
    }
    const registered = async () => (await fetch(`${registries[1].endpoints[0]}/v1/catalog/service/raft`)).json();
    await expect.poll(registered, patiently).toHaveLength(3);
  },
);

it.for(hosts)('%s: the transport and TLS change while all are stopped', slowly, async (host) => {
  const cluster = await withData(host);
  await restartAll(cluster, () => ({ transport: { type: 'tcp' } }));
  await restartAll(cluster, () => ({ security: { cluster_secret: 'the first secret of all' } }));
  await restartAll(cluster, (id) => ({ security: cluster.tlsOf(id) }));
  await restartAll(cluster, (id) => {
    if (host === 'joinCluster') rmSync(join(cluster.members[id].dir, 'member.json'));
    return { security: {} };
  });
});

it.for(hosts)('%s: a secret is added, and then changed, member by member', slowly, async (host) => {
  const cluster = await withData(host);
  const [first, second] = ['the first secret of all', 'the second secret of all'];
  for (const [step, security] of [
    { cluster_secret: first, allow_unauthenticated: true },
    { cluster_secret: first },
    { cluster_secret: second, previous_cluster_secrets: [first] },
    { cluster_secret: second },
  ].entries()) {
    await roll(cluster, `step-${step}`, () => ({ security }));
  }
});

it.for([
  ['grpc none', 'tcp none', 'another transport'],
  ['tcp tls', 'grpc tls', 'another transport'],
  ['grpc none', 'grpc tls', 'other TLS settings'],
  ['tcp tls', 'tcp none', 'other TLS settings'],
  ['grpc first', 'grpc second', 'secrets may differ'],
  ['tcp first', 'tcp none', 'secrets may differ'],
])(
  'if one member changes from %s to %s, both sides say "%s", and advise no recovery',
  slowly,
  async ([before, after, cause]) => {
    const cluster = await changingCluster();
    const start = (id, settings) => {
      const [type, name] = settings.split(' ');
      const security = { none: {}, tls: cluster.tlsOf(id) }[name] ?? { cluster_secret: `the ${name} secret of all` };
      cluster.start(id, { transport: { type }, security });
    };
    const answer = async (command, id) => {
      const { out, notes } = await cluster.ask(command, [id]);
      return notes + out;
    };
    for (const id of ids) start(id, before);
    await cluster.run('wait');
    await cluster.stop('n3');
    start('n3', after);
    for (const [command, id] of [
      ['why', 'n3'],
      ['status', 'n3'],
      ['status', 'n1'],
    ]) {
      await expect.poll(() => answer(command, id), patiently).toContain(cause);
      expect(await answer(command, id)).not.toMatch(/recover|replace/);
      await expect.poll(() => cluster.members[id].log.join(), patiently).toContain(cause);
    }

    // The cause must not outlive the members that it names.
    await cluster.stop('n1', 'n2');
    await expect.poll(() => answer('why', 'n3'), patiently).toContain('raft recover');
  },
);
