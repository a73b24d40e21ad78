import * as consumers from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import * as core from '@raft/core';
import { stateMachineConformance } from '@raft/testing/state-machine';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { blocksIn } from './pages.ts';

/** Characters of several bytes show a `restore` that decodes each chunk by itself. */
const names = ['ada', 'zoë', '日本語', '🗳️'];
const name = (random) => names[Math.floor(random() * names.length)];
const number = (random) => Math.floor(random() * 1_000);

/** By the name of the class. */
const workloads = {
  Counter: { command: number, queries: [null] },
  Votes: { command: name, queries: names },
  Stock: {
    command: (random) => ({ type: random() < 0.5 ? 'add' : 'take', item: name(random), count: number(random) - 50 }),
    queries: names,
  },
};

/** The classes of the manual that have a `restore` method. They may use `@raft/core` and `node:stream/consumers`. */
const machines = blocksIn('ts').flatMap(({ code, place }) => {
  const source = ts.createSourceFile('block.ts', code, ts.ScriptTarget.Latest, true);
  return source.statements
    .filter((node) => ts.isClassDeclaration(node) && node.members.some(({ name }) => name?.getText() === 'restore'))
    .map((node) => ({ place, name: node.name.text, text: node.getText().replace(/^export /, '') }));
});

it('every state machine of the manual is a class, and so is tested here', () => {
  const withRestore = blocksIn('ts').filter(({ code }) => /^\s*(async )?restore(\(|:| =)/m.test(code));
  expect(machines.length).toBeGreaterThan(2);
  expect(machines.map(({ place }) => place)).toEqual(withRestore.map(({ place }) => place));
});

describe.each(machines)('$name in $place', ({ name, text }) => {
  const { default: _, ...scope } = { ...core, ...consumers, crc32 };
  const { outputText } = ts.transpileModule(text, { compilerOptions: { target: ts.ScriptTarget.ES2023 } });
  const Machine = new Function(...Object.keys(scope), `${outputText}; return ${name};`)(...Object.values(scope));
  if (!(name in workloads)) throw new Error(`add a workload for ${name} to ${import.meta.filename}`);
  stateMachineConformance({ create: () => new Machine(), ...workloads[name] }, { describe, it });
});
