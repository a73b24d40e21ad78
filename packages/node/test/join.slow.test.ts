import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { lock, queue, tryLock } from '@raft/coordination';
import { createAuthority, issueCertificate, writeCertificateFiles } from '@raft/security';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { outputOf } from '../../../tooling/processes/command.mjs';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { until } from '../../../tooling/processes/until.mjs';
import { embeddedMember } from '../../../tooling/vitest/embedded-member.mjs';
import {
  block,
  builtUrl,
  newFolder,
  program,
  quiet,
  withoutLoadWarnings,
} from '../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../src/index.ts';

const forms = ['member', 'shared member', 'endpoints'];

describe.each(forms)('as a %s', (form) => {
  let observer;
  let options;
  let adminPort;
  /** In the first form the tested process runs the member, so the observer must not. */
  beforeAll(async () => {
    [adminPort] = await freePorts(1);
    const own = { dir: newFolder(), adminPort, config: quiet };
    options = form === 'endpoints' ? { endpoints: `127.0.0.1:${adminPort}` } : own;
    if (form !== 'member') observer = await joinCluster(own);
  });
  afterAll(() => observer?.stop());

  async function observing() {
    return form === 'member'
      ? joinCluster({ endpoints: `127.0.0.1:${adminPort}` })
      : { ...observer, [Symbol.asyncDispose]() {} };
  }

  it('keeps a lock while the event loop is blocked, and loses it after maxStallMs', async () => {
    await using cluster = await joinCluster({ ...options, maxStallMs: 6_000 });
    const held = await lock(cluster.kv, 'stall', { ttlMs: 2_000 });
    block(4_000);
    expect(held.isHeld()).toBe(true);
    expect((await cluster.kv.txn({ if: [held.guard], then: [] })).ok).toBe(true);
    await sleep(500);
    block(8_000);
    expect(held.isHeld()).toBe(false);
    expect(held.signal.aborted).toBe(true);
    await (await until('the lock is free', () => tryLock(cluster.kv, 'stall'), { timeoutMs: 5_000 })).release();
  });

  it('fails no call whose deadline passes while the event loop is blocked', async () => {
    await using cluster = await joinCluster(options);
    const value = 'x'.repeat(500_000);
    const limit = { timeoutMs: 1_000 };
    await cluster.kv.set('large', value);
    await new Promise(setImmediate);
    const sent = cluster.kv.get('large', limit);
    await new Promise(process.nextTick);
    const unsent = cluster.kv.set('small', 1, limit);
    block(1_200);
    await Promise.all([expect(sent).resolves.toMatchObject({ value }), expect(unsent).resolves.toBeDefined()]);
  });

  it('ends its loops at SIGTERM, releases everything with releaseAfterMs, and lets the process exit with 0', async () => {
    await using service = program(
      options,
      `const { kv, stop } = await raft.joinCluster(options);
      process.once('SIGTERM', () => stop({ releaseAfterMs: 500 }));
      const ttlMs = 3_600_000;
      await recipes.lock(kv, 'bare', { ttlMs });
      await kv.grant({ ttlMs, renew: true });
      recipes.cron(kv, 'yearly', '0 0 1 1 *', () => {});
      const mails = recipes.queue(kv, 'mails', { ackWithinMs: ttlMs });
      await mails.push('taken');
      await mails.take();
      const aborted = (signal) => new Promise((resolve) => signal.addEventListener('abort', resolve));
      await Promise.all([
        (async () => { for await (const _ of kv.watch({ prefix: 'config/', initial: true })); })(),
        (async () => { for await (const _ of recipes.queue(kv, 'empty').jobs()); })(),
        (async () => {
          for await (const { signal } of recipes.campaign(kv, 'leader', { ttlMs })) {
            console.log('working');
            await aborted(signal);
            await kv.set('last words', 1);
          }
        })(),
      ]);
      console.log('the loops have ended');`,
    );
    await service.prints(/working/);
    expect(await service.kill('SIGTERM')).toEqual({ code: 0, signal: null });
    expect(service.output).toBe('working\nthe loops have ended\n');
    await using next = form === 'member' ? await joinCluster(options) : await observing();
    const job = await queue(next.kv, 'mails').take({ timeoutMs: 10_000 });
    expect(job.value).toBe('taken');
    expect(await job.ack()).toBe(true);
    expect((await next.kv.get('last words')).value).toBe(1);
    expect(await next.kv.leases().next()).toEqual({ done: true });
  });
});

