import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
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

/** Added to the guide's program. The holder of a lock increments a key without a condition, and pushes a job, until the file `enough` exists. */
const workload = `
import { existsSync } from 'node:fs';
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
  while (!existsSync('enough')) await withLock(kv, 'turn', turn);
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

  /** Starts an instance, and does not wait for it. */
  async launch(more = {}) {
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
    return { program, port, adminPort };
  }

  /** Resolves when the instance is ready. It then gets requests, unless `isLoaded` is false. */
  async start(more = {}, isLoaded = true) {
    const { program, port, adminPort } = await this.launch(more);
    const [, id] = await program.prints(/ready as (\S+)\n/, 120_000);
    let isServing = isLoaded;
    const requests = (async () => {
      for (; isServing && program.isRunning; await sleep(25)) await this.write(port);
    })();
    const drain = () => {
      isServing = false;
      return requests;
    };
    const stop = async (signals = ['SIGTERM']) => {
      await drain();
      for (const signal of signals) {
        program.signal(signal);
        await sleep(5); // Signals that are pending together count as one.
      }
      expect(await program.succeeds()).toContain('this node has left the cluster');
    };
    const status = async () => (await fetch(`http://127.0.0.1:${adminPort}/consensus/status`)).json();
    const members = async () => (await status()).cluster.nodes;
    return { id, port, drain, stop, members, crash: () => program.kill() };
  }

  /** Sends an instance a signal while it joins, and resolves with how it has ended. */
  async interruptJoin() {
    const { program } = await this.launch();
    await program.prints(/listening for peers/, 120_000);
    return { ...(await program.kill('SIGINT')), output: program.output };
  }

  /** Runs the guide's command that begins with these words. */
  raft(words, id = '') {
    const guide = readFileSync(join(root, 'docs/guides/replaced-instances.md'), 'utf8');
    const [, line] = new RegExp(`^ +raft (${words} .*)`, 'm').exec(guide);
    const args = [join(root, 'packages/cli/dist/cli.js'), ...line.replace('ID', id).split(' ')];
    return new Program(process.execPath, args, { cwd: this.folder }).succeeds();
  }

  /** Repeats a request until it succeeds, and resolves with the count of visits. */
  visit({ port }) {
    return until('a write succeeds', async () => {
      await this.write(port);
      return Number.isInteger(this.responses.at(-1)) && this.responses.at(-1);
    });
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

const idsOf = (instances) => instances.map(({ id }) => id).sort();
const votersOf = async (instance) => (await instance.members()).filter(({ suffrage }) => suffrage === 'voter');

/** Three new instances get what votes they can, and crash. The rollback brings an instance of the old release. */
async function badRelease(deployment, old) {
  const bad = await Promise.all(oneTo(3).map(() => deployment.start({}, false)));
  const isAtLimit = async () => (await old[0].members()).some(({ waitsForVacancy }) => waitsForVacancy);
  await until('a new instance waits for a vote', isAtLimit);
  await Promise.all(bad.map((one) => one.crash()));
  await deployment.visit(old[0]);

  const [added, interrupted] = await Promise.all([deployment.start({}, false), deployment.interruptJoin()]);
  // On a busy machine, the join can take longer than the program waits for it.
  expect(interrupted.output).toMatch(interrupted.code === 0 ? 'has left the cluster' : 'stopped before it had joined');
  const isClean = async () => `${idsOf(await old[0].members())}` === `${idsOf([...old, added])}`;
  await until('the dead are removed', isClean, { timeoutMs: 120_000, everyMs: 500 });
  await old[0].stop();
  const rest = [added, ...old.slice(1)];
  await until('the others vote', async () => `${idsOf(await votersOf(added))}` === `${idsOf(rest)}`);
  return rest;
}

/** Two of three crash, and the operator follows the guide. Resolves with an instance that has joined the restored one. */
async function lostQuorum(deployment, [survivor, ...lost]) {
  await Promise.all(lost.map((one) => one.crash()));
  const [interrupted] = await Promise.all([deployment.interruptJoin(), deployment.raft('--dir', survivor.id)]);
  expect(interrupted).toMatchObject({ code: 1, output: expect.stringContaining('stopped before it had joined') });
  await survivor.crash();
  rmSync(join(deployment.folder, 'data'), { recursive: true });

  await deployment.raft('restore');
  const seed = await deployment.start({ INSTANCE_ID: '0-seed' }, false);
  const other = await deployment.start({}, false);
  expect(idsOf(await seed.members())).toEqual(idsOf([{ id: '0-seed' }, other]));
  return other;
}

it.skipIf((await whyNoService(type)) !== undefined)(
  'the example loses nothing in deploys one by one and all at once, a bad release, and a lost quorum',
  async () => {
    await using registry = await startService(type);
    const deployment = new Deployment(registry.url);
    onTestFailed(() => console.log(deployment.programs.map(({ stderr }) => stderr).join('\n')));
    const startThree = (env) => Promise.all(oneTo(3).map(() => deployment.start(env)));

    const first = await startThree({ FIRST_DEPLOY: 'true' });
    const second = [];
    const signals = [['SIGTERM'], ['SIGINT'], ['SIGINT', 'SIGINT', 'SIGTERM']];
    for (const old of first) {
      second.push(await deployment.start());
      await old.stop(signals.pop());
    }
    const third = await startThree();
    await Promise.all(second.map((old) => old.stop()));

    const turns = deployment.printed('pushed').length + 10;
    await until('the new instances pass the lock on', () => deployment.printed('pushed').includes(turns));
    await until('all jobs have run', () => oneTo(turns).every((job) => deployment.printed('ran').includes(job)));
    writeFileSync(join(deployment.folder, 'enough'), '');
    await Promise.all(third.map((one) => one.drain()));
    expect(ascending(deployment.printed('pushed')).slice(0, turns)).toEqual(oneTo(turns));
    expect(deployment.responses.filter((response) => !Number.isInteger(response))).toEqual([]);
    expect(ascending(deployment.responses)).toEqual(oneTo(deployment.responses.length));
    const nodes = await third[0].members();
    expect(idsOf(nodes)).toEqual(idsOf(third));
    expect(nodes.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
    console.log(
      `${type}: the longest of ${deployment.responses.length} writes took ${Math.round(deployment.longestWriteMs)} ms`,
    );

    const rest = await badRelease(deployment, third);
    await deployment.visit(rest[0]);
    await deployment.visit(await lostQuorum(deployment, rest));
    // A lost write would give a count twice. One that timed out may have been applied, and then leaves a gap.
    const counts = deployment.responses.filter(Number.isInteger);
    expect(new Set(counts).size).toBe(counts.length);
    expect(counts.at(-1)).toBe(ascending(counts).at(-1));
  },
  600_000,
);
