import { spawnSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { chmodSync, chownSync, mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { Program } from '../../../tooling/processes/program.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { asUser, nobody } from '../../../tooling/vitest/other-user.ts';
import { needs } from '../../../tooling/vitest/platform.ts';
import { raft } from './support/shell.js';
import { StartedCluster } from './support/started.js';

const cli = fileURLToPath(new URL('../dist/cli.js', import.meta.url));
let cluster: StartedCluster;
let backup: string;

beforeAll(async () => {
  cluster = await StartedCluster.of(['a']);
  await cluster.start();
  writeFileSync(join(cluster.folder, 'value'), randomBytes(900_000));
  await raft(['kv', 'put', 'large', '--file', join(cluster.folder, 'value')], cluster.env);
  backup = join(cluster.folder, 'whole.backup');
  await raft(['backup', backup], cluster.env);
}, 120_000);
afterAll(() => cluster[Symbol.asyncDispose]());

async function finished(program: Program) {
  return { code: (await program.exited).code, text: program.output };
}

function shell(script: string) {
  const line = `set -o pipefail; raft() { "${process.execPath}" "${cli}" "$@"; }; ${script}`;
  return finished(new Program('bash', ['-c', line], { cwd: newFolder(), env: { ...process.env, ...cluster.env } }));
}

describe('output', { timeout: 120_000 }, () => {
  it.each([
    ['raft backup - | head -c 1000 >cut', 'its reader has stopped reading'],
    ['mkfifo pipe; head -c 1000 pipe >cut & raft backup pipe', 'cannot write to pipe: its reader has stopped'],
    ['raft backup - >/dev/full', 'no space left'],
    ['raft kv export >/dev/full', 'no space left'],
    ['raft members >/dev/full', 'no space left'],
    // The limit cuts the last write short, as a disk does that fills up.
    ['ulimit -f 878; raft kv get large --raw >cut', 'file too large'],
    ['ulimit -f 1; raft kv get large >cut', 'file too large'],
    ['raft backup - >whole; ulimit -f $(($(wc -c <whole) / 1024 - 1)); raft backup - >cut', 'file too large'],
  ])('that is cut off is an error with its cause: %s', async (script, cause) => {
    expect(await shell(script)).toEqual({ code: 1, text: expect.stringContaining(cause) });
  });

  it.each(['kv export', 'kv get large --raw', 'kv get large'])('of %s may be piped to head', async (command) => {
    expect(await shell(`raft ${command} | head -c 10 >start`)).toEqual({
      code: 0,
      text: expect.not.stringContaining('write'),
    });
  });

  it('that is redirected to a file is complete', async () => {
    const script = `raft backup - >copy && raft backup verify copy && raft kv get large --raw >raw && cmp raw ${cluster.folder}/value`;
    expect(await shell(script)).toMatchObject({ code: 0 });
  });

  it('of a backup may have a long name, and replaces what killed backups have left', async () => {
    const folder = newFolder();
    const name = 'n'.repeat(250);
    const [abandoned, inUse] = ['0000aaaa', '0000bbbb'].map(
      (id) => `${createHash('sha256').update(name).digest('hex')}.${id}.part`,
    );
    for (const partial of [abandoned, inUse, 'other.part']) writeFileSync(join(folder, partial), '');
    for (const old of [abandoned, 'other.part']) utimesSync(join(folder, old), 0, 0);
    expect(await raft(['backup', join(folder, name)], cluster.env)).toMatchObject({ code: 0 });
    expect(readdirSync(folder).sort()).toEqual([inUse, name, 'other.part'].sort());
  });

  it('of several backups to one name is an intact backup, and nothing else', async () => {
    const file = join(newFolder(), 'nightly');
    const runs = await Promise.all([1, 2, 3, 4].map(() => raft(['backup', file], cluster.env)));
    expect(runs.map(({ code, notes }) => code === 0 || notes)).toEqual([true, true, true, true]);
    expect(await raft(['backup', 'verify', file])).toMatchObject({ code: 0 });
    expect(readdirSync(join(file, '..'))).toEqual(['nightly']);
  });
});

/** A configuration file in a folder of the service's user, whose data directory does not exist yet. */
async function configured(type = 'sqlite') {
  const folder = newFolder();
  const file = join(folder, 'node.yaml');
  const data = join(folder, 'state', 'data');
  const [port] = await freePorts(1);
  const consensus = {
    node_id: 'a',
    bind_addr: '127.0.0.1',
    peers: `a=127.0.0.1:${port}`,
    admin_api: { enabled: false },
    storage: { type, path: data },
  };
  writeFileSync(file, JSON.stringify({ consensus }));
  chmodSync(folder, 0o755);
  mkdirSync(join(folder, 'state'), { mode: 0o700 });
  return { folder, file, data };
}

/** Writes a preload that sends the signal when the program begins to load its commands. */
function signalWhileLoading(folder, signal) {
  const hook = `export function load(url, context, next) {
    if (url.endsWith('/program.js')) process.kill(process.pid, '${signal}');
    return next(url, context);
  }`;
  writeFileSync(join(folder, 'hook.mjs'), hook);
  writeFileSync(join(folder, 'register.mjs'), "(await import('node:module')).register('./hook.mjs', import.meta.url);");
  return join(folder, 'register.mjs');
}

describe('process 1', { timeout: 120_000 }, () => {
  beforeEach(({ skip }) => skip(spawnSync('unshare', ['-pf', 'true']).status !== 0, 'needs a PID namespace'));

  it.each([
    ['SIGTERM', 143],
    ['SIGINT', 130],
  ])('obeys a %s that arrives while it loads', async (signal, code) => {
    const { folder, file } = await configured();
    const args = ['--import', signalWhileLoading(folder, signal), cli, 'start', '-c', file];
    const server = new Program('unshare', ['-pf', '--kill-child', process.execPath, ...args]);
    onTestFinished(() => server.kill());
    // Node may finish loading before it delivers the signal. The server then stops cleanly.
    expect(await server.exited).toEqual({ code: expect.toBeOneOf([code, 0]), signal: null });
  });
});

describe('a reload', { timeout: 120_000 }, () => {
  it('does not end a server that is still loading, but ends any other command', async () => {
    const { folder, file } = await configured();
    const preload = signalWhileLoading(folder, 'SIGHUP');
    const server = new Program(process.execPath, ['--import', preload, cli, '-o', 'json', 'start', '-c', file]);
    onTestFinished(() => server.kill());
    await server.prints(/"started"/);
    server.signal('SIGTERM');
    expect(await server.exited).toEqual({ code: 0, signal: null });
    const other = new Program(process.execPath, ['--import', preload, cli, 'status', '--watch'], {
      env: cluster.env,
    });
    expect(await other.exited).toEqual({ code: null, signal: 'SIGHUP' });
    const devArgs = ['--import', preload, cli, 'dev', '--check'];
    const dev = new Program(process.execPath, devArgs);
    await dev.exited;
    expect(dev.stderr).toContain('interrupted before the cluster was ready');
  });

  it('ends a watch whose preload ends the process only if nobody else listens', async () => {
    const preload = `process.on('SIGHUP', () => process.listenerCount('SIGHUP') === 1 && process.exit(129))`;
    const args = ['--import', `data:text/javascript,${encodeURIComponent(preload)}`, cli, 'status', '--watch'];
    const watch = new Program(process.execPath, args, { env: cluster.env });
    onTestFinished(() => watch.kill());
    await watch.prints(/leader/);
    watch.signal('SIGHUP');
    expect(await watch.exited).toEqual({ code: 129, signal: null });
  });

  it('that ends Node.js before the program runs makes systemd start it again', () => {
    const unit = readFileSync(new URL('../../../deploy/systemd/raft.service', import.meta.url), 'utf8');
    expect(unit).toMatch(/^RestartForceExitStatus=SIGHUP$/m);
  });
});

describe.each(['sqlite', 'level', 'lmdb'])('a store of %s', { timeout: 120_000 }, (type) => {
  beforeEach(needs('the rights of root'));

  it('that root has restored is named with its repair, by the restore and by the service', async () => {
    const { folder, file, data } = await configured(type);
    chownSync(join(folder, 'state'), nobody, nobody);
    const repair = `chown -R ${nobody}:${nobody} ${data}`;
    const restored = await raft(['restore', backup, '-c', file, '--yes']);
    expect(restored).toMatchObject({ code: 0, notes: expect.stringContaining(repair) });
    const asService = (...args) => asUser(nobody, process.execPath, [cli, ...args, '-c', file]);
    for (const command of [['start'], ['start', '--dry-run'], ['log', 'verify']]) {
      const { code, text } = await finished(asService(...command));
      expect({ code, text }).toEqual({ code: 1, text: expect.stringContaining(repair) });
      expect(text).toContain(`${data} belongs to root`);
    }
    await shell(repair);
    expect(await finished(asService('log', 'verify'))).toMatchObject({
      code: 0,
      text: expect.not.stringContaining('chown'),
    });

    // Now only the store's own files belong to root.
    await shell(`chown root ${data}/*; chmod 600 ${data}/*`);
    expect((await finished(asService('start'))).text).toMatch(new RegExp(`${data}/\\S+ belongs to root.*${repair}`));
  });

  it('in a directory of root gets no warning', async () => {
    const { file } = await configured(type);
    expect(await raft(['restore', backup, '-c', file, '--yes'])).toMatchObject({ code: 0, notes: '' });
  });
});
