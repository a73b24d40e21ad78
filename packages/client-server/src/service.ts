import { RaftError, type RaftEvent, type RaftEventType } from '@raft/base';
import { adminOperations, callMethod, knownOptions, type OperationName } from '@raft/base/client-protocol';
import type { Message } from './calls.js';
import type { Permit } from './contracts.js';
import { malformed } from './frames.js';
import type { Host } from './host.js';

interface Output {
  send(encode: () => string): void;
  sendStatus(): void;
  failed(id: number, error: unknown): void;
  /** The number of messages that wait for the client to read. */
  unsent(): number;
}

interface OpenCall {
  readonly abort: AbortController;
  chunks?: AsyncGenerator<Uint8Array>;
  /** A response is being prepared, or is in the outbox. */
  isBusy: boolean;
}

/** Beyond this many open calls, further ones are rejected. Beyond this many unsent messages, events are dropped. */
const maxBacklog = 4_096;
const maxCallLength = 16 * 1024;

const isOperation = (name: string): name is OperationName => Object.hasOwn(adminOperations, name);

/** Passes one connection's `call` messages to the node's methods, and sends it the node's events. */
export class Service {
  readonly #open = new Map<number, OpenCall>();
  #stopEvents = (): void => {};
  readonly #host: Host;
  readonly #permit: Permit;
  readonly #output: Output;

  constructor(host: Host, permit: Permit, output: Output) {
    this.#host = host;
    this.#permit = permit;
    this.#output = output;
  }

  call(message: Message<'call'>): void {
    const [, id] = message;
    if (this.#open.has(id)) throw malformed(`the id ${id} of an open call`);
    const call = { abort: new AbortController(), isBusy: true };
    this.#open.set(id, call);
    void this.#respond(id, call, this.#perform(message, call));
  }

  next(id: number): void {
    const call = this.#open.get(id);
    if (call?.chunks === undefined || call.isBusy) return;
    call.isBusy = true;
    void this.#respond(id, call, nextChunk(call.chunks));
  }

  cancel(id: number): void {
    const call = this.#open.get(id);
    this.#open.delete(id);
    call?.abort.abort(new RaftError('RAFT_TIMEOUT', 'the client has stopped waiting for the call'));
    call?.chunks?.return(undefined).catch(() => {});
  }

  close(): void {
    this.#stopEvents();
    for (const id of this.#open.keys()) this.cancel(id);
  }

  async #respond(id: number, call: OpenCall, result: Promise<unknown>): Promise<void> {
    try {
      const value = await result;
      const text = JSON.stringify(['return', id, value]);
      this.#output.send(() => {
        call.isBusy = false;
        if (call.chunks === undefined || value === null) this.#open.delete(id);
        return text;
      });
    } catch (error) {
      if (this.#open.delete(id)) this.#output.failed(id, error);
    }
  }

  async #perform([, , name, given, fields]: Message<'call'>, call: OpenCall): Promise<unknown> {
    if (!isOperation(name)) {
      throw new RaftError('RAFT_UNSUPPORTED_VERSION', "this member's release does not have that call: upgrade it");
    }
    if (this.#open.size > maxBacklog) {
      throw new RaftError('RAFT_OVERLOADED', `${maxBacklog} calls are pending; nothing happened, try again later`);
    }
    if (lengthOf([given, fields]) > maxCallLength) {
      throw new RaftError('RAFT_VALIDATION', `the arguments of ${name} exceed ${maxCallLength} characters`, {
        fatal: false,
      });
    }
    if (this.#permit.perform === undefined) throw new RaftError('RAFT_FORBIDDEN', `this server does not allow ${name}`);
    const { route, args: names = [] } = adminOperations[name];
    const args = names.map((_, i) => given[i] ?? undefined);
    const options = { ...knownOptions(name, fields), signal: call.abort.signal };
    const [first = ''] = args;
    const subject = `${typeof first === 'string' ? first : JSON.stringify(first)}${fields.dryRun === true ? ' (dry run)' : ''}`;
    const value = await this.#permit.perform(route, subject, () => this.#run(name, args, options, call));
    if (route.startsWith('POST')) this.#sendStatus();
    return value;
  }

  async #run(name: OperationName, args: readonly unknown[], options: object, call: OpenCall): Promise<unknown> {
    const { node, metrics } = this.#host;
    call.abort.signal.throwIfAborted();
    if (name === 'events') return this.#listen(args[0]);
    if (name === 'backup') {
      call.chunks = node.backup(options);
      return nextChunk(call.chunks);
    }
    if (name !== 'metrics') return callMethod(node, name, args, options);
    const page = typeof metrics === 'function' ? await metrics() : undefined;
    if (page !== undefined) return page.body;
    const message = `member ${node.nodeId} has no metrics: set observability.metrics.enabled`;
    throw new RaftError('RAFT_INVALID_CONFIG', message, { fatal: false });
  }

  /** Listens only for the wanted types, because the node creates no event that nobody listens for. */
  #listen(wanted: unknown): void {
    const { node } = this.#host;
    this.#stopEvents();
    if (Array.isArray(wanted)) {
      const types: readonly RaftEventType[] = wanted;
      this.#stopEvents = () => {
        for (const type of types) node.off(type, this.#sendEvent);
      };
      for (const type of types) node.on(type, this.#sendEvent);
      return;
    }
    const events = node.events();
    this.#stopEvents = () => void events.return?.();
    void (async () => {
      for await (const event of events) this.#sendEvent(event);
    })();
  }

  readonly #sendEvent = (event: RaftEvent): void => {
    if (this.#output.unsent() >= maxBacklog) return;
    if (!event.type.startsWith('log.')) this.#sendStatus();
    this.#output.send(() => JSON.stringify(['event', event]));
  };

  /** The status goes ahead of a result or event, so that the client's getters agree with it. */
  #sendStatus(): void {
    if (this.#host.node.state === 'running') this.#output.sendStatus();
  }
}

function lengthOf(json: unknown): number {
  try {
    return JSON.stringify(json).length;
  } catch {
    // It is nested so deeply that the stack overflows.
    return Number.POSITIVE_INFINITY;
  }
}

async function nextChunk(chunks: AsyncGenerator<Uint8Array>): Promise<string | null> {
  const { done, value } = await chunks.next();
  return done ? null : Buffer.from(value).toString('base64');
}
