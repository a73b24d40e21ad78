import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { joinCluster } from '@raft/node';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { Program } from '../../../../tooling/processes/program.mjs';
import { until } from '../../../../tooling/processes/until.mjs';
import { root } from '../../../../tooling/scripts/lib/workspace.mjs';
import { startService, whyNoService } from '../../../../tooling/services/index.mjs';
import { newFolder } from '../../../../tooling/vitest/folders.ts';

const hasLeft = 'this node has left the cluster';
let etcd;

async function configOf(service_name, minQuorum = 1) {
  const leaving = { leave_on_stop: true, auto_rejoin: true, remove_unlisted_after: '1h' };
  return {
    bind_addr: '127.0.0.1',
    bind_port: (await freePorts(1))[0],
    transport: { type: 'tcp' },
    discovery: { type: 'etcd', endpoints: [etcd.url], service_name, ...leaving },
    autopilot: { min_quorum: minQuorum },
    observability: { logging: { level: 'info' } },
  };
}

/** The member a, which forms the cluster that b joins and leaves. */
async function firstMember(name, minQuorum) {
  const config = { ...(await configOf(name, minQuorum)), observability: { logging: { level: 'silent' } } };
  return joinCluster({ id: 'a', dir: newFolder(), bootstrapExpect: 1, config });
}

const membersOf = async (member) => (await member.configuration()).configuration.members.map(({ id }) => id);

async function promoteB(member) {
  await until('b has joined', async () => (await membersOf(member)).includes('b'));
  await until('b votes', () => member.promoteNode('b').catch(() => false));
}

function run(...args) {
  const program = new Program(process.execPath, args, { cwd: join(root, 'tooling') });
  onTestFinished(() => program.kill());
  return program;
}

/** Resolves with the output, if the exit code is 0. */
function terminate(program) {
  program.signal('SIGTERM');
  return program.succeeds();
}

function raftStart(config) {
  const file = join(newFolder(), 'b.json');
  const consensus = { ...config, node_id: 'b', storage: { path: newFolder() }, admin_api: { enabled: false } };
  writeFileSync(file, JSON.stringify({ consensus }));
  return run(join(root, 'packages/cli/dist/cli.js'), 'start', '-c', file);
}

async function service(options) {
  const source = `import { joinCluster } from '@raft/node';
    const { kv, stop } = await joinCluster(${JSON.stringify(options)});
    process.once('SIGTERM', () => stop());
    process.on('SIGUSR2', () => kv.set('key', 1).then(() => console.log('has written')));
    console.log('is ready');`;
  const program = run('--input-type=module', '-e', source);
  await program.prints(/^is ready/m);
  return program;
}

describe.skipIf((await whyNoService('etcd')) !== undefined)('with leave_on_stop', { timeout: 180_000 }, () => {
  beforeAll(async () => {
    etcd = await startService('etcd');
  }, 120_000);
  afterAll(() => etcd?.[Symbol.asyncDispose]());

  it('raft start leaves as the leader, and exits with 0', async () => {
    await using a = await firstMember('leader');
    const b = raftStart(await configOf('leader'));
    await promoteB(a);
    await a.transferLeadership('b');
    expect(await terminate(b)).toContain(hasLeft);
    await a.kv.set('key', 1);
    expect(await membersOf(a)).toEqual(['a']);
  });

  it('raft start names the key that keeps it a voter', async () => {
    await using a = await firstMember('kept', 2);
    const b = raftStart(await configOf('kept', 2));
    await promoteB(a);
    expect(await terminate(b)).toContain('stays a voter, because fewer than autopilot.min_quorum voters');
  });

  it('raft start exits with 0 if it cannot leave, and names the key that removes it', async () => {
    await using a = await firstMember('alone');
    const b = raftStart(await configOf('alone'));
    await promoteB(a);
    await a.stop({ graceful: false });
    expect(await terminate(b)).toMatch(/could not leave the cluster: .* until discovery\.remove_unlisted_after/);
  });

  it('raft start names the keys that are missing', async () => {
    const b = raftStart({ discovery: { type: 'etcd', endpoints: [etcd.url], leave_on_stop: true } });
    await expect(b.succeeds()).rejects.toThrow(/discovery\.auto_rejoin.*discovery\.remove_unlisted_after/s);
  });

  it.each(['stops', 'yields'])('a process that %s passes its member on, and the last one leaves', async (how) => {
    await using a = await firstMember(how);
    const options = { id: 'b', dir: newFolder(), config: await configOf(how) };
    const first = await service(options);
    await promoteB(a);
    const before = await a.configuration();
    // A member moves to a process that serves more ports.
    const last = await service({ ...options, ...(how === 'yields' && { adminPort: (await freePorts(1))[0] }) });
    if (how === 'yields') await last.prints(/INFO: started/);
    expect(await terminate(first)).not.toContain(hasLeft);
    last.signal('SIGUSR2');
    await last.prints(/has written/);
    expect((await a.configuration()).index).toBe(before.index);

    expect(await terminate(last)).toContain(hasLeft);
    await a.kv.set('key', 2);
    expect(await membersOf(a)).toEqual(['a']);
  });

  it('a process that agreed too late does not wait for a member that a third one runs', async () => {
    await using a = await firstMember('third');
    const options = { id: 'b', dir: newFolder(), config: await configOf('third') };
    const first = await service(options);
    const second = await service(options);
    const late = await service(options);
    late.signal('SIGSTOP');
    await terminate(first);
    await second.prints(/INFO: started/);
    late.signal('SIGCONT');
    late.signal('SIGUSR2');
    await late.prints(/has written/);
    expect(await terminate(late)).not.toContain('has not taken the member over');
    expect(await membersOf(a)).toEqual(['a', 'b']);
    await terminate(second);
  });

  it('a process that stops just after it has agreed to take the member over still leaves', async () => {
    await using a = await firstMember('both');
    const options = { id: 'b', dir: newFolder(), config: await configOf('both') };
    const first = await service(options);
    const last = await service(options);
    await promoteB(a);
    await a.transferLeadership('b');
    // The first process transfers leadership after it has chosen its successor, and before it releases the store.
    const isPaused = new Promise((resolve) => {
      const pause = () => {
        if (!first.stderr.includes('"from":"leader"')) return;
        first.child.stderr.off('data', pause);
        resolve(first.signal('SIGSTOP'));
      };
      first.stderr = '';
      first.child.stderr.on('data', pause);
    });
    first.signal('SIGTERM');
    await isPaused;
    last.signal('SIGTERM');
    await sleep(500);
    first.signal('SIGCONT');
    expect(await last.succeeds()).toContain(hasLeft);
    await a.kv.set('key', 1);
    expect(await membersOf(a)).toEqual(['a']);
  });
});
