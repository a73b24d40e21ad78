import { ClientServer } from '@raft/client-server';
import * as ownCore from '@raft/core';
import { seededRandom } from './draws.mjs';

/** @typedef {import('@raft/core').RaftNodeOptions} RaftNodeOptions */
/** @typedef {import('@raft/core').Message} Message */
/** @typedef {import('@raft/client/carrier').Wire} Wire */
/**
 * A command takes `ms` to apply. Its number `n`, if it has one, is added to the ledger.
 * @typedef {{ ms?: number, n?: number, pad?: string }} Command
 */
/**
 * @typedef {object} ClusterOptions
 * @property {import('@raft/core').Clock} clock
 * @property {readonly string[]} ids the initial members, each one letter
 * @property {number} delayMs of each message
 * @property {Pick<typeof ownCore, 'RaftNode' | 'memoryStorage'>} [core] another build of the engine
 * @property {number} [seed]
 * @property {(id: string, machine: import('@raft/core').StateMachine<Command>) => Partial<RaftNodeOptions>} [optionsOf]
 */

/** The time that a frame takes between a client and its member. */
const clientDelayMs = 0.05;

/** One member: what outlasts a restart, and what a test can make slow. */
class Member {
  /** Replaces the cluster's `syncMs`. @type {number | undefined} */
  syncMs;
  /** The next command takes this much longer. */
  hangMs = 0;
  /** Timers and messages wait until this time, as in a paused process. */
  pausedUntil = 0;
  /** What the transport reports as unsent, which counts against the node's memory. */
  queuedBytes = 0;
  /** The synced writes to the store so far. */
  writes = 0;
  /** Null while the member's transport is not running. @type {import('@raft/core').TransportContext | null} */
  context = null;
  /** The peers that the transport has reported as unreachable. @type {Set<string>} */
  lostPeers = new Set();
  /** For each client's connection, the function that breaks it. @type {Set<() => void>} */
  connections = new Set();

  /** @param {import('@raft/core').Storage} storage */
  constructor(storage) {
    this.storage = storage;
  }
}

/** Real nodes on a virtual clock, network and disk. The trace, the ledger and the tests of overload share it. */
export class VirtualCluster {
  /** @type {Record<string, import('@raft/core').RaftNode>} */
  nodes = {};
  /** For each member, its ledger: the numbers of the commands that it has applied. @type {Record<string, number[]>} */
  applied = {};
  /** For each member, a factor for the time of its commands. Default 1. @type {Record<string, number>} */
  slowness = {};
  /** The time of a synced write. */
  syncMs = 2;
  /** Whether the link is down. The sender's transport reports that. @type {(from: string, to: string) => boolean} */
  isCut = () => false;
  /** Whether the message is lost without a report. @type {(message: Message) => boolean} */
  isDropped = () => false;
  /** @type {(from: string, to: string, message: Message) => void} */
  onSend = () => {};
  /** Spends the time of a command. @type {(id: string, ms: number) => Promise<void> | void} */
  spend = (id, ms) => this.after(ms, id);
  /** @type {Map<string, Member>} */
  #members = new Map();
  #options;

  /** @param {ClusterOptions} options */
  constructor(options) {
    this.#options = options;
    this.ids = options.ids;
    this.clock = options.clock;
  }

  /** @param {string} id */
  member(id) {
    const member = this.#members.get(id) ?? this.#newMember(id);
    this.#members.set(id, member);
    return member;
  }

  /** The id of a running leader; the first member's if there is none. */
  get leader() {
    return this.ids.find((id) => this.nodes[id]?.state === 'running' && this.nodes[id].isLeader) ?? 'a';
  }

  /** @param {string} id */
  node(id) {
    return /** @type {import('@raft/core').RaftNode} */ (this.nodes[id]);
  }

  /**
   * Resolves after `ms`, and after a pause of the member `id` if one is given.
   * @param {number} ms
   * @param {string} [id]
   * @returns {Promise<void>}
   */
  after(ms, id) {
    return new Promise((resolve) => {
      if (id === undefined) this.clock.setTimer(resolve, ms);
      else this.#setTimer(id, resolve, ms);
    });
  }

  /** Starts all members, and makes `a` the leader. */
  async startAll() {
    await Promise.all(this.ids.map((id) => this.start(id)));
    await this.after(4_000);
    await this.node('a').transferLeadership('a');
    await this.after(1_000);
  }

