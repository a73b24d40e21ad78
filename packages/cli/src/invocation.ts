import { type AdminClient, adminClient, type NodeStatus } from '@raft/admin-http';
import { type NodeInfo, RaftError } from '@raft/core';
import type { Command } from 'commander';
import { endpoints } from './arguments.js';
import { contextNamed, readContexts } from './contexts.js';
import { ExitCode as codes, type ExitCode } from './exit-codes.js';
import type { Io } from './io.js';
import { type Format, formats, Printer } from './output/printer.js';

/** What every command line can say. */
export interface Flags {
  readonly endpoint?: readonly string[];
  readonly context?: string;
  readonly output?: Format;
  readonly timeout: number;
  readonly yes: boolean;
  readonly dryRun: boolean;
}

interface Target {
  readonly endpoint: readonly string[];
  readonly token?: string | undefined;
}

interface GlobalOptions extends Omit<Flags, 'endpoint'>, Target {
  readonly output: Format;
}

export const defaultEndpoint = 'http://127.0.0.1:8080/consensus';

/** The command line before the environment, and that before the context. A context's token goes to its cluster only. */
function targetOf({ endpoint, context }: Flags, env: Io['env']): Target {
  const own = env.RAFT_TOKEN;
  const name = context ?? env.RAFT_CONTEXT;
  if (endpoint !== undefined) return { endpoint, token: own };
  if (context === undefined && env.RAFT_ENDPOINT) return { endpoint: endpoints(env.RAFT_ENDPOINT), token: own };
  const contexts = readContexts(env);
  const chosen = name ?? contexts.current;
  if (chosen === null) return { endpoint: [defaultEndpoint], token: own };
  const found = contextNamed(contexts, chosen);
  return { endpoint: found.endpoint, token: own ?? found.token };
}

function formatOf({ output }: Flags, { RAFT_OUTPUT: text = 'table' }: Io['env']): Format {
  const format = output ?? formats.find((one) => one === text);
  if (format !== undefined) return format;
  throw new RaftError('RAFT_VALIDATION', `RAFT_OUTPUT '${text}' must be one of ${formats.join(', ')}`);
}

/** With `--dry-run`, only says what would happen: then it must not. For commands that need no cluster. */
export function isDry(command: Command, io: Io, what: string): boolean {
  const { dryRun } = command.optsWithGlobals<Flags>();
  if (dryRun) io.note(`would ${what}\n`);
  return dryRun;
}

/** What a command works with: the cluster, and whoever called. */
export class Invocation {
  readonly print: Printer;
  exitCode: ExitCode = codes.healthy;

  constructor(
    readonly io: Io,
    readonly options: GlobalOptions,
  ) {
    this.print = new Printer(io, options.output);
  }

  static of(command: Command, io: Io): Invocation {
    const flags = command.optsWithGlobals<Flags>();
    return new Invocation(io, { ...flags, ...targetOf(flags, io.env), output: formatOf(flags, io.env) });
  }

  /** A token that goes to its endpoints over TLS goes nowhere in clear text. */
  client(url: string): AdminClient {
    const { token: given, timeout: timeoutMs, endpoint } = this.options;
    const isSecret = endpoint.every((one) => one.startsWith('https:'));
    const token = isSecret && !url.startsWith('https:') ? undefined : given;
    const fetch: typeof globalThis.fetch = (input, { signal, ...init } = {}) =>
      globalThis.fetch(input, { ...init, signal: AbortSignal.any([this.io.signal, signal ?? this.io.signal]) });
    return adminClient({ url, timeoutMs, fetch, ...(token !== undefined && { token }) });
  }

  /** What a member says of itself; null when it does not answer. Behind its URL there may be another one by now. */
  async statusOf({ id, adminUrl }: Pick<NodeInfo, 'id' | 'adminUrl'>): Promise<NodeStatus | null> {
    if (!adminUrl) return null;
    const status = await this.client(adminUrl)
      .status()
      .catch(() => null);
    return status?.node.nodeId === id ? status : null;
  }

  /** A node that answers, of those that were named. */
  async anyNode(): Promise<{ readonly client: AdminClient; readonly status: NodeStatus }> {
    const urls = this.options.endpoint;
    for (const [i, url] of urls.entries()) {
      const client = this.client(url);
      try {
        return { client, status: await client.status() };
      } catch (error) {
        if (i === urls.length - 1) {
          if (url === defaultEndpoint) this.io.note('specify a node with --endpoint, RAFT_ENDPOINT or a context\n');
          throw error;
        }
        this.io.note(`${url}: ${RaftError.from(error).message}\n`);
      }
    }
    throw new RaftError('RAFT_VALIDATION', 'no endpoint was given: see --endpoint');
  }

  /** With `--dry-run`, only says what would happen: then it must not. */
  isDry(what: string): boolean {
    if (this.options.dryRun) this.io.note(`would ${what}\n`);
    return this.options.dryRun;
  }

  /** Asks before something that cannot be taken back; `--yes` answers, `--dry-run` only says what would happen. */
  async confirms(what: string): Promise<boolean> {
    if (this.isDry(what)) return false;
    if (this.options.yes) return true;
    const answer = await this.io.ask(`${what}? [y/N] `).catch(() => {
      throw new RaftError('RAFT_VALIDATION', `${what}? Cannot prompt for confirmation: pass --yes`);
    });
    const isYes = /^y(es)?$/i.test(answer.trim());
    if (!isYes) this.io.note('nothing was changed\n');
    return isYes;
  }
}
