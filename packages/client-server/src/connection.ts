import { type Codec, heapSizeOf, RaftError, type WatchBatch } from '@raft/core';
import type { ByteAccount, ByteBudget, Pacer } from '@raft/core/internal';
import { type ClientMessage, clientWindows, decodeValue, encodeValue, type NodeStatus } from '@raft/wire/client';
import { apply, type CallContext, type Message, type Result, read, resultDropped, resultText } from './calls.js';
import type { AnyNode, Carrier, Permit } from './contracts.js';
import { malformed, parseFrame } from './frames.js';
import { IncomingFrame } from './incoming-frame.js';
import { Outbox } from './outbox.js';
import { type WatchCount, Watches } from './watches.js';

/** What the connections of a server share. */
export interface Host {
  readonly node: AnyNode;
  readonly codec: Codec<unknown>;
  readonly budget: ByteBudget;
  readonly maxFrameBytes: number;
  readonly watches: WatchCount;
  /** They parse large frames, and hand commands to the node, in the order of their arrival. */
  readonly frames: Pacer;
  readonly commands: Pacer;
  status(): NodeStatus;
  /** The JSON text of an error. */
  describe(error: unknown): string;
}

/** A command or query, from its arrival until its response leaves the outbox. */
interface Call {
  readonly id: number;
  /** What the budget counts for it. */
  bytes: number;
}

interface Command {
  readonly call: Call;
  readonly session: Message<'session'>;
  readonly message: Message<'apply'>;
}

/** More than a client's windows, because it does not count the attempts that it has given up. */
const maxOutstanding = 4 * (clientWindows.applies + clientWindows.reads);
/** A client pings every second. */
const maxSilentChecks = 60;
/** A socket gains nothing from more. */
const maxUnsentBytes = 1024 * 1024;
/** What the node needs for a pending call, besides its message. */
const callOverheadBytes = 1_024;
/** A frame or a result up to this length is never put off or dropped. */
const smallLength = 8 * 1024;
const pingFrame = '[["ping"]]';

/** Serves one remote client. */
export class Connection {
  private readonly account: ByteAccount;
  private readonly outbox: Outbox;
  private readonly watches: Watches;
  /** Ends the calls that are pending when the connection closes. */
  private readonly closed = new AbortController();
  private readonly context: CallContext;
  private outstanding = 0;
  /** Frames that wait to be parsed. */
  private unparsed = 0;
  private readonly incoming: IncomingFrame;
  private silentChecks = 0;
  private isPaused = false;
  private isStatusQueued = false;

  constructor(
    private readonly host: Host,
    private readonly carrier: Carrier,
    private readonly permit: Permit,
    /** Set if results are to be encoded by the node's codec. */
    private readonly resultCodec: Codec<unknown> | undefined,
  ) {
    const { codec, node: unchecked } = host;
    const node = permit.calls ?? unchecked;
    this.account = host.budget.open(() => carrier.terminate(), maxUnsentBytes);
    this.incoming = new IncomingFrame(this.account, host.maxFrameBytes, {
      changed: () => this.regulate(),
      refused: () => this.close(host.budget.refusal()),
    });
    this.context = { node, codec, account: this.account, signal: this.closed.signal };
    this.outbox = new Outbox(carrier, this.account, () => this.regulate());
    this.watches = new Watches(node, host.watches, {
      gate: this.account,
      batch: (id, batch, sent) => this.send(() => this.batchText(id, batch, sent)),
      error: (id, error) => this.fail({ id, bytes: 0 }, error),
    });
    this.sendStatus();
  }

  sendStatus(): void {
    if (this.isStatusQueued) return;
    this.isStatusQueued = true;
    const text = JSON.stringify(['status', this.host.status()]);
    this.send(() => {
      this.isStatusQueued = false;
      return text;
    });
  }

  /** Call every second: ends the connection if the client is gone, does not read, or has lost its access. */
  check(): void {
    // Its pings are not read meanwhile. If it reads the status that it gets instead, it is there.
    if (this.isPaused && this.outbox.length === 0) {
      this.silentChecks = 0;
      this.sendStatus();
    }
    if (++this.silentChecks > maxSilentChecks) this.carrier.terminate();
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
    this.outbox.end(`["closing",${this.host.describe(reason)}]`);
    this.carrier.resume();
    this.carrier.close();
    this.stop();
  }