  /**
   * Starts a member, or restarts it on its store.
   * @param {string} id
   */
  start(id, peers = this.ids.map(addressOf)) {
    const { core = ownCore, seed = 0, optionsOf } = this.#options;
    const stateMachine = this.#machineOf(id);
    const node = new core.RaftNode({
      nodeId: id,
      peers,
      stateMachine,
      storage: this.member(id).storage,
      transport: this.#transportOf(id),
      clock: { ...this.clock, setTimer: (callback, ms) => this.#setTimer(id, callback, ms) },
      random: seededRandom(seed * 1_000 + id.charCodeAt(0)),
      ...optionsOf?.(id, stateMachine),
    });
    this.nodes[id] = node;
    return node.start();
  }

  /** @param {string} id */
  kill(id) {
    const member = this.member(id);
    member.context = null;
    for (const breakOff of member.connections) breakOff();
    return this.node(id).stop({ graceful: false });
  }

  async stopAll() {
    await Promise.allSettled(Object.values(this.nodes).map((node) => node.stop({ graceful: false })));
  }

  /**
   * A client's connection to a member.
   * @param {string} id
   * @param {import('@raft/client/carrier').WireEvents} events
   * @returns {Wire}
   */
  dial(id, events) {
    const member = this.member(id);
    let isOpen = true;
    const close = () => {
      if (isOpen) this.#setTimer(id, () => connection?.ended(), clientDelayMs);
      isOpen = false;
      member.connections.delete(breakOff);
    };
    const breakOff = () => {
      this.clock.setTimer(() => {
        if (!isOpen) return;
        close();
        events.failed(new ownCore.RaftError('RAFT_CONNECTION_FAILED', 'the connection was closed'));
      }, clientDelayMs);
    };
    /** @type {(frame: string, sent: () => void) => void} */
    const respond = (frame, sent) => {
      this.clock.setTimer(() => {
        wire.bytesRead += frame.length;
        if (isOpen) events.frame(frame);
        sent();
      }, clientDelayMs);
    };
    const carrier = { send: respond, pause() {}, resume() {}, close: breakOff, terminate: breakOff };
    const isUp = member.context !== null && this.node(id).state === 'running';
    const connection = isUp ? new ClientServer(this.node(id), {}).accept(carrier, { carriesBytes: true }) : undefined;
    /** @param {string | Uint8Array} frame */
    const send = (frame) => void this.#setTimer(id, () => connection?.receive(frame), clientDelayMs);
    const wire = { bytesRead: 0, send, sendBytes: send, terminate: close };
    member.connections.add(breakOff);
    if (!isUp) breakOff();
    return wire;
  }

  /**
   * A timer in the process of a member.
   * @param {string} id
   * @param {() => void} callback
   * @param {number} ms
   */
  #setTimer(id, callback, ms) {
    const member = this.member(id);
    const fire = () => {
      const pauseMs = member.pausedUntil - this.clock.now();
      if (pauseMs > 0) timer = this.clock.setTimer(fire, pauseMs);
      else callback();
    };
    let timer = this.clock.setTimer(fire, ms);
    return { cancel: () => timer.cancel() };
  }

  /** @param {string} id */
  #newMember(id) {
    const storage = (this.#options.core ?? ownCore).memoryStorage();
    const member = new Member(storage);
    const batch = storage.batch.bind(storage);
    storage.batch = async (operations, options) => {
      await batch(operations, options);
      if (!options?.sync) return;
      member.writes++;
      await this.after(member.syncMs ?? this.syncMs, id);
    };
    return member;
  }

  /**
   * @param {string} id
   * @returns {import('@raft/core').Transport}
   */
  #transportOf(id) {
    const member = this.member(id);
    member.lostPeers.clear();
    return {
      async start(context) {
        member.context = context;
      },
      async stop() {
        member.context = null;
      },
      addPeer() {},
      removePeer() {},
      address: () => addressOf(id),
      get queuedBytes() {
        return member.queuedBytes;
      },
      send: (to, message) => this.#send(id, to, message),
    };
  }

  /**
   * @param {string} from
   * @param {string} to
   * @param {Message} message
   */
  #send(from, to, message) {
    const sender = this.member(from);
    if (sender.context === null) return;
    this.onSend(from, to, message);
    if (this.isCut(from, to)) {
      sender.lostPeers.add(to);
      this.#setTimer(from, () => sender.context?.onUnreachable(to, 'the link is cut'), 1);
      return;
    }
    if (sender.lostPeers.delete(to)) this.#setTimer(from, () => sender.context?.onReachable(to), 0);
    if (this.isDropped(message)) return;
    const identity = { id: from, incarnation: sender.context.identity.incarnation };
    this.#setTimer(to, () => this.member(to).context?.onMessage(identity, message), this.#options.delayMs);
  }

  /**
   * A state machine whose state is the member's ledger. A command's result is the length of the ledger.
   * @param {string} id
   * @returns {import('@raft/core').StateMachine<Command>}
   */
  #machineOf(id) {
    const member = this.member(id);
    /** @type {number[]} */
    const ledger = [];
    this.applied[id] = ledger;
    return {
      apply: ({ command: { ms = 0, n } }) => {
        const length = n === undefined ? ledger.length : ledger.push(n);
        const totalMs = ms * (this.slowness[id] ?? 1) + member.hangMs;
        member.hangMs = 0;
        return (totalMs > 0 ? this.spend(id, totalMs)?.then(() => length) : undefined) ?? length;
      },
      query: () => ledger.length,
      async *snapshot() {
        yield Buffer.from(JSON.stringify(ledger));
      },
      async restore(chunks) {
        let text = '';
        for await (const chunk of chunks) text += Buffer.from(chunk).toString();
        ledger.splice(0, ledger.length, ...JSON.parse(text));
      },
    };
  }
}

/** @param {string} id */
function addressOf(id) {
  return { id, address: 'memory', port: id.charCodeAt(0) };
}

/**
 * How a call has failed: the error's code, with a question mark if the command may have been applied.
 * @param {unknown} error
 */
export function codeOf(error) {
  const { code, message, indeterminate } = /** @type {Partial<import('@raft/core').RaftError>} */ (error);
  return `${code ?? message}${indeterminate ? '?' : ''}`;
}
