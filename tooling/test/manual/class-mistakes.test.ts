/** Writes mistakes into the class of docs/reference/state-machines.md#a-class, and checks that the kit names each. */
import { stateMachineConformance } from '@raft/testing/state-machine';
import { expect, it } from 'vitest';
import { printedProgram } from '../../verify/install/manual.mjs';
import { bookings, classIn } from './classes.ts';

// As the guide advises, the test makes the parts of the snapshot smaller.
const printed = printedProgram('accounts.mts', '../reference/state-machines.md', 'ts').replaceAll('1_000', '1');
const reader = /const decoder = [\s\S]*?inside a line'\);\n/;
const inPlace = [
  ['Object.freeze(account)', 'Object.assign(this.accounts.get(id) ?? {}, account)'],
  ['[...this.accounts.values()]', 'structuredClone([...this.accounts.values()])'],
];
const capture = /const accounts = [\s\S]*?join\(''\)\);\n {4}}/;
const yieldLine = "yield Buffer.from(JSON.stringify(account) + '\\n');";
const withReadline = 'createInterface({ input: Readable.from(snapshot) })';
const putLine = 'this.put(JSON.parse(line).id, JSON.parse(line))';

/** The messages of the kit. The ids are ASCII, so that the kit must bring its own characters. */
async function messagesFor(...edits) {
  let code = printed;
  for (const [old, wrong] of edits) {
    expect(code).toMatch(old);
    code = code.replace(old, () => wrong);
  }
  const Accounts = classIn(code, 'Accounts');
  const cases = [];
  const runner = { describe: (_, define) => define(), it: (_, run) => cases.push(run) };
  stateMachineConformance({ create: () => new Accounts(), ...bookings(['ann', 'bob', 'cyd', 'dan']) }, runner);
  const messages = [];
  for (const run of cases) await run().catch(({ message }) => messages.push(message));
  return messages;
}

it.each([
  [
    'a result that is a live record',
    /the result of apply\(\).*changed after a later command/,
    ...inPlace,
    ['return account ?? null', 'return this.accounts.get(id) ?? null'],
  ],
  ['an answer that is a live record', /the answer of query\(\).*changed after a later command/, ...inPlace],
  ['a snapshot that shares changing records', /later commands show in the snapshot/, inPlace[0]],
  [
    'a snapshot that reads the live Map',
    /later commands show in the snapshot/,
    [capture, `for (const account of this.accounts.values()) ${yieldLine}`],
  ],
  [
    'a restore that listens for lines',
    /still reading/,
    [reader, `${withReadline}.on('line', (line) => /^{.*}$/.test(line) && ${putLine});\n`],
  ],
  [
    'a restore that forgets an await',
    /still reading/,
    [reader, `text(snapshot).then((all) => all.split('\\n').slice(0, -1).map((line) => ${putLine}));\n`],
  ],
  [
    'a restore that ends in a timer',
    /before the state was in place/,
    ['this.put(account.id, account);', 'setTimeout(() => this.put(account.id, account), 1);'],
  ],
  [
    'a restore that merges',
    /keeps a part of the previous state/,
    ['this.accounts = new Map();\n    this.hashSum = 0;', ''],
  ],
  ['a restore that keeps the digest', /keeps a part of the previous state.*The digest/, ['    this.hashSum = 0;', '']],
  [
    'a restore that decodes each chunk alone',
    /breaks where a chunk ends.*command\.id/,
    ['decoder.decode(chunk, { stream: true })', 'Buffer.from(chunk).toString()'],
  ],
  [
    'a restore that drops an unfinished line',
    /breaks where a chunk ends/,
    ['unfinished = lines.pop()!', 'lines.pop()'],
  ],
  ['a restore that splits at U+2028', /breaks at the character U\+2028/, [".split('\\n')", '.split(/[\\n\\u2028]/)']],
  ['a constant digest', /digest\(\) stayed 1 although/, ['return this.hashSum', 'return 1']],
  ['a digest without the balance', /digest\(\) stayed/, ['crc32(JSON.stringify(account))', 'crc32(account.id)']],
  ['a digest that keeps old records', /digest\(\) differs after a restore/, [' - hashOf(this.accounts.get(id))', '']],
  ['an asynchronous digest', /Make it synchronous/, ['digest(): number', 'async digest()']],
  [
    'a query that opens a missing account',
    /query\(\) changes the state/,
    ['return this.accounts.get(id) ?? null', 'return this.accounts.get(id) ?? this.put(id, { id, balance: 0 })'],
  ],
  [
    'a query that always throws',
    /threw for every query/,
    ['return this.accounts.get(id) ?? null', 'return this.acounts.get(id)'],
  ],
  ['a snapshot of strings', /must yield bytes/, ['yield Buffer.from(', 'yield String(']],
  ['a command that is trusted to be an object', /apply\(\) threw for the command null/, ['command?.id', 'command.id']],
  ['a plain error', /apply\(\) threw.*stop every node/, ["new CommandRejected('the balance", "new Error('the balance"]],
  ['the clock', /no clock/, ['{ id, balance });', '{ id, balance, hour: Math.floor(Date.now() / 3_600_000) });']],
  [
    'a query that creates a record',
    /query\(\) changes the state/,
    [
      'return this.accounts.get(id) ?? null',
      'const found = this.accounts.get(id) ?? null; this.put(id, { id, balance: (found?.balance ?? 0) + 1 }); return found',
    ],
  ],
  [
    'a counter that no snapshot has',
    /hold every field/,
    ['private hashSum = 0;', 'private hashSum = 0; private count = 0;'],
    ['return this.put(id, { id, balance });', 'return { ...this.put(id, { id, balance }), receipt: ++this.count };'],
  ],
])('the kit names %s', async (_, named, ...edits) => {
  expect(await messagesFor(...edits)).toContainEqual(expect.stringMatching(named));
});

it.each([
  ['no change'],
  [
    'a query that throws for a missing account',
    [
      'return this.accounts.get(id) ?? null',
      "if (!this.accounts.has(id)) throw new Error('none'); return this.accounts.get(id)",
    ],
  ],
  [
    'answers that show the last index',
    [
      'apply({ command }: AppliedEntry<Command>): Account | null {',
      'at = 0; apply({ command, index }) { this.at = index;',
    ],
    ['return this.accounts.get(id) ?? null', 'return { at: this.at, account: this.accounts.get(id) }'],
    ['    for (let i = 0;', "yield Buffer.from([this.at, ''].join('\\n')); for (let i = 0;"],
    [
      'this.put(account.id, account);',
      "if (typeof account === 'number') this.at = account; else this.put(account.id, account);",
    ],
  ],
  [
    'a reader of the whole text',
    [reader, `for (const line of (await text(snapshot)).split('\\n').slice(0, -1)) ${putLine};\n`],
  ],
  ['a format for ASCII alone', ["lines.join(''))", "lines.join(''), 'latin1')"]],
  [
    'a snapshot that reads the live Map, without concurrentSnapshot',
    [capture, `for (const account of this.accounts.values()) ${yieldLine}`],
    ['readonly concurrentSnapshot = true;', ''],
  ],
  ['a digest that is turned off', ['return this.hashSum', "return ''"]],
  [
    'a restore that stops at an end mark',
    ["join(''));\n    }", "join('')); } yield Buffer.from('end\\n and a trailer');"],
    ['const account: Account', "if (line === 'end') return; const account: Account"],
  ],
])('the kit passes the class with %s', async (_, ...edits) => {
  expect(await messagesFor(...edits)).toEqual([]);
});
