import type { AdminClient, NodeStatus } from '@raft/admin-http';
import { invalidArgument } from '@raft/base/helpers';
import type { RemoteNode } from '@raft/client';
import type { NodeInfo } from '@raft/core';
import type { Command } from 'commander';
import { Connection } from './connection/connection.js';
import type { Reached } from './connection/endpoint.js';
import type { TargetFlags } from './connection/target.js';
import type { Io } from './io.js';
import { type Format, formats, Printer } from './output/printer.js';
import type { Terminal } from './output/terminal.js';

/** The options common to all commands. */
export interface Flags extends TargetFlags {
  readonly output?: Format;
  readonly namespace?: string;
  readonly timeout: number;
  readonly yes: boolean;
  readonly dryRun: boolean;
}

function formatOf({ output }: Flags, { RAFT_OUTPUT: text }: Io['env']): Format {
  const format = output ?? formats.find((one) => one === (text || 'table'));
  if (format !== undefined) return format;
  throw invalidArgument(`RAFT_OUTPUT '${text}' must be one of ${formats.join(', ')}`);
}

/** One run of a command: its options, its output, and its connection to the cluster. */
export class Invocation {
  readonly print: Printer;
  /** Opened on first use, so that commands on files work whatever the endpoints and contexts are. */
  #connection: Promise<Connection> | undefined;

  private constructor(
    readonly io: Terminal,
    readonly options: Flags,
  ) {
    this.print = new Printer(io, formatOf(options, io.env));
  }

  static of(command: Command, io: Terminal): Invocation {
    return new Invocation(io, command.optsWithGlobals<Flags>());
  }

  async client(url: string): Promise<AdminClient> {
    return (await this.#connect()).client(url);
  }

  async statusOf(member: Pick<NodeInfo, 'id' | 'adminUrl'>): Promise<NodeStatus | null> {
    return (await this.#connect()).statusOf(member);
  }

  async anyNode(): Promise<Reached> {
    return (await this.#connect()).anyNode();
  }

  async remote(url: string): Promise<RemoteNode> {
    return (await this.#connect()).remote(url);
  }

  /** With `--dry-run`, prints the action and returns true: the caller must then skip it. */
  isDry(what: string): boolean {
    if (!this.options.dryRun) return false;
    this.io.noteLine(`would ${what}`);
    this.print.data('dry-run', { would: what });
    return true;
  }

  /** Prompts before an irreversible action. `--yes` confirms it, and `--dry-run` only prints it. */
  async confirms(what: string): Promise<boolean> {
    if (this.isDry(what)) return false;
    if (this.options.yes) return true;
    const answer = await this.io.ask(`${what}? [y/N] `).catch(() => {
      throw invalidArgument(`${what}? Cannot prompt for confirmation: pass --yes`);
    });
    if (/^y(es)?$/i.test(answer.trim())) return true;
    this.io.noteLine('nothing was changed');
    this.print.data('declined', { would: what });
    return false;
  }

  #connect(): Promise<Connection> {
    this.#connection ??= Connection.open(this.options, this.io);
    return this.#connection;
  }
}
