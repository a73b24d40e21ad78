import { loadCommands } from '../../src/command-table.js';
import { levelsOf } from '../../src/completion/grammar.js';
import type { Io } from '../../src/index.js';
import { terminalOf } from '../../src/output/terminal.js';
import { makeProgram } from '../../src/program.js';

const addCommands = await loadCommands();

/** Every command that does something itself, such as `member add`. */
export function allCommands(): string[] {
  const program = makeProgram({ io: terminalOf({} as Io), act: () => async () => {} }, addCommands);
  const levels = levelsOf(program).filter(({ commands, argument }) => commands.length === 0 || argument.length > 0);
  return levels.map(({ path }) => path.replace('raft ', ''));
}