describe('processes that share a folder', () => {
  const writer = `const { kv } = await raft.joinCluster(options);
    for (let i = 1; ; i++) {
      await kv.txn({ then: [{ type: 'increment', key: String(process.pid) }] });
      if (i % 20 === 0) console.log('acknowledged', i);
    }`;
  const acknowledged = ({ stdout }) => Number([...stdout.matchAll(/acknowledged (\d+)\n/g)].at(-1)?.[1] ?? 0);

  it('can start simultaneously with the same admin port, and lose no acknowledged write when they are killed one by one', async () => {
    const [adminPort] = await freePorts(1);
    const options = { dir: newFolder(), adminPort };
    const writers = [1, 2, 3].map(() => program(options, writer));
    for (const [i, victim] of writers.entries()) {
      const before = writers.map(acknowledged);
      const goOn = () => writers.every((one, j) => j < i || !one.isRunning || acknowledged(one) > before[j]);
      await until('all survivors write', goOn);
      expect(writers.slice(i).map(({ isRunning, stderr }) => isRunning || stderr)).toEqual(Array(3 - i).fill(true));
      await victim.kill();
    }
    await using cluster = await joinCluster(options);
    for (const one of writers) {
      const extra = (await cluster.kv.get(String(one.child.pid))).value - acknowledged(one);
      expect(extra).toBeGreaterThanOrEqual(0);
      expect(extra).toBeLessThanOrEqual(20);
    }
  }, 120_000);

  it('all stop at once, and leave no lock behind', async () => {
    const options = { dir: newFolder() };
    const text = `const { kv, stop } = await raft.joinCluster(options);
      process.once('SIGTERM', stop);
      await recipes.withLock(kv, String(process.pid), async ({ signal }) => {
        console.log('holds');
        await new Promise((resolve) => signal.addEventListener('abort', () => setTimeout(resolve, process.pid % 3 * 300)));
      }, { ttlMs: 600_000 });`;
    const services = [1, 2, 3].map(() => program(options, text));
    await Promise.all(services.map((one) => one.prints(/holds/)));
    expect(await Promise.all(services.map((one) => one.kill('SIGTERM')))).toEqual(
      Array(3).fill({ code: 0, signal: null }),
    );
    await using cluster = await joinCluster(options);
    expect(await cluster.kv.count()).toBe(0);
  });

  it('must use the same member id, and wait with a warning while a node that does not share has the store open', async () => {
    const dir = newFolder();
    const [port] = await freePorts(1);
    const options = { id: 'a', peers: `a=127.0.0.1:${port}`, dir };
    const first = await joinCluster(options);
    await expect(joinCluster({ ...options, id: 'b' })).rejects.toThrow("it is 'a', not 'b'");
    await first.stop();
    const embedded = await embeddedMember(options);
    const logger = { trace() {}, debug() {}, info() {}, warn: vi.fn(), error() {} };
    const joining = joinCluster({ ...options, logger });
    await until('a warning', () => logger.warn.mock.calls.some(([, message]) => message.includes('does not share')));
    await embedded.stop();
    await (await joining).stop();
  });
});

it('a stop does not wait for a call that keeps the thread from exiting', async () => {
  const pipe = `${newFolder()}.pipe`;
  await outputOf('mkfifo', [pipe]);
  const stateMachine = new URL('support/blocked-map.mjs', import.meta.url).href;
  await using service = program(
    { dir: newFolder(), stateMachine, config: quiet },
    `const cluster = await raft.joinCluster(options);
    await cluster.apply({ type: 'set', key: '${pipe}', value: 1 });
    await cluster.stop();
    await cluster.closed;
    console.log('stopped');
    const fs = await import('node:fs');
    fs.writeFileSync('${pipe}', '');
    fs.rmSync('${pipe}');`,
  );
  expect(await service.succeeds()).toBe('stopped\n');
});

