import { createHash } from 'node:crypto';
import {
  type ApplyOptions,
  type ApplyResult,
  RaftError,
  type ReadOptions,
  type ReadResult,
  type WatchBatch,
  type WatchOptions,
} from '@raft/base';
import type { CallName, CommandBatch } from '@raft/base/internal';
import type { Identities, Identity } from './identify.js';

/** Notes the changes of one command. `failed` returns the error for the caller. */
interface Audit {
  succeeded(result: ApplyResult<unknown>): void;
  failed(error: unknown): unknown;
}

/** The way of one caller to the state machine. It names the caller in each request of a user, and notes changes for the audit log. */
export class StateCalls {
  /** The changes of each command, once it has ended. */
  #changes: (() => readonly string[])[] = [];
  readonly #identities: Identities;
  readonly #identity: Identity;

  constructor(identities: Identities, identity: Identity) {
    this.#identities = identities;
    this.#identity = identity;
  }

  get isLeader(): boolean {
    return this.#identities.node.isLeader;
  }

  /** Starts a new list. The function gives the changes of the commands that are applied from now on, until the next call. */
  collectChanges(): () => string[] {
    const changes: (() => readonly string[])[] = [];
    this.#changes = changes;
    return () => changes.flatMap((describe) => describe());
  }

  async apply(command: unknown, options: ApplyOptions = {}): Promise<ApplyResult<unknown>> {
    const audit = this.#audit(command);
    try {
      const result = await this.#identities.node.apply(this.#named(command), this.#inOwnSession(options));
      audit.succeeded(result);
      return result;
    } catch (error) {
      throw audit.failed(error);
    }
  }

  /** Checks, names and audits each command as `apply` does. */
  applyFrame(batch: CommandBatch): void {
    const audits: (Audit | undefined)[] = [];
    this.#identities.node.applyFrame({
      count: batch.count,
      options: this.#inOwnSession(batch.options),
      commandAt: (i) => {
        const received = batch.commandAt(i);
        audits[i] = this.#audit(received.command);
        const command: unknown = this.#named(received.command);
        return command === received.command ? received : { command };
      },
      resolve(i, result) {
        audits[i]?.succeeded(result);
        batch.resolve(i, result);
      },
      reject: (i, error) => batch.reject(i, audits[i]?.failed(error) ?? error),
    });
  }

  #audit(command: unknown): Audit {
    const changes = this.#changes;
    const { access, machineInsight } = this.#identities.node;
    const ofMap = access?.describe(command);
    // Only on demand, because naming a state machine's command decodes it.
    const changesOf = (result?: unknown): readonly string[] => {
      const name = machineInsight?.nameOfCommand(command);
      return name === undefined ? (ofMap?.(result) ?? []) : [changeOf(name)];
    };
    const place = changes.push(() => []) - 1;
    return {
      succeeded({ value }) {
        changes[place] = () => changesOf(value);
      },
      failed(thrown) {
        const error = asForbidden(thrown);
        const { code, indeterminate } = RaftError.from(error);
        changes[place] = () => changesOf().map((change) => `${change} (${indeterminate ? 'outcome unknown' : code})`);
        return error;
      },
    };
  }

  read(query: unknown, options?: ReadOptions): Promise<ReadResult<unknown>> {
    const result = this.#identities.node.read(this.#named(query), options);
    return this.#identity.isUser ? result.catch(this.#auditDenial) : result;
  }

  watch(query: unknown, options?: WatchOptions): AsyncGenerator<WatchBatch<unknown>> {
    const batches = this.#identities.node.watch(this.#named(query), options);
    const next = batches.next.bind(batches);
    if (this.#identity.isUser) batches.next = () => next().catch(this.#auditDenial);
    return batches;
  }

  /** The request as the state machine is to get it. Only the state machine knows its type. */
  #named(request: unknown): never {
    const identities = this.#identities;
    const identity = this.#identity;
    const map = identities.node.access;
    const { token } = identity.credentials;
    if (identity.isUser) {
      const replicated = token === undefined ? undefined : map!.principalOf(token);
      if (replicated === null) throw new RaftError('RAFT_FORBIDDEN', 'the token was revoked');
      return map!.as(replicated ?? { user: identity.name }, request) as never;
    }
    if (map?.needsAdmin(request) === true) {
      identities.authorize(identity.credentials, 'users and roles', 'admin', false);
    }
    return request as never;
  }

  /**
   * A session keeps the results of its commands, and its id is the client's choice. So each user has its own ids, and can neither get
   * the results of another's session nor disturb it.
   */
  #inOwnSession<Options extends ApplyOptions>(options: Options): Options {
    const { session } = options;
    if (!this.#identity.isUser || session === undefined || !('sequence' in session)) return options;
    const hash = createHash('sha256').update(`${this.#identity.name}\0${session.id}`).digest('base64url');
    // A node tells the ids that clients generate by their shape, which must stay.
    const mark = /^~[\w-]{16,22}$/.test(session.id) ? '~' : '@';
    return { ...options, session: { ...session, id: mark + hash.slice(0, 22) } };
  }

  readonly #auditDenial = (error: unknown): never => {
    const { name: who, request } = this.#identity;
    const { code, message } = RaftError.from(error);
    if (code === 'RAFT_FORBIDDEN') {
      this.#identities.access.audit?.({ who, what: `${request.action}: ${message}`, from: request.address }, error);
    }
    throw error;
  };
}

/** The type is quoted, because a client can choose any text. */
function changeOf({ machine, type }: CallName): string {
  return `change the state machine "${machine}"${type === undefined ? '' : ` by ${JSON.stringify(type)}`}`;
}

/** The state machine can only reject a command. Callers expect the code and the status of any other denial. */
function asForbidden(error: unknown): unknown {
  if (!(error instanceof RaftError) || error.code !== 'RAFT_COMMAND_REJECTED') return error;
  if (Object(error.details.reason).code !== 'FORBIDDEN') return error;
  // The text of the map's rejection is stored, so it keeps the path that the page once had.
  const message = error.message.replace(/docs\/permissions\.md$/, 'docs/guides/permissions.md');
  return new RaftError('RAFT_FORBIDDEN', message, { details: { index: error.details.index } });
}
