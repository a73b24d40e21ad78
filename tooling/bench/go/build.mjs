import { existsSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { outputOf } from '../../processes/command.mjs';
import { withLock } from '../../scripts/lib/lock.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { unpack } from '../../services/apt.mjs';

/** The newest release that Debian has. */
const suite = 'trixie';
const cache = join(root, '.cache', 'bench', `go-${suite}`);
/** Of hashicorp/raft in that release. */
export const hashicorpVersion = '1.5.0';
const go = 'go-1.24';

/** The compiler, hashicorp/raft with its store, and etcd's client. */
const packages = [
  'golang-1.24-go',
  'golang-1.24-src',
  'golang-github-hashicorp-raft-dev',
  'golang-github-hashicorp-raft-boltdb-dev',
  'golang-etcd-server-dev',
];

/**
 * One of the programs in this folder, compiled from Debian's packages if necessary.
 * @param {'hashicorp' | 'etcd-client' | 'spike'} name
 * @returns {Promise<string>} its path
 */
export async function buildProgram(name) {
  const program = join(cache, name);
  const sources = ['load', name].map((file) => fileURLToPath(new URL(`${file}.go`, import.meta.url)));
  await withLock(cache, async () => {
    await installCompiler();
    const builtAt = existsSync(program) ? statSync(program).mtimeMs : 0;
    if (sources.some((source) => statSync(source).mtimeMs > builtAt)) await compile(program, sources);
  });
  return program;
}

async function installCompiler() {
  const target = join(cache, 'debian');
  if (existsSync(target)) return;
  const draft = `${target}.partial`;
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft, { recursive: true });
  await unpack({ packages, suite, dependencies: /^golang-.*-dev$/ }, { target: draft, scratch: join(cache, 'apt') });
  renameSync(draft, target);
}

/** @param {string} program @param {string[]} sources */
async function compile(program, sources) {
  const debian = join(cache, 'debian');
  const env = {
    GOROOT: join(debian, 'usr', 'lib', go),
    GOPATH: join(debian, 'usr', 'share', 'gocode'),
    GOCACHE: join(cache, 'build'),
    GO111MODULE: 'off',
    CGO_ENABLED: '0',
  };
  await outputOf(join(env.GOROOT, 'bin', 'go'), ['build', '-o', program, ...sources], { env });
}