  ended(): void {
    this.stop();
    this.outbox.clear();
    this.account.close();
  }

  arriving(bytes: number): void {
    if (!this.closed.signal.aborted) this.incoming.grow(bytes);
  }

  receive(text: string): void {
    const { account } = this;
    if (this.closed.signal.aborted) return;
    this.silentChecks = 0;
    const reserved = this.incoming.complete();
    if (text === pingFrame || (text.length <= smallLength && this.unparsed === 0)) {
      account.answered(reserved);
      return this.parse(text);
    }
    // Only what the frame has turned out to need stays counted.
    const kept = Math.min(reserved, text.length);
    const held = text.length - kept;
    account.answered(reserved - kept);
    this.unparsed++;
    account.hold(held);
    this.host.frames.run(() => {
      this.unparsed--;
      account.release(held);
      account.answered(kept);
      this.parse(text);
    });
    this.regulate();
  }

  private stop(): void {
    this.closed.abort(new RaftError('RAFT_CONNECTION_FAILED', 'the connection of the client has closed'));
    this.watches.cancelAll();
    this.incoming.complete();
  }

  /** Reads nothing more while the client's requests have used their share, or it does not read the responses. */
  private regulate(): void {
    const { account, incoming } = this;
    // A frame that has its room is read to its end, since only that gives the room back.
    const isFull =
      !incoming.hasRoom && (incoming.waits || account.isFull || (this.unparsed > 0 && account.isOverdrawn));
    const isPaused = isFull || this.outbox.length > 2 * maxOutstanding;
    if (isPaused === this.isPaused || this.closed.signal.aborted) return;
    this.isPaused = isPaused;
    if (isPaused) this.carrier.pause();
    else this.carrier.resume();
  }

  private send(encode: () => string): void {
    if (!this.closed.signal.aborted) this.outbox.add(encode);
  }

  private parse(text: string): void {
    if (this.closed.signal.aborted) return;
    try {
      this.dispatch(parseFrame(text));
      this.regulate();
    } catch (error) {
      this.close(error);
    }
  }

  private dispatch(messages: readonly ClientMessage[]): void {
    if (messages.some(needsRead)) this.permit.checkRead();
    const sizes = messages.map(sizeOf);
    // The calls of a frame are taken or refused together, so that the one which crosses the limit does not cut the rest off.
    const hasRoom = this.account.receive(sizes.reduce((sum, size) => sum + size, 0));
    const commands: Command[] = [];
    let session: Message<'session'> | undefined;
    for (const [i, message] of messages.entries()) {
      if (message[0] === 'session') session = message;
      else if (!isCall(message)) this.handle(message);
      else if (message[0] === 'apply' && session === undefined) throw malformed('a command without a session');
      else {
        const call = this.admit(message[1], hasRoom ? sizes[i]! : null);
        if (call === null) continue;
        if (message[0] === 'read') void this.start(call, () => read(this.context, message));
        else commands.push({ call, session: session!, message });
      }
    }
    if (commands.length > 0) this.applyInTurn(commands);
  }

  private applyInTurn(commands: readonly Command[]): void {
    const isUrgent = ({ message }: Command): boolean => message[5]?.urgent === true;
    const others = commands.some(isUrgent) ? commands.filter((command) => !isUrgent(command)) : commands;
    if (others !== commands) this.applyAll(commands.filter(isUrgent));
    if (others.length > 0) this.host.commands.run(() => this.applyAll(others));
  }

  /** Null if the call is refused. `bytes` is null if the budget had no room for it. */
  private admit(id: number, bytes: number | null): Call | null {
    const call = { id, bytes: bytes ?? 0 };
    if (bytes !== null) this.outstanding++;
    if (bytes !== null && this.outstanding <= maxOutstanding) return call;
    this.fail(call, bytes === null ? this.host.budget.refusal() : tooManyCalls());
    return null;
  }

