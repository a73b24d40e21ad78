/** Under npm and `node --watch`, one Ctrl-C reaches `raft` twice. */
import { writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { Program } from '../../../tooling/processes/program.mjs';
import { newFolder } from '../../../tooling/vitest/folders.ts';
import { needs } from '../../../tooling/vitest/platform.ts';
import { startCluster } from './support/cluster.js';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(needs('a POSIX shell'));

const cli = fileURLToPath(new URL('../dist/cli.js', import.meta.url));
const repeater = new URL('./support/repeat-signal.mjs', import.meta.url).href;

function raft(words: string[], env = {}): Program {
  const program = new Program(process.execPath, ['--import', repeater, cli, ...words], {
    env: { ...process.env, ...env },
  });
  onTestFinished(() => program.kill());
  return program;
}

/** Signals until the program has ended. */
async function insist(program: Program) {
  for (let exit; exit === undefined; exit = await Promise.race([program.exited, sleep(300)])) program.signal('SIGINT');
  return program.exited;
}

describe('raft start', () => {
  /** A server with an upload in progress, for which its stop waits. */
  async function busyServer() {
    const [port] = await freePorts(1);
    const file = join(newFolder(), 'node.json');
    const memory = { type: 'memory' };
    writeFileSync(
      file,
      JSON.stringify({ node_id: 'a', storage: memory, transport: memory, admin_api: { bind_port: port } }),
    );
    const server = raft(['-o', 'json', 'start', '-c', file]);
    await server.prints(/"started"/);
    const headers = { 'content-type': 'application/json', expect: '100-continue' };
    const upload = request({ host: '127.0.0.1', port, method: 'POST', path: '/consensus/apply', headers });
    onTestFinished(() => void upload.destroy());
    await new Promise((resolve) => upload.on('error', () => {}).on('continue', resolve));
    return { server, upload };
  }

  it.each(['SIGINT', 'SIGTERM'])('stops gracefully at a %s that arrives twice', async (signal) => {
    const { server, upload } = await busyServer();
    server.signal(signal);
    await server.prints(/repeated/);
    upload.destroy();
    expect(await server.exited).toEqual({ code: 0, signal: null });
  });

  it('ends at a later Ctrl-C', async () => {
    const { server } = await busyServer();
    expect(await insist(server)).toEqual({ code: null, signal: 'SIGINT' });
  });
});

describe('raft lock', () => {
  async function locked(url: string, onSignal: string): Promise<Program> {
    const script = `process.once('SIGINT', () => { ${onSignal} }); setTimeout(() => {}, 100_000); console.log('runs')`;
    const program = raft(['lock', 'x', '--', process.execPath, '-e', script], { RAFT_ENDPOINT: url });
    await program.prints(/runs/);
    return program;
  }

  it('passes a Ctrl-C that arrives twice on once', async () => {
    await using cluster = await startCluster(['a']);
    const program = await locked(cluster.leader.server.url, 'setTimeout(() => process.exit(7), 2_000)');
    program.signal('SIGINT');
    expect(await program.exited).toEqual({ code: 7, signal: null });
    expect(program.output).toContain('repeated');
  });

  it('passes a later Ctrl-C on', async () => {
    await using cluster = await startCluster(['a']);
    const program = await locked(cluster.leader.server.url, "console.log('hangs')");
    program.signal('SIGINT');
    await program.prints(/hangs/);
    const { code, signal } = await insist(program);
    // The last Ctrl-C can also reach `raft` after the command has ended.
    expect(code ?? signal).toBeOneOf([130, 'SIGINT']);
  });
});
