import type { Duplex } from 'node:stream';
import { type ApplyResult, type Codec, type Pacer, RaftError, type ReadResult, type WatchBatch } from '@raft/core';
import { type ClientMessage, clientWindows, decodeValue, encodeValue, type NodeStatus } from '@raft/wire/client';
import type { WebSocket } from 'ws';
import type { AnyNode } from '../node.js';
import { malformed, parseFrame } from './frames.js';
import { Outbox } from './outbox.js';
import type { Permit } from './permit.js';
import { type WatchBudget, Watches } from './watches.js';

type Message<T> = Extract<ClientMessage, { readonly 0: T }>;
type Numbered = readonly [session: Message<'session'>, apply: Message<'apply'>];

/** What the connections of a server share. */
export interface Host {
  readonly node: AnyNode;
  readonly codec: Codec<unknown>;
  readonly watches: WatchBudget;
  /** Hands commands to the node in the order of their arrival. */
  readonly commands: Pacer;
  status(): NodeStatus;
  /** The JSON text of an error. */
  describe(error: unknown): string;
}

/** More than a client's windows, because it does not count the attempts that it has given up. */
const maxOutstanding = 4 * (clientWindows.applies + clientWindows.reads);
/** A client pings every second. */
const maxSilentChecks = 60;

/** Serves one remote client. */
export class ClientConnection {
  private readonly outbox: Outbox;
  private readonly watches: Watches;
  /** Ends the calls that are pending when the connection closes. */
  private readonly closed = new AbortController();
  /** Commands and queries whose response has not left the outbox. */
  private outstanding = 0;
  /** Commands that wait to be handed to the node. */
  private waiting = 0;
  private silentChecks = 0;
  private isStatusQueued = false;

  constructor(
    private readonly host: Host,
    private readonly ws: WebSocket,
    socket: Duplex,
    private readonly permit: Permit,
    /** Set if results are to be encoded by the node's codec. */
    private readonly resultCodec: Codec<unknown> | undefined,
  ) {
    this.outbox = new Outbox(ws, socket);
    this.watches = new Watches(host.node, host.watches, {
      batch: (id, batch, sent) => this.outbox.add(() => this.batchText(id, batch, sent)),
      error: (id, error) => this.fail(id, error, 0),
    });
    ws.on('message', (data) => this.receive(data.toString()));
    // `ws` closes the connection itself after an invalid or oversized frame.
    ws.on('error', () => this.release());
    ws.on('close', () => this.release());
    this.sendStatus();
  }

  sendStatus(): void {
    if (this.isStatusQueued) return;
    this.isStatusQueued = true;
    const text = JSON.stringify(['status', this.host.status()]);
    this.outbox.add(() => {
      this.isStatusQueued = false;
      return text;
    });
  }

  /** Call every second: ends the connection if the client is gone, does not read, or has lost its access. */
  check(): void {
    if (++this.silentChecks > maxSilentChecks) this.ws.terminate();
    if (this.closed.signal.aborted) return;
    try {
      this.permit.checkRead();
    } catch (error) {
      this.close(error);
    }
  }

  /** Sends the responses that are ready, and the reason. The client retries its other calls elsewhere. */
  close(reason: unknown): void {
    if (this.closed.signal.aborted) return;
    this.outbox.add(() => `["closing",${this.host.describe(reason)}]`);
    this.outbox.flush();
    this.ws.close(1_001);
    this.release();
  }

  private release(): void {
    this.closed.abort(new RaftError('RAFT_CONNECTION_FAILED', 'the connection of the client has closed'));
    this.watches.cancelAll();
  }

  private receive(text: string): void {
    if (this.closed.signal.aborted) return;
    this.silentChecks = 0;
    try {
      const messages = parseFrame(text);
      if (messages.some(([type]) => type === 'read' || type === 'watch')) this.permit.checkRead();
      const commands: Numbered[] = [];
      const urgent: Numbered[] = [];
      let session: Message<'session'> | undefined;
      for (const message of messages) {
        if (message[0] === 'session') session = message;
        else if (message[0] !== 'apply') this.handle(message);
        else if (session !== undefined) (message[5]?.urgent === true ? urgent : commands).push([session, message]);
        else throw malformed('a command without a session');
      }
      if (urgent.length > 0) this.applyAll(urgent);
      if (commands.length > 0) this.applyInTurn(commands);
    } catch (error) {
      this.close(error);
    }
  }

  private handle(message: Exclude<ClientMessage, Message<'session' | 'apply'>>): void {
    switch (message[0]) {
      case 'read':
        return void this.call(message[1], () => this.read(message));
      case 'watch':
        return this.watch(message);
      case 'credit':
        return this.watches.credit(message[1], message[2]);
      case 'cancel':
        return this.watches.cancel(message[1]);
      case 'index': {
        // A restored cluster that has not jumped yet has no events below that index.
        const { lastApplied, restoredIndex = 0 } = this.host.node.clusterInfo();
        const index = Math.max(lastApplied, restoredIndex);
        return this.outbox.add(() => `["index",${message[1]},${index}]`);
      }
      case 'ping':
        return this.sendStatus();
    }
  }

