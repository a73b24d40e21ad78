import { expect, it } from 'vitest';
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
