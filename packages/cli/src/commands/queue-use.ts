/** What the subcommands of `raft queue` share. */

import { invalidArgument } from '@raft/base/helpers';
import type { Queue } from '@raft/coordination';
import type { RaftError } from '@raft/core';
import type { Command } from 'commander';
import type { ExitCode } from '../exit-codes.js';
import { type MapUse, withMap } from '../map.js';
import type { Terminal } from '../output/terminal.js';
import { locate } from '../recipe-names.js';
import type { Shell } from '../shell.js';

export interface QueueUse extends MapUse {
  /** As it was given. */
  readonly name: string;
  readonly queue: Queue<unknown>;
}

export const wrong = (problem: string): RaftError => invalidArgument(problem);

export function clipped(text: string | undefined): string | undefined {
  return text !== undefined && text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

/** Bytes are printed as `raft kv` prints them. */
export function printed<T extends object>(item: T): T {
  const { value, result } = Object(item);
  return {
    ...item,
    ...(value instanceof Uint8Array && { value: Buffer.from(value).toString('base64'), encoding: 'base64' }),
    ...(result instanceof Uint8Array && { result: Buffer.from(result).toString('base64'), resultEncoding: 'base64' }),
  };
}

export function withQueue(
  command: Command,
  io: Terminal,
  name: string,
  work: (use: QueueUse) => Promise<undefined>,
): Promise<ExitCode> {
  return withMap(command, io, async (use) => {
    const [found, { queue }] = await Promise.all([locate(use, 'queue', name), import('@raft/coordination')]);
    return work({ ...use, name, queue: queue<unknown>(found.kv, found.name) });
  });
}

/** Adds a subcommand whose first argument is a queue. `work` gets its other arguments, and then its options. */
export type AddSubcommand = (
  verb: string,
  description: string,
  work: (use: QueueUse, ...rest: never[]) => Promise<undefined>,
) => Command;

export function subcommandsOf(parent: Command, { io, act }: Shell): AddSubcommand {
  return (verb, description, work) => {
    const command = parent.command(verb).argument('<name>', 'NAME, or NAME@NAMESPACE').description(description);
    return command.action(
      act((name: string, ...rest: unknown[]) => withQueue(command, io, name, (use) => work(use, ...(rest as never[])))),
    );
  };
}