describe('a failure', () => {
  const stateMachine = new URL('support/fragile-map.mjs', import.meta.url).href;

  it.each([
    ['throw', 'a bug in apply'],
    ['exit', 'exited with code 3'],
    ['later', 'a stray rejection'],
  ])('of the kind %s ends a process that does not handle closed', async (key, message) => {
    await using service = program(
      { dir: newFolder(), stateMachine, config: quiet },
      `const cluster = await raft.joinCluster(options);
      setInterval(() => {}, 1_000);
      await cluster.apply({ type: 'set', key: '${key}', value: 1 }).catch(() => {});`,
    );
    expect((await service.exited).code).toBe(1);
    expect(service.stderr).toContain(message);
  });

  it('of the state machine is logged, rejects closed, calls and watches, and aborts locks, but does not end a process that handles it', async () => {
    await using service = program(
      { dir: newFolder(), stateMachine },
      `const { KvClient } = await import('${builtUrl('kv')}');
      const error = ({ nodeId, err }) => err && console.log('logged by', nodeId, typeof err.stack);
      const cluster = await raft.joinCluster({ ...options, logger: { trace() {}, debug() {}, info() {}, warn() {}, error } });
      const kv = new KvClient(cluster);
      const held = await recipes.lock(kv, 'x');
      const outcomes = await Promise.allSettled([cluster.closed, kv.watch({ key: 'quiet' }).next(), kv.set('throw', 1)]);
      await cluster.stop();
      console.log(outcomes.map(({ reason }) => reason.message.includes('a bug in apply')).join(), held.signal.aborted);`,
    );
    expect(await service.succeeds()).toMatch(/^(logged by a string\n)+true,true,true true\n$/);
  });

  it.each([false, true])('to write to disk makes the process exit with code 1, with thread: %s', async (thread) => {
    const [port, adminPort] = await freePorts(2);
    const options = { id: 'a', peers: `a=127.0.0.1:${port}`, dir: newFolder(), adminPort, thread };
    await using service = program(
      { ...options, config: { ...quiet, storage: { type: 'level' } } },
      `const { kv } = await raft.joinCluster(options);
      recipes.cron(kv, 'report', '* * * * * *', () => {}, { onError() {} });
      process.on('SIGXFSZ', () => {});
      (await import('node:child_process')).execFileSync('prlimit', ['--pid', String(process.pid), '--fsize=1:1']);`,
    );
    expect((await service.exited).code).toBe(1);
  });

  it('to listen is reported by joinCluster', async () => {
    const [adminPort] = await freePorts(1);
    const other = createServer().listen(adminPort, '127.0.0.1');
    await once(other, 'listening');
    await expect(joinCluster({ dir: newFolder(), adminPort })).rejects.toThrow('the port is in use');
    other.close();
  });
});

it('an abort ends the wait for the cluster, and frees the folder', async () => {
  const ports = await freePorts(2);
  const options = { id: 'a', peers: ports.map((port, i) => `${'ab'[i]}=127.0.0.1:${port}`), dir: newFolder() };
  const silently = { ...options, config: quiet };
  const abort = new AbortController();
  const warn = (_, message) => /waiting for its cluster.*\bb\b/.test(message) && abort.abort('enough');
  const logger = { trace() {}, debug() {}, info() {}, warn, error() {} };
  await expect(joinCluster({ ...options, logger, signal: abort.signal })).rejects.toBe('enough');
  const members = await Promise.all([joinCluster(silently), joinCluster({ ...silently, id: 'b', dir: newFolder() })]);
  await Promise.all(members.map(({ stop }) => stop()));
});

it("the readyz endpoint reports not ready while the application's event loop is blocked, and ready again afterwards", async () => {
  const [adminPort] = await freePorts(1);
  const resume = `${newFolder()}/resume`;
  await using service = program(
    { dir: newFolder(), adminPort, config: quiet },
    `await raft.joinCluster(options);
    const { existsSync } = await import('node:fs');
    process.once('SIGUSR2', () => {
      while (!existsSync('${resume}')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
    });
    console.log('joined');`,
  );
  const readiness = async () => (await fetch(`http://127.0.0.1:${adminPort}/consensus/readyz`)).text();
  await service.prints(/joined/);
  service.signal('SIGUSR2');
  await until('it is not ready', async () => /\[-\] host: .* blocked/.test(await readiness()));
  writeFileSync(resume, '');
  await until('it is ready again', async () => (await readiness()) === 'ok\n');
});

