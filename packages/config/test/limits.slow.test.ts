import { readFileSync } from 'node:fs';
import { loadConfig } from '@raft/config';
import { describe, expect, it } from 'vitest';
import { limits } from '../src/syntax/limits.js';
import { fileWith } from './support/files.js';
import { problemsOf, rejectionOf } from './support/problems.js';

/** Two keys, two levels. */
const head = 'consensus:\n  node_id: a\n';
const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');

/** For each limit: a file of exactly that size, the usual size, and the limit in the message and in the manual. */
const cases = {
  bytes: [(n: number) => `${head}#`.padEnd(n, 'x'), 10_000, '1MiB', '1 MiB'],
  depth: [(n: number) => `${head}a: ${'['.repeat(n - 1)}${']'.repeat(n - 1)}`, 5, '64 levels', '64'],
  keys: [(n: number) => head + lines(n - 2, (i) => `k${i}: 1`), 200, '20000 keys', '20,000'],
  aliases: [(n: number) => `${head}a: &a x\nb:\n${lines(n, () => '- *a')}`, 10, '1000 aliases', '1,000'],
} as const satisfies Record<keyof typeof limits, unknown>;

const manual = readFileSync(new URL('../../../docs/reference/configuration.md', import.meta.url), 'utf8');

describe.each(Object.keys(cases) as (keyof typeof cases)[])('the limit on %s', (name) => {
  const [textOf, usual, message, documented] = cases[name];

  it('admits ten times the usual size, and the limit itself', async () => {
    for (const size of [10 * usual, limits[name]]) {
      expect((await loadConfig(fileWith(textOf(size)), { env: {} })).config.node_id).toBe('a');
    }
  });

  it('rejects one more, and ten times as much, naming the file and the limit', async () => {
    const file = fileWith(textOf(limits[name] + 1));
    expect(await problemsOf(file)).toMatchObject([{ source: file, rule: expect.stringContaining(message) }]);
    const larger = await problemsOf(fileWith(textOf(limits[name] * 10)));
    expect(larger).toMatchObject([{ rule: expect.stringContaining('within the limit of') }]);
  });

  it('is in the manual', () => {
    expect(manual.slice(manual.indexOf('## Limits'), manual.indexOf('## Reloading'))).toContain(`| ${documented} |`);
  });
});

it.each([
  ['keys', `a0: &a0 [x,x,x,x,x,x,x,x,x]\n${lines(9, (i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`)}]`)}`],
  ['1MiB', `a: &a ${'x'.repeat(600_000)}\nb: *a\n`],
  ['64 levels', `a0: &a0 []\n${lines(70, (i) => `a${i + 1}: &a${i + 1} [*a${i}]`)}`],
])('aliases cannot expand beyond the limit of %s', async (limit, text) => {
  const { message } = await rejectionOf(fileWith(text + head));
  expect(message).toMatch(new RegExp(`node.yaml:\\d+: .* once its aliases are expanded, .* limit of .*${limit}`));
});

it.each([
  ['brackets', `a: ${'['.repeat(100_000)}`],
  ['list markers', `a:\n${'- '.repeat(100_000)}`],
  ['variables', `  cluster_id: ${'${A:-'.repeat(100_000)}`],
])('deeply nested %s are rejected before the stack overflows', async (_, text) => {
  expect((await rejectionOf(fileWith(head + text))).message).toContain('64 levels');
});

it('only the first hundred problems are listed', async () => {
  const { message } = await rejectionOf(fileWith(head + lines(2_000, (i) => `  k${i}: 1`)));
  expect(message.split('\n')).toHaveLength(101);
  expect(message).toContain('more than 100 problems');
});

it('the limits also hold for a list in one string, and for all secret files together', async () => {
  const env = { RAFT_PEERS: 'a,'.repeat(limits.keys) };
  expect(await problemsOf({ node_id: 'a' }, { env })).toMatchObject([{ rule: expect.stringContaining('20000') }]);
  const token = `    - { token_file: ${fileWith('x'.repeat(600_000))}, role: read }`;
  const file = fileWith(`${head}  admin_api:\n    tokens:\n${lines(3, () => token)}`);
  expect(await problemsOf(file)).toMatchObject([{ line: 6, rule: expect.stringContaining('1MiB') }]);
});
