import { readdirSync, readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryDirectory } from './support/directory.js';

// Key generation can be slow.
vi.setConfig({ testTimeout: 120_000 });

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
const readme = read('../README.md');

function enterTemporaryDirectory(): void {
  const before = process.cwd();
  process.chdir(temporaryDirectory());
  onTestFinished(() => process.chdir(before));
}

it('the quick start of the README is test/quick-start.ts, and works', async () => {
  expect(readme).toContain(`\`\`\`ts\n${read('./quick-start.ts')}\`\`\``);
  enterTemporaryDirectory();
  vi.stubEnv('RAFT_ENCRYPTION_KEY', Buffer.alloc(32, 7).toString('base64'));
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await import('./quick-start.js');
  expect(log.mock.calls.flat()).toEqual(['hello']);
});

it('the example of certificates is test/certificates-example.ts, and works', async () => {
  expect(readme).toContain(`\`\`\`ts\n${read('./certificates-example.ts')}\`\`\``);
  enterTemporaryDirectory();
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await import('./certificates-example.js');
  expect(log.mock.calls.flat()).toEqual(['CN=node-1: 364 days left', 'CN=Raft authority: 3649 days left']);
});

it('the example of access control is test/access-example.ts, and works', async () => {
  expect(readme).toContain(`\`\`\`ts\n${read('./access-example.ts')}\`\`\``);
  const log = vi.spyOn(console, 'log').mockReturnValue();
  await import('./access-example.js');
  expect(log.mock.calls).toEqual([['deployer', 'POST /apply', 'ok'], ['done for deployer']]);
});

it('the README has a row for every option', () => {
  const sources = readdirSync(new URL('../src', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => read(`../src/${file}`));
  const exported = new Set(read('../src/index.ts').match(/\w+(?:Options|Files)\b/g));
  const interfaces = sources.flatMap((source) => [...source.matchAll(/export interface (\w+)[^{]*\{([\s\S]*?)\n\}/g)]);
  const options = interfaces
    .filter(([, name = '', body = '']) => exported.has(name) && !body.includes('('))
    .flatMap(([, , body = '']) => [...body.matchAll(/^ {2}readonly (\w+)\??:/gm)].map(([, option]) => option));
  const rows = [...readme.matchAll(/^\| (`\w+`(?:, `\w+`)*)/gm)].flatMap(([, names = '']) => names.match(/\w+/g) ?? []);
  expect(options.length).toBeGreaterThan(20);
  expect(options.filter((option) => option !== undefined && !rows.includes(option))).toEqual([]);
});