it("a custom state machine's values keep their types in the member, through its directory and through endpoints", async () => {
  const [adminPort] = await freePorts(1);
  const stateMachine = new URL('support/bank.mjs', import.meta.url).href;
  await using service = program(
    { dir: newFolder(), adminPort, stateMachine },
    `const { default: bank } = await import(options.stateMachine);
    const clusters = [await raft.joinCluster(options), await raft.joinCluster(options)];
    clusters.push(await raft.joinCluster({ endpoints: '127.0.0.1:${adminPort}', stateMachine: options.stateMachine }));
    for (const cluster of clusters) await bank.client(cluster).apply('book', 5n);
    for (const cluster of clusters.reverse()) {
      console.log((await bank.client(cluster).read('balance')).value, cluster.kv);
      await cluster.stop();
    }`,
  );
  expect(withoutLoadWarnings(await service.succeeds())).toBe('15n undefined\n'.repeat(3));
});

it('grows from a cluster of one to three, with its data', async () => {
  const dir = newFolder();
  const alone = await joinCluster({ dir });
  await alone.kv.set('greeting', 'hello');
  await alone.stop();
  const addresses = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  // By default, the leader watches each new member for ten seconds before it may vote.
  const config = { ...quiet, autopilot: { stabilization_time: 100 } };
  // These settings would not let it grow, and must not keep it from changing to the next.
  await (await joinCluster({ id: 'a', peers: `a=${addresses[0]}`, dir, config })).stop();
  const dirs = [dir, newFolder(), newFolder()];
  const members = addresses.map((address, i) => ({ id: 'abc'[i], address, join: addresses, dir: dirs[i], config }));
  const [a, ...others] = await Promise.all(members.map((options) => joinCluster(options)));
  const cli = fileURLToPath(new URL('cli.js', builtUrl('cli')));
  await outputOf(process.execPath, [cli, 'wait', '--dir', dir]);
  await a.stop();
  await others[0].kv.set('more', 1);
  expect((await others[1].kv.get('greeting')).value).toBe('hello');
  await Promise.all(others.map(({ stop }) => stop()));
  await expect(joinCluster({ dir: dirs[1] })).rejects.toThrow('is one of several members');
});

it('renews a lock through endpoints with a token and TLS, while the event loop is blocked', async () => {
  const [adminPort] = await freePorts(1);
  const dir = newFolder();
  const authority = await createAuthority({ keyBits: 2048 });
  const [certFile, keyFile, caFile] = ['cert', 'key', 'ca'].map((name) => `${dir}/${name}.pem`);
  const credentials = await issueCertificate({ authority, nodeId: 'a', hosts: ['127.0.0.1'] });
  await writeCertificateFiles({ certFile, keyFile, caFile }, credentials);
  const token = 'a token that is long enough for the admin API'.replaceAll(' ', '-');
  const admin_api = {
    enable_auth: true,
    api_key: token,
    tls: { cert_file: certFile, key_file: keyFile },
  };
  await using _member = await joinCluster({ dir, adminPort, config: { ...quiet, admin_api } });
  const tls = { ca: Buffer.from(authority.cert) };
  await using replica = await joinCluster({ endpoints: `https://127.0.0.1:${adminPort}`, token: () => token, tls });
  const held = await lock(replica.kv, 'stall', { ttlMs: 4_000 });
  block(5_000);
  expect(held.isHeld()).toBe(true);
  expect((await replica.kv.txn({ if: [held.guard], then: [] })).ok).toBe(true);
});

it('finds its peers by discovery', async () => {
  const hosts = [1, 2, 3];
  const dns = createSocket('udp4').on('message', (query, { port, address }) => {
    const question = query.subarray(0, query.indexOf(0, 12) + 5);
    question.set([0x81, 0x80, 0, 1, 0, hosts.length, 0, 0, 0, 0], 2);
    // An A record for the name of the question, valid for a second.
    const answers = hosts.map((host) => Buffer.of(0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 1, 0, 4, 127, 0, 0, host));
    dns.send(Buffer.concat([question, ...answers]), port, address);
  });
  await once(dns.bind(0, '127.0.0.1').unref(), 'listening');
  const [bind_port] = await freePorts(1);
  const discovery = {
    type: 'dns',
    record_type: 'A',
    service_name: 'raft.test.',
    endpoints: [`127.0.0.1:${dns.address().port}`],
  };
  const members = await Promise.all(
    hosts.map((host) => {
      const config = { ...quiet, bind_addr: `127.0.0.${host}`, bind_port };
      return joinCluster({ id: `n${host}`, discovery, bootstrapExpect: 3, dir: newFolder(), config });
    }),
  );
  await members[0].kv.set('greeting', 'hello');
  expect((await members[2].kv.get('greeting')).value).toBe('hello');
  await Promise.all(members.map(({ stop }) => stop()));
  dns.close();
});
