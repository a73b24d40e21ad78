import { existsSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { outputOf } from '../../processes/command.mjs';
import { withLock } from '../../scripts/lib/lock.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { unpack } from '../../services/apt.mjs';

/** The newest release that Debian has. */
const suite = 'trixie';
const cache = join(root, '.cache', 'bench', `hashicorp-${suite}`);
const source = fileURLToPath(new URL('main.go', import.meta.url));
/** Of hashicorp/raft in that release. */
export const hashicorpVersion = '1.5.0';
const go = 'go-1.24';

/** The compiler, hashicorp/raft with its store, and what they import. */
const packages = [
  'golang-1.24-go',
  'golang-1.24-src',
  'golang-github-hashicorp-raft-dev',
  'golang-github-hashicorp-raft-boltdb-dev',
  'golang-github-boltdb-bolt-dev',
  'golang-github-armon-go-metrics-dev',
  'golang-github-hashicorp-go-hclog-dev',
  'golang-github-hashicorp-go-immutable-radix-dev',
  'golang-github-hashicorp-go-msgpack-dev',
  'golang-github-hashicorp-golang-lru-dev',
  'golang-github-fatih-color-dev',
  'golang-github-mattn-go-colorable-dev',
  'golang-github-mattn-go-isatty-dev',
  'golang-golang-x-sys-dev',
];

/**
 * The member's program, compiled from Debian's packages if necessary.
 * @returns {Promise<string>} its path
 */
export async function buildMember() {
  const program = join(cache, 'member');
  await withLock(cache, async () => {
    await installCompiler();
    if (!existsSync(program) || statSync(program).mtimeMs < statSync(source).mtimeMs) await compile(program);
  });
  return program;
}

async function installCompiler() {
  const target = join(cache, 'debian');
  if (existsSync(target)) return;
  const draft = `${target}.partial`;
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft, { recursive: true });
  await unpack({ packages, suite }, { target: draft, scratch: join(cache, 'apt') });
  renameSync(draft, target);
}

/** @param {string} program */
async function compile(program) {
  const debian = join(cache, 'debian');
  const env = {
    GOROOT: join(debian, 'usr', 'lib', go),
    GOPATH: join(debian, 'usr', 'share', 'gocode'),
    GOCACHE: join(cache, 'build'),
    GO111MODULE: 'off',
    CGO_ENABLED: '0',
  };
  await outputOf(join(env.GOROOT, 'bin', 'go'), ['build', '-o', program, source], { env });
}