  private applyInTurn(commands: readonly Numbered[]): void {
    if (this.waiting > maxOutstanding) throw tooManyCalls();
    this.waiting += commands.length;
    this.host.commands.run(() => {
      this.waiting -= commands.length;
      try {
        if (!this.closed.signal.aborted) this.applyAll(commands);
      } catch (error) {
        this.close(error);
      }
    });
  }

  private applyAll(commands: readonly Numbered[]): void {
    this.permit.write(
      commands.length,
      () => commands.map(([session, apply]) => this.call(apply[1], () => this.apply(session, apply))),
      (error) => {
        if (RaftError.from(error).code !== 'RAFT_FORBIDDEN') this.close(error);
        else for (const [, [, id]] of commands) this.fail(id, error, 0);
      },
    );
  }

  private apply(
    [, id, acknowledged, term, inOrder = false]: Message<'session'>,
    [, , sequence, timeoutMs, command, fields]: Message<'apply'>,
  ): Promise<ApplyResult<unknown>> {
    const own = { session: { id, sequence, acknowledged, inOrder }, timeoutMs, signal: this.closed.signal };
    // Most commands have no fields, and a spread is slow.
    const options = fields === undefined ? Object.assign(own, { term }) : { term, ...fields, ...own };
    return this.host.node.apply(decodeValue(command, this.host.codec) as never, options);
  }

  private read([, , timeoutMs, query, fields]: Message<'read'>): Promise<ReadResult<unknown>> {
    const { node, codec } = this.host;
    // Only the leader has a lease, and the client may be unable to reach it.
    const fallback = fields.consistency === 'lease' && !node.isLeader ? { consistency: 'linearizable' as const } : null;
    const options = { ...fields, ...fallback, timeoutMs, signal: this.closed.signal };
    return node.read(decodeValue(query, codec) as never, options);
  }

  private watch([, id, query, fields]: Message<'watch'>): void {
    try {
      this.watches.open(id, decodeValue(query, this.host.codec), fields);
    } catch (error) {
      this.fail(id, error, 0);
    }
  }

  private call(id: number, start: () => Promise<ApplyResult<unknown> | ReadResult<unknown>>): Promise<unknown> {
    let outcome: ReturnType<typeof start>;
    try {
      if (++this.outstanding > maxOutstanding) throw tooManyCalls();
      outcome = start();
    } catch (error) {
      outcome = Promise.reject(error);
    }
    outcome.then(
      (result) => this.outbox.add(() => this.resultText(id, result)),
      (error: unknown) => this.fail(id, error, 1),
    );
    return outcome;
  }

  /** `calls` is 1 if `id` counts as outstanding. */
  private fail(id: number, error: unknown, calls: 0 | 1): void {
    if (this.host.node.state !== 'running') return this.close(notRunning(this.host.node));
    this.outbox.add(() => {
      this.outstanding -= calls;
      return this.errorText(id, error);
    });
  }

  private errorText(id: number, error: unknown): string {
    return `["error",${id},${this.host.describe(error)}]`;
  }

  private resultText(id: number, result: ApplyResult<unknown> | ReadResult<unknown>): string {
    this.outstanding--;
    const term = 'term' in result ? result.term : 0;
    try {
      return `["result",${id},${result.index},${term},${encodeValue('result', result.value, this.resultCodec)}]`;
    } catch (cause) {
      const { message, details } = RaftError.from(cause);
      const what = term === 0 ? message : `the command was applied as entry ${result.index}, but ${message}`;
      return this.errorText(id, new RaftError('RAFT_INVALID_COMMAND', what, { details, indeterminate: term !== 0 }));
    }
  }

  private batchText(id: number, { index, events }: WatchBatch<unknown>, sent: () => void): string {
    try {
      const text = `["batch",${id},${index},${encodeValue('events', events, this.resultCodec)}]`;
      sent();
      return text;
    } catch (error) {
      this.watches.cancel(id);
      return this.errorText(id, RaftError.from(error, 'RAFT_INVALID_COMMAND'));
    }
  }
}

function tooManyCalls(): RaftError {
  const message = `${maxOutstanding} calls of this connection are pending; nothing happened, try again later`;
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs: 100 } });
}

export function notRunning({ nodeId, state }: AnyNode): RaftError {
  const code = state === 'created' || state === 'starting' ? 'RAFT_NOT_STARTED' : 'RAFT_STOPPED';
  return new RaftError(code, `node ${nodeId} is not running (${state}); use another node`);
}
