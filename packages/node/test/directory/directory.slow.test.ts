import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lock } from '@raft/coordination';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { builtUrl, newFolder, program, quiet, recordingLogger } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

const bank = new URL('../support/bank.mjs', import.meta.url);
const extendedMap = new URL('../support/fragile-map.mjs', import.meta.url);
const rejection = (text: string) => ({ code: 'RAFT_INVALID_CONFIG', message: expect.stringContaining(text) });

describe('the directory of one of several members', async () => {
  const ports = await freePorts(3);
  const peersAt = (port: number) => `a=127.0.0.1:${port},b=127.0.0.1:${ports[1]}`;
  const [a, b] = ['a', 'b'].map((id) => ({
    id,
    peers: peersAt(ports[0]),
    dir: newFolder(),
    secret: 'old-'.repeat(10),
    config: quiet,
  }));
  const changes = { secret: 'new-'.repeat(10), peers: peersAt(ports[2]) };
  const { dir } = a;
  const omissions = [
    ['neither peers nor discovery', { dir }],
    ['has a secret', { ...a, secret: undefined }],
  ];

  describe('while its member runs', () => {
    let members;
    beforeAll(async () => {
      members = await Promise.all([joinCluster(a), joinCluster(b)]);
      await members[0].kv.set('greeting', 'hello');
    }, 60_000);
    afterAll(() => Promise.all(members.map(({ stop }) => stop())));

    it.each([
      ...omissions,
      ['another secret', { ...a, secret: changes.secret }],
      ['in peers', { ...a, peers: changes.peers }],
      ['of the cluster', { ...a, config: { cluster_id: 'other' } }],
    ])('rejects a process: %s', async (text, options) => {
      await expect(joinCluster(options)).rejects.toMatchObject(rejection(text));
    });

    it('accepts a process that gives the same peers and secret through config instead of as options', async () => {
      await using script = await joinCluster({
        dir,
        config: { peers: a.peers, security: { cluster_secret: a.secret } },
      });
      expect(await script.kv.count()).toBe(1);
    });
  });

  it.each(omissions)(
    'rejects a process that omits a setting even while no member is running, and leaves the database unchanged: %s',
    async (text, options) => {
      const before = readFileSync(join(dir, 'raft.db'));
      await expect(joinCluster(options)).rejects.toMatchObject(rejection(text));
      expect(readFileSync(join(dir, 'raft.db')).equals(before)).toBe(true);
    },
  );

  it('keeps member.json unchanged after a start that never reached the cluster', async () => {
    const before = readFileSync(join(dir, 'member.json'), 'utf8');
    const logger = recordingLogger();
    const giveUp = new AbortController();
    const joining = joinCluster({ ...a, ...changes, config: {}, logger, signal: giveUp.signal });
    await expect.poll(() => logger.warnings.join()).toContain('waiting for its cluster');
    giveUp.abort(new Error('given up'));
    await expect(joining).rejects.toThrow('given up');
    expect(readFileSync(join(dir, 'member.json'), 'utf8')).toBe(before);
  });

  it('advises a command, not a method of the core, while it waits', async () => {
    const logger = recordingLogger();
    const giveUp = new AbortController();
    const joining = joinCluster({ ...b, logger, config: {}, signal: giveUp.signal });
    await expect.poll(() => logger.warnings.join()).toMatch(/wait for them.*`raft --dir DIR recover`/);
    giveUp.abort(new Error('given up'));
    await expect(joining).rejects.toThrow('given up');
  });

  it('rejects a process without peers even if member.json is missing', async () => {
    rmSync(join(b.dir, 'member.json'));
    await expect(joinCluster({ dir: b.dir })).rejects.toMatchObject(rejection('one of several members'));
  });

  it('can be reopened with a new secret and new addresses, and every process that shares it warns while waiting for the cluster', async () => {
    const loggers = [recordingLogger(), recordingLogger()];
    const joining = loggers.map((logger) => joinCluster({ ...a, ...changes, logger }));
    for (const { warnings } of loggers) await expect.poll(() => warnings.join()).toContain('waiting for its cluster');
    const members = await Promise.all([...joining, joinCluster({ ...b, ...changes })]);
    expect(await members[0].kv.count()).toBe(1);
    await Promise.all(members.map(({ stop }) => stop({ graceful: false })));
  });
});

