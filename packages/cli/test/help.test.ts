import { expect, it } from 'vitest';
import { loadCommands } from '../src/command-table.js';
import { terminalOf } from '../src/output/terminal.js';
import { makeProgram } from '../src/program.js';
import { allCommands } from './support/commands.js';
import { raft } from './support/shell.js';

it('`raft --help` lists every command once, under the heading of a task', async () => {
  const { out } = await raft(['--help']);
  // A command without a group would be under `Commands`.
  const groups = out.split('\n\n').filter((section) => /^(?!Options:|Commands:).*:\n/.test(section));
  const listed = groups.flatMap((group) => group.match(/(?<=^ {2})[a-z-]+/gm));
  const commands = new Set(allCommands().map((path) => path.split(' ')[0]));
  expect(groups.length).toBeGreaterThan(1);
  expect(listed.sort()).toEqual([...commands, 'help'].sort());
});

it('the help of `--namespace` names the commands that take it, and no other', async () => {
  const named = /--namespace <prefix>\s+for ([^:]+):/.exec((await raft(['--help'])).out)[1].split(/,\s+/);
  const taking = [];
  for (const command of new Set(allCommands().map((path) => path.split(' ')[0]))) {
    const { notes } = await raft(['--namespace', 'a/', command, '--help']);
    if (!notes.includes('has no namespaces')) taking.push(command);
  }
  expect(named.sort()).toEqual(taking.sort());
});

it('the name of each command loads that command, and not all others', async () => {
  const names = new Set(allCommands().map((path) => path.split(' ')[0]));
  // Its script lists all commands.
  names.delete('completion');
  for (const name of names) {
    const { commands } = makeProgram({ io: terminalOf({}), act: () => async () => {} }, await loadCommands(name));
    expect(commands.map((command) => command.name())).toContain(name);
    expect(commands.length, name).toBeLessThan(10);
  }
});

it.each([['--help', 'kv'], ['help'], ['-e', 'kv', '--help']])('`raft %s` lists all commands', async (...args) => {
  expect((await raft(args)).out).toBe((await raft(['--help'])).out);
});
