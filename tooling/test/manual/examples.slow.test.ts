import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { compileBlocks } from '../../scripts/lib/code-blocks.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

/** The names that an example may use without declaring them. They are global, so an example can also have its own. */
const surroundings = `
import type { RaftNode, StateMachine } from '@raft/core';
import type { JoinedCluster } from '@raft/node';

type Command = { type: 'add' | 'take'; item: string; count: number };
declare global {
  const stateMachine: StateMachine<Command, number, { item: string }, number>;
  const node: RaftNode<Command, number, { item: string }, number>;
  const kv: JoinedCluster['kv'];
  function migrate(signal: AbortSignal): Promise<void>;
  function sendMail(to: string, signal: AbortSignal): Promise<void>;
}`;

function examplesOf(path: string, source: string) {
  return [...source.matchAll(/(?<=\s)@example\b/g)].map(({ index }) => {
    const place = `${path}:${source.slice(0, index).split('\n').length}`;
    const comment = source.slice(index, source.indexOf('*/', index)).replaceAll(/^ *\* ?/gm, '');
    const code = /^@example\n```ts\n(.*?)\n```/s.exec(comment)?.[1];
    if (code === undefined) throw new Error(`${place}: put a fenced ts block on the line after @example`);
    // From this folder, imports resolve as a user's would.
    return { path: 'tooling/README.md', place, code, context: '' };
  });
}

it('every @example of a doc comment compiles in strict mode', () => {
  const args = ['grep', '-l', '--untracked', '@example', '--', 'packages/*/src/*.ts'];
  const paths = execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim().split('\n');
  const examples = paths.flatMap((path) => examplesOf(path, readFileSync(join(root, path), 'utf8')));
  expect(examples.length).toBeGreaterThanOrEqual(15);

  const wrong = examplesOf('wrong', '/**\n * @example\n * ```ts\n * await kv.set(1, 2);\n * ```\n */');
  const globals = { path: 'tooling/README.md', place: 'surroundings', code: surroundings, context: '' };
  expect(compileBlocks(root, [globals, ...examples, ...wrong])).toEqual([
    expect.stringMatching(/^wrong:2: .*'number' is not assignable/),
  ]);
}, 180_000);

it('an @example without a block is not skipped', () => {
  expect(() => examplesOf('bare', '/** @example kv.get(1) */')).toThrow('bare:1');
});