it('a directory can switch from the map to a state machine that extends it, but not back or to another', async () => {
  const dir = newFolder();
  const run = (stateMachine?: URL) =>
    program({ dir, stateMachine }, 'await (await raft.joinCluster(options)).stop();').succeeds();
  await run();
  await expect(run(bank)).rejects.toThrow('runs the map, but');
  await run(extendedMap);
  await expect(run()).rejects.toThrow("runs the state machine 'fragile-map', but");
  await expect(run(bank)).rejects.toThrow("has the state machine 'bank'");
});

it('passes the member from a script to a service that has an admin port, and back', async () => {
  const dir = newFolder();
  const [adminPort] = await freePorts(1);
  await using script = await joinCluster({ dir });
  await using held = await lock(script.kv, 'migration', { ttlMs: 60_000 });
  const service = await joinCluster({ dir, adminPort });
  expect((await fetch(`http://127.0.0.1:${adminPort}/consensus/livez`)).status).toBe(200);
  await service.stop();
  expect(await script.kv.txn({ if: [held.guard], then: [] })).toMatchObject({ ok: true });
});

it('when a data directory is deleted, even idle processes that use it stop with an error, and do not recreate it', async () => {
  const dir = newFolder();
  const owner = await joinCluster({ dir, config: quiet });
  const sharer = await joinCluster({ dir, config: quiet });
  const held = await lock(sharer.kv, 'billing', { ttlMs: 600_000 });
  rmSync(dir, { recursive: true, maxRetries: 3 });
  await Promise.all([owner, sharer].map(({ closed }) => expect(closed).rejects.toThrow('removed')));
  expect(held.isHeld()).toBe(false);
  expect(existsSync(dir)).toBe(false);
});

it('joinCluster warns while the process that owns the directory is suspended, and completes when that process resumes', async () => {
  const dir = newFolder();
  const logger = recordingLogger();
  await using owner = program({ dir }, `await raft.joinCluster(options); console.log('ready');`);
  await owner.prints(/ready/);
  owner.signal('SIGSTOP');
  const joining = joinCluster({ dir, logger });
  await expect.poll(() => logger.warnings.join()).toContain('suspended');
  owner.signal('SIGCONT');
  await (await joining).stop();
});

it('lets a rolling reload of cluster workers rotate the secret and add a peer', async () => {
  const ports = await freePorts(3);
  const peers = ['a', 'b', 'c'].map((id, i) => `${id}=127.0.0.1:${ports[i]}`);
  const before = { peers: peers.slice(0, 2), secret: 'old-'.repeat(10), config: quiet };
  const after = { ...before, peers, secret: 'new-'.repeat(10) };
  const exec = join(newFolder(), 'worker.mjs');
  writeFileSync(
    exec,
    `import { joinCluster } from '${builtUrl('node')}';
    const { kv, stop } = await joinCluster(JSON.parse(process.env.OPTIONS));
    process.on('message', (what) => (what === 'stop' ? stop() : kv.set('k', 1, { timeoutMs: 30000 })).then(() => process.send('done')));
    process.send('ready');`,
  );
  await using primary = program(
    { exec, before, after, members: ['a', 'b'].map((id) => ({ id, dir: newFolder() })) },
    `const [{ default: cluster }, { once }] = [await import('node:cluster'), await import('node:events')];
    cluster.setupPrimary({ exec: options.exec, execArgv: [] });
    cluster.on('exit', () => process.exit(1));
    const answered = (workers) => Promise.all(workers.map((worker) => once(worker, 'message').then(() => worker)));
    const start = (more) => answered(options.members.map((member) => cluster.fork({ OPTIONS: JSON.stringify({ ...member, ...more }) })));
    const tell = (workers, what) => answered(workers.filter((worker) => worker.send(what)));
    const [old, current] = [await start(options.before), await start(options.after)];
    await tell(old, 'stop');
    await tell(current, 'write');
    console.log('reloaded');`,
  );
  await primary.prints(/reloaded/);
});
