import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { until } from '@raft/cli/launcher';
import { Program } from '../../../tooling/processes/program.mjs';

/** The programs run as they are built: `npm test` builds before it tests. */
function programPath(name: string): string {
  const path = fileURLToPath(new URL(`../dist/${name}.js`, import.meta.url));
  if (!existsSync(path)) throw new Error(`${path} is missing: run npm run build first`);
  return path;
}

const running = new Set<Program>();

export function run(name: string, args: readonly string[], env?: NodeJS.ProcessEnv): Program {
  return launch(process.execPath, [programPath(name), ...args], env);
}

/** As npm runs a script: a shell in between, which a signal ends without passing it on. */
export function runInShell(name: string, args: readonly string[]): Program {
  const line = [process.execPath, programPath(name), ...args].map((word) => `'${word}'`).join(' ');
  return launch('sh', ['-c', `${line}; exit $?`], { ...process.env, npm_lifecycle_event: name });
}

function launch(file: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): Program {
  const program = new Program(file, args, { env });
  running.add(program);
  return program;
}

/** Ends what a test has left; the nodes end with the programs that started them. */
export async function endAll(): Promise<void> {
  await Promise.all([...running].map((program) => program.kill()));
  running.clear();
}

/** A folder that is deleted when `work` is done. */
export async function inFolder(work: (folder: string) => Promise<void>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'raft-cluster-test-'));
  try {
    await work(folder);
  } finally {
    await endAll();
    await noProcessOn(folder);
    await rm(folder, { recursive: true, force: true });
  }
}

/** Resolves when no node process works on the folder any more. */
export async function noProcessOn(folder: string): Promise<void> {
  await until(`the end of all nodes on ${folder}`, async () =>
    (await nodesOn(folder)).length === 0 ? true : undefined,
  );
}

/** The ids of the node processes that work on the folder. */
export async function nodesOn(folder: string): Promise<number[]> {
  const { stdout } = await promisify(execFile)('ps', ['-ewwo', 'pid=,stat=,args=']);
  const lines = stdout.split('\n').filter((line) => line.includes('node.js') && line.includes(`${folder}/`));
  return lines.map((line) => Number(line.trim().split(/\s+/)[0]));
}
