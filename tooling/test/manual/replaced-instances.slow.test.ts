import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { startService, whyNoService } from '../../services/index.mjs';
import { printedProgram } from '../../verify/install/manual.mjs';
import { newFolder } from '../../vitest/folders.ts';

/** `FLEET_REGISTRY=consul` runs the same deploys on Consul. */
const type = process.env.FLEET_REGISTRY ?? 'etcd';

/** Added to the guide's program. The holder of a lock increments a key without a condition, and pushes a job. */
const workload = `
import { queue, withLock } from '@raft/coordination';
const jobs = queue(kv, 'jobs');
const pause = () => new Promise((resolve) => setTimeout(resolve, 100));
jobs.work(({ value }) => pause().then(() => console.log('ran', value)));
async function turn() {
  const next = ((await kv.get('turns'))?.value ?? 0) + 1;
  await pause();
  await kv.set('turns', next);
  await jobs.push(next, { delayMs: 1_000 });
  console.log('pushed', next);
}
server.on('listening', () => console.log('ready as', id));
try {
  for (;;) await withLock(kv, 'turn', turn);
} catch (error) {
  if (error.code !== 'RAFT_STOPPED') throw error;
}`;

const ascending = (numbers) => numbers.toSorted((a, b) => a - b);
const oneTo = (length) => Array.from({ length }, (_, i) => i + 1);

/** An orchestrator with a load balancer, which sends requests to each instance from its readiness until its stop. */
class Deployment {
  folder = newFolder();
  programs = [];
  responses = [];
  longestWriteMs = 0;

  constructor(registryUrl) {
    this.registryUrl = registryUrl;
    symlinkSync(join(root, 'tooling', 'node_modules'), join(this.folder, 'node_modules'));
    const source = printedProgram('instance.mjs', 'replaced-instances.md')
      .replace("'etcd'", `'${type}'`)
      .replace('listen(3000', "listen(process.env.PORT, '127.0.0.1'");
    writeFileSync(join(this.folder, 'instance.mjs'), source + workload);
  }

  async start(more = {}) {
    const [port, peerPort, adminPort] = await freePorts(3);
    const env = {
      ...process.env,
      ...more,
      ADDRESS: '127.0.0.1',
      PORT: port,
      REGISTRY_URL: this.registryUrl,
      CLUSTER_SECRET: 's'.repeat(32),
      RAFT_BIND_ADDR: '127.0.0.1',
      RAFT_BIND_PORT: peerPort,
      RAFT_ADMIN_API__ENABLED: 'true',
      RAFT_ADMIN_API__BIND_PORT: adminPort,
      RAFT_OBSERVABILITY__LOGGING__LEVEL: 'info',
    };
    const program = new Program(process.execPath, ['instance.mjs'], { cwd: this.folder, env });
    this.programs.push(program);
    onTestFinished(() => program.kill());
    const [, id] = await program.prints(/ready as (\S+)\n/, 120_000);
    let isServing = true;
    const requests = (async () => {
      for (; isServing && program.isRunning; await sleep(25)) await this.write(port);
    })();
    const drain = () => {
      isServing = false;
      return requests;
    };
    const stop = async () => {
      await drain();
      program.signal('SIGTERM');
      expect(await program.succeeds()).toContain('this node has left the cluster');
    };
    const status = async () => (await fetch(`http://127.0.0.1:${adminPort}/consensus/status`)).json();
    return { id, drain, stop, status };
  }

  async write(port) {
    const began = performance.now();
    const read = async (response) => (response.ok ? Number(await response.text()) : `status ${response.status}`);
    this.responses.push(
      await fetch(`http://127.0.0.1:${port}`)
        .then(read)
        .catch((error) => `${error.cause ?? error}`),
    );
    this.longestWriteMs = Math.max(this.longestWriteMs, performance.now() - began);
  }

  /** The numbers that any instance has printed after `word`. */
  printed(word) {
    const pattern = new RegExp(`^${word} (\\d+)\n`, 'gm');
    return this.programs.flatMap(({ stdout }) => [...stdout.matchAll(pattern)].map((match) => Number(match[1])));
  }
}

it.skipIf((await whyNoService(type)) !== undefined)(
  'the example loses nothing when its instances are replaced one by one, and then all at once',
  async () => {
    await using registry = await startService(type);
    const deployment = new Deployment(registry.url);
    onTestFailed(() => console.log(deployment.programs.map(({ stderr }) => stderr).join('\n')));
    const startThree = (env) => Promise.all(oneTo(3).map(() => deployment.start(env)));

    const first = await startThree({ FIRST_DEPLOY: 'true' });
    const second = [];
    for (const old of first) {
      second.push(await deployment.start());
      await old.stop();
    }
    const third = await startThree();
    await Promise.all(second.map((old) => old.stop()));

    const turns = deployment.printed('pushed').length + 10;
    await until('the new instances pass the lock on', () => deployment.printed('pushed').includes(turns));
    await until('all jobs have run', () => oneTo(turns).every((job) => deployment.printed('ran').includes(job)));
    await Promise.all(third.map((one) => one.drain()));
    expect(ascending(deployment.printed('pushed')).slice(0, turns)).toEqual(oneTo(turns));
    expect(deployment.responses.filter((response) => !Number.isInteger(response))).toEqual([]);
    expect(ascending(deployment.responses)).toEqual(oneTo(deployment.responses.length));
    const { nodes } = (await third[0].status()).cluster;
    expect(nodes.map(({ id }) => id).sort()).toEqual(third.map(({ id }) => id).sort());
    expect(nodes.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
    console.log(
      `${type}: the longest of ${deployment.responses.length} writes took ${Math.round(deployment.longestWriteMs)} ms`,
    );
  },
  400_000,
);
