import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import type { MessagePort } from 'node:worker_threads';
import { RaftError } from '@raft/base';
import { release15 } from '@raft/base/helpers';
import { ClientServer } from '@raft/client-server';
import type { ConfiguredNode } from '@raft/config';
import { conflictWithRunning, servesMore } from '../directory/conflicts.js';
import type { Profile } from '../directory/profile.js';
import { listenIn } from '../local/address.js';
import { servePort } from '../local/port.js';
import { FramedSocket, type Hello, serveSocket } from '../local/socket.js';
import { withCommands } from '../member/advice.js';
import { LocalAdmin } from './local-admin.js';
import type { MemberPlan } from './protocol.js';
import type { SharedCode } from './shared-code.js';

/** How long a stopping member keeps serving while its successor prepares. */
const prepareWithinMs = 3_000;

/** Serves a member to its own process and to the others that share its directory. */
export class LocalServer {
  readonly #clients: ClientServer;
  readonly #admin: LocalAdmin;
  readonly #listener = createServer();
  /** The other processes that share this member, in order of arrival. */
  readonly #sharers = new Map<FramedSocket, Hello>();
  /** The connections that wait until the member has caught up with its cluster; null afterwards. */
  #waiting: Set<() => void> | null = new Set();
  #removeFile = (): void => {};
  /**
   * Set when the server closes. That ends the connections of processes that are still running, so they must stay in
   * `SharedCode`. Otherwise the stopping member could accept commands that its successor cannot apply.
   */
  #isClosed = false;
  readonly #node: ConfiguredNode;
  readonly #plan: MemberPlan;
  readonly #maxFrameBytes: number;
  readonly #profile: Profile;
  readonly #sharedCode: SharedCode;
  /** Called for a process that would serve more ports. `prepare` says whether that process is ready to take over. */
  readonly #offer: (hello: Hello, prepare: (signal: AbortSignal) => Promise<boolean>) => Promise<void>;

