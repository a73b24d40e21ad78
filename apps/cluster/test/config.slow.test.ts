import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { joinCluster } from '@raft/node';
import { expect, it, vi } from 'vitest';
import { Program } from '../../../tooling/processes/program.mjs';
import { freeBase } from '../dist/launcher/ports.js';
import { inFolder } from './programs.ts';

const program = fileURLToPath(new URL('../dist/node.js', import.meta.url));

function startNode(folder: string, text: string) {
  const file = join(folder, 'node.yaml');
  writeFileSync(file, text);
  return new Program(process.execPath, [program, file], { cwd: folder, env: {}, timeout: 50_000 });
}

it('a syntax error is logged with its line, and without the secret next to it', async () => {
  await inFolder(async (folder) => {
    const node = startNode(folder, 'consensus:\n  admin_api:\n    api_key: TOPSECRET\n   bind_port: 1\n');
    expect((await node.exited).code).toBe(1);
    expect(node.output).toContain('node.yaml:4: the file has a syntax error');
    expect(node.output).not.toContain('TOPSECRET');
  });
}, 60_000);

it('the http section may use variables, and SIGHUP reloads the configuration', async () => {
  await inFolder(async (folder) => {
    const port = (await freeBase(1)) + 1;
    const consensus = 'node_id: a, peers: [a=memory:1], transport: { type: memory }, storage: { type: memory }';
    const node = startNode(
      folder,
      `http:\n  port: \${PORT:-${port}}\nconsensus: { ${consensus}, admin_api: { enabled: no } }`,
    );
    const reloads = (): number => node.output.split('the configuration was reloaded').length - 1;
    try {
      await vi.waitFor(() => expect(node.output).toContain(`http://127.0.0.1:${port}`), 40_000);
      // The file watch reloads once after the start.
      await vi.waitFor(() => expect(reloads()).toBe(1), 10_000);
      node.signal('SIGHUP');
      await vi.waitFor(() => expect(reloads()).toBe(2), 10_000);
    } finally {
      node.signal('SIGTERM');
    }
    expect((await node.exited).code).toBe(0);
  });
}, 60_000);

it('rejects the directory of an application with a state machine of its own', async () => {
  await inFolder(async (folder) => {
    const stateMachine = new URL('../../../packages/node/test/support/bank.mjs', import.meta.url);
    await (await joinCluster({ dir: join(folder, 'data'), stateMachine, thread: false })).stop();
    const consensus = 'node_id: a, peers: [a=memory:1], transport: { type: memory }, storage: { path: data }';
    const node = startNode(folder, `consensus: { ${consensus}, admin_api: { enabled: no } }`);
    expect((await node.exited).code).toBe(1);
    expect(node.output).toContain("runs the state machine 'bank', but this process has the map. Nothing was changed");
  });
}, 60_000);
