import type { Command } from 'commander';
import type { Shell } from './shell.js';

export type AddCommands = (program: Command, shell: Shell) => void;
type Load = () => Promise<AddCommands>;

/** Under each heading of `raft --help`, the modules by the names of the commands that they add. */
const table: Readonly<Record<string, Readonly<Record<string, Load>>>> = {
  'Set up and run a cluster:': {
    dev: async () => (await import('./commands/dev.js')).addDevCommand,
    init: async () => (await import('./commands/init.js')).addInitCommand,
    start: async () => (await import('./commands/start.js')).addStartCommand,
    config: async () => (await import('./commands/config.js')).addConfigCommands,
    certs: async () => (await import('./commands/certs.js')).addCertificateCommands,
    check: async () => (await import('./commands/check.js')).addCheckCommands,
  },
  'Inspect a cluster:': {
    'status members health wait why events metrics': async () =>
      (await import('./commands/cluster.js')).addClusterCommands,
    console: async () => (await import('./commands/console.js')).addConsoleCommand,
  },
  'Change members and the leader:': {
    'member leader': async () => (await import('./commands/members.js')).addMemberCommands,
  },
  'Work with keys, locks and jobs:': {
    kv: async () => (await import('./commands/kv.js')).addKvCommands,
    lease: async () => (await import('./commands/lease.js')).addLeaseCommands,
    lock: async () => (await import('./commands/lock.js')).addLockCommand,
    queue: async () => (await import('./commands/queue.js')).addQueueCommands,
    cron: async () => (await import('./commands/cron.js')).addCronCommands,
  },
  'Work with the state machine:': {
    'apply read snapshot': async () => (await import('./commands/state.js')).addStateCommands,
  },
  'Control access:': {
    role: async () => (await import('./commands/role.js')).addRoleCommands,
    user: async () => (await import('./commands/user.js')).addUserCommands,
  },
  'Back up and repair:': {
    'backup history restore recover': async () => (await import('./commands/recovery.js')).addRecoveryCommands,
    storage: async () => (await import('./commands/storage.js')).addStorageCommands,
    log: async () => (await import('./commands/log.js')).addLogCommands,
  },
  'Use this tool:': {
    context: async () => (await import('./commands/context.js')).addContextCommands,
    completion: async () => (await import('./commands/completion.js')).addCompletionCommand,
  },
};

const modules = Object.entries(table).flatMap(([heading, loads]) =>
  Object.entries(loads).map(([names, load]) => ({ heading, names: names.split(' '), load })),
);

/** Loads the module of the command `name`. The help, a suggestion for an unknown name, and a completion script need all modules. */
export async function loadCommands(name = ''): Promise<AddCommands> {
  const own = modules.find(({ names }) => names.includes(name));
  const needed = own === undefined || name === 'completion' ? modules : [own];
  const loaded = await Promise.all(needed.map(async ({ heading, load }) => ({ heading, add: await load() })));
  return (program, shell) => {
    for (const { heading, add } of loaded) {
      program.commandsGroup(heading);
      add(program, shell);
    }
    // The implicit `help` would be in no group.
    program.helpCommand(true);
  };
}
