import { stateMachineConformance } from '@raft/testing/state-machine';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { bookings, classIn } from './classes.ts';
import { blocksIn } from './pages.ts';

/** Characters of several bytes show a `restore` that decodes each chunk by itself. */
const names = ['ada', 'zoë', '日本語', '🗳️'];
const name = (random) => names[Math.floor(random() * names.length)];
const number = (random) => Math.floor(random() * 1_000);

/** By the name of the class. */
const workloads = {
  Counter: { command: number, queries: [null] },
  Votes: { command: name, queries: names },
  Accounts: bookings(names),
};

/** The classes of the manual that have a `restore` method. */
const machines = blocksIn('ts').flatMap(({ code, place }) => {
  const source = ts.createSourceFile('block.ts', code, ts.ScriptTarget.Latest, true);
  return source.statements
    .filter((node) => ts.isClassDeclaration(node) && node.members.some(({ name }) => name?.getText() === 'restore'))
    .map((node) => ({ place, name: node.name.text, code }));
});

it('every state machine of the manual is a class, and so is tested here', () => {
  const withRestore = blocksIn('ts').filter(({ code }) => /^\s*(async )?restore(\(|:| =)/m.test(code));
  expect(machines.length).toBeGreaterThan(2);
  expect(machines.map(({ place }) => place)).toEqual(withRestore.map(({ place }) => place));
});

describe.each(machines)('$name in $place', ({ name, code }) => {
  const Machine = classIn(code, name);
  if (!(name in workloads)) throw new Error(`add a workload for ${name} to ${import.meta.filename}`);
  stateMachineConformance({ create: () => new Machine(), ...workloads[name] }, { describe, it });
});

it('no digest of the manual reads a whole collection', () => {
  const digests = blocksIn('ts', 'js').flatMap(({ code }) => code.match(/digest\(\)[^{]*\{[^}]*\}/g) ?? []);
  expect(digests).not.toEqual([]);
  expect(digests.filter((digest) => /stringify|\.\.\.|for /.test(digest))).toEqual([]);
});