  private handle(message: Exclude<ClientMessage, Message<'session' | 'apply' | 'read'>>): void {
    switch (message[0]) {
      case 'watch':
        return this.watch(message);
      case 'credit':
        return this.watches.credit(message[1], message[2]);
      case 'cancel':
        return this.watches.cancel(message[1]);
      case 'index': {
        // A restored cluster that has not jumped yet has no events below that index.
        const { lastApplied, restoredIndex = 0 } = this.host.node.clusterInfo();
        const text = `["index",${message[1]},${Math.max(lastApplied, restoredIndex)}]`;
        return this.send(() => text);
      }
      case 'ping':
        return this.sendStatus();
    }
  }

  private applyAll(commands: readonly Command[]): void {
    if (this.closed.signal.aborted) return;
    try {
      this.permit.write(
        commands.length,
        () =>
          commands.map(({ call, session, message }) => this.start(call, () => apply(this.context, session, message))),
        (error) => {
          if (RaftError.from(error).code !== 'RAFT_FORBIDDEN') this.close(error);
          else for (const { call } of commands) this.fail(call, error);
        },
      );
    } catch (error) {
      this.close(error);
    }
  }

  private watch([, id, query, fields]: Message<'watch'>): void {
    try {
      this.watches.open(id, decodeValue(query, this.host.codec), fields);
    } catch (error) {
      this.fail({ id, bytes: 0 }, error);
    }
  }

  /** The promise has no result, so that whoever waits for the other calls of the frame does not keep this one's in memory. */
  private start(call: Call, begin: () => Promise<Result>): Promise<void> {
    let outcome: Promise<Result>;
    try {
      outcome = begin();
    } catch (error) {
      outcome = Promise.reject(error);
    }
    const ended = outcome.then((result) => this.succeed(call, result));
    ended.catch((error: unknown) => this.fail(call, error));
    return ended;
  }

  private succeed(call: Call, result: Result): void {
    if (!('term' in result)) return this.respond(call, () => this.resultOrError(call.id, result));
    // A command cannot wait until there is room for its result, so that is counted as soon as it is there.
    const text = this.resultOrError(call.id, result);
    const { length } = text;
    if (length > smallLength && this.account.isOverdrawn) return this.fail(call, resultDropped(result));
    this.account.hold(length);
    // One that has to wait does so outside the heap.
    const kept = length > smallLength && this.outbox.length > 0 ? Buffer.from(text) : text;
    this.respond(call, () => {
      this.account.release(length);
      return kept.toString();
    });
  }

  private fail(call: Call, error: unknown): void {
    if (this.host.node.state !== 'running') this.close(notRunning(this.host.node));
    else this.respond(call, () => this.errorText(call.id, error));
  }

  private respond({ bytes }: Call, encode: () => string): void {
    this.send(() => {
      if (bytes > 0) this.outstanding--;
      this.account.answered(bytes);
      return encode();
    });
  }

  private errorText(id: number, error: unknown): string {
    return `["error",${id},${this.host.describe(error)}]`;
  }

  private resultOrError(id: number, result: Result): string {
    try {
      return resultText(id, result, this.resultCodec);
    } catch (error) {
      return this.errorText(id, error);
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

const needsRead = ([type]: ClientMessage): boolean => type === 'read' || type === 'watch';
const sizeOf = (message: ClientMessage): number => (isCall(message) ? callOverheadBytes + heapSizeOf(message) : 0);

function isCall(message: ClientMessage): message is Message<'apply' | 'read'> {
  return message[0] === 'apply' || message[0] === 'read';
}

function tooManyCalls(): RaftError {
  const message = `${maxOutstanding} calls of this connection are pending; nothing happened, try again later`;
  return new RaftError('RAFT_OVERLOADED', message, { details: { retryAfterMs: 100 } });
}

export function notRunning({ nodeId, state }: AnyNode): RaftError {
  const code = state === 'created' || state === 'starting' ? 'RAFT_NOT_STARTED' : 'RAFT_STOPPED';
  return new RaftError(code, `node ${nodeId} is not running (${state}); use another node`);
}
