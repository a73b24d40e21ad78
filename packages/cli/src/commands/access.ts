import { invalidArgument } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { type AccessChange, type AccessView, changeAccess, readAccess } from '@raft/kv/access';
import type { Command } from 'commander';
import type { ExitCode } from '../exit-codes.js';
import { type MapUse, withMap } from '../map.js';
import type { Terminal } from '../output/terminal.js';

/** One run of a command on users and roles. */
export interface AccessUse extends Pick<MapUse, 'invocation'> {
  /** As the cluster had them when the command began. */
  readonly view: AccessView;
  /** Makes the changes together, and returns whether it did: `--dry-run` only prints `what`. */
  change(what: string, changes: readonly AccessChange[]): Promise<boolean>;
}

export const collect = (value: string, earlier: readonly string[] = []): string[] => [...earlier, value];

export function withAccess(command: Command, io: Terminal, work: (use: AccessUse) => Promise<void>): Promise<ExitCode> {
  return withMap(command, io, async ({ node, call, invocation, isDryWrite }) => {
    const view = await readAccess(node, call).catch(explained);
    const change: AccessUse['change'] = async (what, changes) => {
      if (await isDryWrite(what)) return false;
      const result = await changeAccess(node, changes, call);
      if ('failure' in result) throw invalidArgument(`${result.problem}; nothing was changed`);
      return true;
    };
    await work({ view, invocation, change });
    return undefined;
  });
}

function explained(error: unknown): never {
  if (RaftError.from(error).code !== 'RAFT_INVALID_COMMAND') throw error;
  const message = 'the node has no users or roles: its release is older, or its state machine is not the map';
  throw new RaftError('RAFT_UNSUPPORTED_VERSION', `${message}. Upgrade every member`, { cause: error });
}
