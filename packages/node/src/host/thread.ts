import { EventEmitter } from 'node:events';
import { clearInterval, setInterval, setTimeout } from 'node:timers';
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { type Logger, RaftError, type StopOptions, TimeoutError } from '@raft/base';
import type { MachineCode } from '@raft/base/internal';
import type { Profile } from '../directory/profile.js';
import type { MemberParts } from '../member/start.js';
import { deliver } from '../service/telemetry.js';
import { newLeaseSlots } from '../thread/lease-slots.js';
import {
  maxStalledSeconds,
  received,
  type Stamped,
  sharedNow,
  sharedTime,
  type ThreadData,
  type ToHost,
  type ToThread,
} from '../thread/protocol.js';
import { startHeartbeat } from './heartbeat.js';
import { startWorker } from './worker.js';

/** A thread cannot exit during a DNS look-up, which may take minutes. Its store is closed by then, so a stop need not wait. */
const exitWithinMs = 1_000;

interface Events {
  stopping: [];
  abandoned: [];
  exiting: [];
  online: [];
  prepared: [];
  serving: [];
  servedElsewhere: [];
  yielded: [];
  needsRoute: [];
  described: [Profile];
  lost: [Extract<ToHost, { type: 'lost' }>];
}

export interface ThreadOptions extends Pick<ThreadData, 'plan' | 'maxStallMs' | 'locations'> {
  /** The thread's entry file, or the parts of a member that runs in this event loop instead. */
  readonly runs: string | MemberParts;
  /** Whether the thread runs all of the process's preloads. If so, an exit before it is online counts as a `loadError`. */
  readonly runsPreloads?: boolean;
  readonly logger: Logger | undefined;
  /** The thread or its member has ended by itself, with this error if it has failed. */
  ended(error: RaftError | null): void;
}

/** The application's handle to the member's thread. The thread starts lazily, with the first message. */
export class Thread extends EventEmitter<Events> {
  readonly leaseSlots: BigInt64Array = newLeaseSlots();
  readonly #data: ThreadData;
  readonly #heartbeat: NodeJS.Timeout;
  /** Why the thread cannot load a state machine, once it is `online`. */
  loadError: RaftError | undefined;
  /** The versions and command types that the thread's state machines support. Set once the thread is `online`. */
  code: MachineCode | undefined;
  #worker: Worker | MessagePort | undefined;
  #online: Promise<void> | undefined;
  #exited: Promise<void> = Promise.resolve();
  #isOnline = false;
  #isStopping = false;
  readonly #options: ThreadOptions;

  constructor(options: ThreadOptions) {
    super();
    this.#options = options;
    const { plan, maxStallMs, locations } = options;
    const times = { hostAliveAt: sharedTime(sharedNow()), hostBlockedMs: sharedTime(0) };
    const unreadLines = new Int32Array(new SharedArrayBuffer(4));
    this.#data = { plan, locations, maxStallMs, ...times, unreadLines, leaseSlots: this.leaseSlots };
    this.#heartbeat = startHeartbeat(this.#data, typeof options.runs === 'string');
    // With a directory, the timer keeps the process alive until `stop`, since it may have to take over the member.
    if (!('dir' in plan)) this.#heartbeat.unref();
  }

  /** What a message calls it. */
  get name(): string {
    return typeof this.#options.runs === 'string' ? 'its thread' : 'its member';
  }