  constructor(
    node: ConfiguredNode,
    plan: MemberPlan,
    maxFrameBytes: number,
    profile: Profile,
    sharedCode: SharedCode,
    offer: (hello: Hello, prepare: (signal: AbortSignal) => Promise<boolean>) => Promise<void>,
  ) {
    this.#node = node;
    this.#plan = plan;
    this.#maxFrameBytes = maxFrameBytes;
    this.#profile = profile;
    this.#sharedCode = sharedCode;
    this.#offer = offer;
    this.#admin = new LocalAdmin(node);
    this.#clients = new ClientServer(node, {
      maxFrameBytes,
      frameSetting: 'raft.max_command_bytes',
      metrics: () => node.metricsOnDemand(),
    });
  }

  /** The node must be running. */
  async listen(): Promise<void> {
    this.#removeFile = await listenIn(this.#plan.dir, this.#listener, (socket) => this.#greet(socket));
    // A failed `accept`, as when descriptors run out, only makes that client dial again.
    this.#listener.on('error', () => {});
  }

  /** Starts serving, including the connections that have waited. */
  open(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    for (const serve of waiting) serve();
  }

  accept(port: MessagePort): void {
    this.#whenOpen(port, () => {
      try {
        servePort(this.#clients, port, this.#plan.hello);
      } catch {
        port.close();
      }
    });
  }

  /**
   * Asks another process to prepare a takeover, which shortens the downtime. The newest process is asked first, because
   * a rolling reload stops it last. Resolves with whether one may take over, as a process that is too busy to respond will.
   */
  async findSuccessor(): Promise<boolean> {
    const signal = AbortSignal.timeout(prepareWithinMs);
    for (const [successor, { canTakeOver }] of [...this.#sharers].reverse()) {
      if (canTakeOver && ((await this.#appoint(successor, signal)) || signal.aborted)) return true;
    }
    return false;
  }

  async #appoint(successor: FramedSocket, signal: AbortSignal): Promise<boolean> {
    if (!this.#sharers.has(successor) || !(await isWilling(successor, signal))) return false;
    for (const other of this.#sharers.keys()) if (other !== successor) other.notify({ type: 'moving' });
    return true;
  }

  /** Removes the socket file only with `holdsLock`. Without the store's lock, the file may already be a successor's. */
  close(holdsLock: boolean): void {
    this.#isClosed = true;
    if (holdsLock) this.#removeFile();
    this.#listener.close();
    this.#clients.close();
    this.#admin.close();
    this.open();
  }

  #greet(socket: Socket): void {
    const framed = new FramedSocket(socket, { maxBytes: this.#maxFrameBytes });
    socket.on('close', () => {
      this.#sharers.delete(framed);
      if (!this.#isClosed) this.#sharedCode.remove(framed);
    });
    framed.onNotice = (hello) => {
      if (hello.type !== 'hello' || this.#sharers.has(framed)) return;
      if (release15.isTooOld(hello.release)) return framed.reject(release15.tooOldError('this process'));
      if (hello.visit === 'admin') return void this.#admin.accept(framed);
      if (hello.visit === 'map') return this.#whenOpen(socket, () => void this.#serve(framed, hello));
      const problem = mismatchOf(this.#plan, hello) ?? this.#conflictWith(hello);
      if (problem !== null) return framed.reject(new RaftError('RAFT_INVALID_CONFIG', problem, { fatal: false }));
      this.#sharers.set(framed, hello);
      this.#sharedCode.add(framed, hello);
      if (this.#waiting !== null) {
        framed.notify({
          type: 'waiting',
          why: `process ${process.pid} runs it, and is waiting for its cluster. ${withCommands(this.#node.why())}`,
        });
      }
      this.#whenOpen(socket, () => void this.#serve(framed, hello));
    };
  }

  async #serve(framed: FramedSocket, hello: Hello): Promise<void> {
    try {
      // The other process must not report that it has joined before its ports are open.
      if (hello.profile !== undefined && servesMore(this.#profile, hello.profile)) {
        await this.#offer(hello, (signal) => this.#appoint(framed, signal));
      }
      if (!framed.socket.destroyed) serveSocket(this.#clients, framed, { resultsInCodec: hello.resultsInCodec });
    } catch (error) {
      framed.reject(error);
    }
  }

  #conflictWith({ profile, primary, wasServed }: Hello): string | null {
    // During a rolling reload, workers of one primary run with the old and the new options side by side.
    const isSibling = primary === process.ppid;
    if (profile === undefined || (isSibling && wasServed)) return null;
    const hasPeers = this.#profile.hasPeers || this.#node.clusterInfo().nodes.length > 1;
    const conflict = conflictWithRunning({ ...this.#profile, hasPeers }, profile, isSibling);
    const next = `Give the options of process ${process.pid}, which runs it. To change them, first stop all processes of this dir`;
    return conflict && `it ${conflict}. ${next}`;
  }

  #whenOpen(connection: Socket | MessagePort, serve: () => void): void {
    if (this.#waiting === null) return serve();
    this.#waiting.add(serve);
    connection.once('close', () => this.#waiting?.delete(serve));
  }
}

async function isWilling(sharer: FramedSocket, signal: AbortSignal): Promise<boolean> {
  const answer = new Promise<boolean>((resolve) => {
    sharer.onNotice = (notice) => notice.type === 'prepared' && resolve(notice.isWilling);
  });
  const gone = once(sharer.socket, 'close', { signal }).catch(() => {});
  sharer.notify({ type: 'prepare' });
  return (await Promise.race([answer, gone])) === true;
}

function mismatchOf({ hello: own }: MemberPlan, other: Hello): string | null {
  if (own.id !== null && other.id !== null && own.id !== other.id) {
    return `it is '${own.id}', not '${other.id}'. Give each member a dir of its own; processes that share one give the same id`;
  }
  if (own.hasStateMachine === other.hasStateMachine) return null;
  return `it runs ${own.hasStateMachine ? 'a state machine of its own' : 'the map'}. Give the same stateMachine, or another dir`;
}
