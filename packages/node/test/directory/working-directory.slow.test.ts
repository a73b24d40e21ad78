import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { builtUrl, newFolder } from '../../../../tooling/vitest/member-setting.ts';

function folderWith(files: Record<string, string> = {}): string {
  const folder = realpathSync(newFolder());
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** What the program prints, or its error. */
function run(cwd: string, words: string[], env = {}): Promise<string> {
  return promisify(execFile)(process.execPath, words, { cwd, env: { ...process.env, ...env } }).then(
    ({ stdout }) => stdout.trim(),
    ({ stderr }) => stderr,
  );
}

const count = `import { counter } from '${builtUrl('coordination')}';
  import { joinCluster } from '${builtUrl('node')}';
  const { kv, stop } = await joinCluster({ dir: 'data', config: process.argv[2] });
  console.log(await counter(kv, 'starts').add());
  await stop();`;

const opening = (type: string): string => `import { ${type}Storage } from '${builtUrl(`storage-${type}`)}';
  const storage = ${type}Storage({ path: process.argv[2] ?? 'data/a' });
  await storage.open();
  await storage.close();
  console.log('opened');`;

it('a program with a relative dir goes on in its project, and starts empty in no other folder', async () => {
  const project = folderWith({ 'package.json': '{}', 'src/count.mjs': count });
  const program = [join(project, 'src/count.mjs')];
  const empty = folderWith();
  expect(await run(empty, program)).toContain(`${join(empty, 'data')} has no store`);
  expect(await run(project, program)).toBe('1');
  for (const cwd of [empty, join(project, 'src'), folderWith({ 'package.json': '{}' }), folderWith({ 'data/x': '' })]) {
    expect(await run(cwd, program)).toContain(`start in ${project}, or give an absolute path`);
  }
  expect(readdirSync(empty)).toEqual([]);
  expect(await run(project, program)).toBe('2');
}, 60_000);

it('a member whose store is not in its relative dir starts from any folder', async () => {
  const program = join(folderWith({ 'count.mjs': count }), 'count.mjs');
  const startWith = (storage: object): Promise<string> =>
    run(folderWith(), [program, join(folderWith({ 'node.json': JSON.stringify({ storage }) }), 'node.json')]);
  const path = join(folderWith(), 'store');
  expect([await startWith({ path }), await startWith({ path })]).toEqual(['1', '2']);
  const dsn = `postgres://raft@/raft?host=${folderWith()}`;
  expect(await startWith({ type: 'postgres', postgres: { dsn } })).toContain('RAFT_STORAGE_UNAVAILABLE');
  for (const storage of [{}, { path: 'data' }]) expect(await startWith(storage)).toContain('has no store');
}, 60_000);

it.each(['sqlite', 'level', 'lmdb'])(
  'a new store of %s needs a folder of its program, and an existing one does not',
  async (type) => {
    const [own, other] = [folderWith({ 'dist/open.mjs': opening(type) }), folderWith()];
    const program = join(own, 'dist/open.mjs');
    expect(await run(other, [program])).toContain(`${type}Storage: path is the relative path 'data/a'`);
    expect(await run(own, [program])).toBe('opened');
    expect(await run(other, [program, join(other, 'data/a')])).toBe('opened');
    expect(await run(other, [program])).toBe('opened');
  },
  60_000,
);

it('a new store may be created through a link to the program, and in the state directory of a service', async () => {
  const program = join(folderWith({ 'open.mjs': opening('sqlite') }), 'open.mjs');
  const [linked, state] = [folderWith(), folderWith()];
  symlinkSync(program, join(linked, 'open.mjs'));
  expect(await run(linked, ['open.mjs'])).toBe('opened');
  expect(await run(state, [program], { STATE_DIRECTORY: state })).toBe('opened');
}, 60_000);

it.each([
  ['by its folder', (own: string) => [[own], {}] as const],
  [
    'by a wrapper, as under pm2',
    (own: string) => {
      const wrapper = folderWith({ 'package.json': '{}', 'wrapper.cjs': 'import(process.env.pm_exec_path);' });
      return [[join(wrapper, 'wrapper.cjs')], { pm_exec_path: join(own, 'index.js') }] as const;
    },
  ],
])(
  'a program that is started %s creates its store in its own folder, and is sent back there',
  async (_, starting) => {
    const parent = folderWith({ 'app/index.js': opening('sqlite') });
    const own = join(parent, 'app');
    const [words, env] = starting(own);
    expect(await run(own, [...words], env)).toBe('opened');
    for (const cwd of [parent, folderWith({ 'package.json': '{}' })]) {
      expect(await run(cwd, [...words], env)).toContain(`start in ${own}, or give an absolute path`);
    }
  },
  60_000,
);

it('a URL is not taken for a relative path, nor quoted', async () => {
  const own = folderWith({ 'open.mjs': opening('sqlite') });
  const output = await run(own, ['open.mjs', 'postgres://raft:hunter2@db/raft']);
  expect([output.includes('path is a URL'), output.includes('hunter2')]).toEqual([true, false]);
}, 60_000);

it('raft start takes a relative storage.path only beside its configuration file, which must exist', async () => {
  const [own, other] = [folderWith({ 'node.yaml': 'node_id: a\npeers: a=127.0.0.1:7000' }), folderWith()];
  const start = [fileURLToPath(new URL('cli.js', builtUrl('cli'))), 'start', '--dry-run', '-c'];
  expect(await run(other, [...start, join(own, 'node.yaml')])).toContain('storage.path is the relative path');
  expect(await run(own, [...start, join(own, 'node.yaml')])).not.toContain('relative path');
  expect(await run(own, [...start, 'gone.yaml'], { RAFT_NODE_ID: 'a' })).toContain(
    'gone.yaml: the file does not exist',
  );
  expect(existsSync(join(other, 'data'))).toBe(false);
}, 60_000);