  send(message: ToThread, port?: MessagePort): void {
    if (this.#isStopping) return port?.close();
    const worker = this.#worker ?? this.#start();
    worker.postMessage({ hostTime: sharedNow(), ...message } satisfies Stamped, port ? [port] : []);
  }

  /** Resolves when the thread has loaded its modules, or has ended. */
  online(): Promise<void> {
    if (this.#worker === undefined && !this.#isStopping) this.#start();
    this.#worker?.ref();
    return (this.#online ?? Promise.resolve()).then(() => void (this.#isStopping || this.#worker?.unref()));
  }

  /** Resolves when the thread has loaded all modules that a takeover needs. */
  prepare(): Promise<void> {
    this.send({ type: 'prepare' });
    return new Promise((resolve) => this.once('prepared', resolve));
  }

  /** Resolves when the thread has exited, has closed everything, or is found to hang. Terminating it during a native call could abort the process. */
  stop(options: StopOptions): Promise<void> {
    if (!this.#isStopping) {
      this.#isStopping = true;
      // A thread that is still loading reads no messages, and has not opened the store.
      if (!this.#isOnline && this.#worker instanceof Worker) void this.#worker.terminate();
      else this.#worker?.postMessage({ type: 'stop', options } satisfies ToThread, []);
      this.#worker?.ref();
      this.#abandonIfSilent();
    }
    return this.#exited.finally(() => clearInterval(this.#heartbeat));
  }

  /**
   * Gives up on a stopping thread that has sent no heartbeat for `maxStalledSeconds`. A thread that is blocked on the
   * disk cannot report that itself.
   */
  #abandonIfSilent(): void {
    // Count timer ticks instead of reading a clock, so that a stall of this event loop is not blamed on the thread.
    let seconds = 0;
    this.on('stopping', () => {
      seconds = 0;
    });
    const timer = setInterval(() => {
      if (++seconds < maxStalledSeconds) return;
      const what = `the thread of joinCluster was asked to stop, and has not responded for ${seconds} s`;
      this.#abandon(new TimeoutError(`${what}. Check for a stalled disk, and terminate the process`));
    }, 1_000);
    void this.#exited.then(() => clearInterval(timer));
  }

  #abandon(error: RaftError): void {
    this.#options.ended(error);
    this.emit('abandoned');
  }

  #start(): Worker | MessagePort {
    const { runs, runsPreloads } = this.#options;
    const worker = typeof runs === 'string' ? this.#startThread(runs) : this.#startHere(runs);
    this.#worker = worker;
    this.#exited = new Promise((resolve) => {
      worker.once(typeof runs === 'string' ? 'exit' : 'close', () => resolve());
      this.once('abandoned', resolve);
      this.once('exiting', () => setTimeout(resolve, exitWithinMs).unref());
    });
    this.#online = Promise.race([this.#exited, new Promise<void>((resolve) => this.once('online', () => resolve()))]);
    worker.on('message', (message: ToHost) => this.#receive(message));
    this.once('online', () => {
      this.#isOnline = true;
    });
    const ended = (cause: unknown): void => {
      if (runsPreloads === true && !this.#isOnline) this.loadError ??= RaftError.from(cause);
      else this.#options.ended(crashed(cause));
    };
    worker.on('error', ended);
    worker.on('exit', (code) => {
      if (!this.#isStopping) ended(new Error(`it exited with code ${code}`));
    });
    worker.unref();
    return worker;
  }

  #startThread(file: string): Worker {
    try {
      return startWorker(file, this.#data, this.#options.runsPreloads);
    } catch (error) {
      // As without `--allow-worker`. The caller gets no handle, and the timer would keep the process alive.
      clearInterval(this.#heartbeat);
      throw error;
    }
  }

  #startHere(parts: MemberParts): MessagePort {
    const { port1, port2 } = new MessageChannel();
    import('../thread/serve.js')
      .then(({ serveHost }) => serveHost(port1, this.#data, parts, () => port1.close()))
      .catch((cause: unknown) => {
        this.#options.ended(crashed(cause));
        port1.close();
      });
    return port2;
  }

  #receive(message: ToHost): void {
    if (message.type === 'unloadable') {
      this.loadError = received(message.error);
      this.emit('online');
    } else if (message.type === 'online') {
      this.code = message.code;
      this.emit('online');
    } else if (message.type === 'failed') this.#options.ended(received(message.error));
    else if (message.type === 'hung') this.#abandon(received(message.error));
    else if (message.type === 'stopped') this.#options.ended(null);
    else if (message.type === 'lost') this.emit('lost', message);
    else if (message.type === 'described') this.emit('described', message.profile);
    else if (message.type !== 'log' && message.type !== 'stderr' && message.type !== 'spans') this.emit(message.type);
    else {
      Atomics.sub(this.#data.unreadLines, 0, 1);
      void deliver(message, this.#options.logger);
    }
  }
}

function crashed(cause: unknown): RaftError {
  const isOutOfMemory = (cause as NodeJS.ErrnoException | null)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
  const next = isOutOfMemory ? 'Raise --max-old-space-size' : 'Start the process again';
  const message = `the thread of joinCluster has ended: ${RaftError.from(cause).message}. ${next}`;
  return new RaftError('RAFT_INTERNAL', message, { cause });
}
