import type { Lane } from '@raft/base/helpers';
import type { Message, PeerAddress, Sender } from '@raft/core';
import type { Endpoint, Host, Network, World } from '../model.js';
import { Archive, isReplayable } from './archive.js';
import { calm, type NetworkBehaviour } from './behaviour.js';
import { Connections } from './connections.js';
import { damaged } from './corruption.js';
import { describe } from './describe.js';
import { laneOf } from './lanes.js';
import type { Cut } from './topology.js';

/** When the network heals, a connection with a longer delay than this is reset. */
const sluggishMs = 1_000;

/** A directed link between two machines. */
interface Link {
  /** The number of active cuts on this link. */
  cuts: number;
  /** Incremented by a connection reset, which drops earlier messages. */
  epoch: number;
  /** Nothing arrives before this. */
  cloggedUntil: number;
  /** Messages of this type are lost. */
  filtered: Message['type'] | null;
  filteredUntil: number;
  /** When the last message of each lane arrives: what is sent later arrives later. */
  readonly lastArrival: Record<Lane, number>;
  lossReported: boolean;
}

/** The way of one message. */
interface Envelope {
  readonly from: Endpoint;
  readonly sender: Sender;
  /** The id that the sender expects, and where it dials that id. */
  readonly to: string;
  readonly address: string;
  readonly link: Link;
}

type Place = Pick<PeerAddress, 'address' | 'port'>;

/** Carries messages between hosts, and loses, delays and repeats them. */
export class SimulatedNetwork implements Network {
  behaviour: NetworkBehaviour = { ...calm };
  readonly archive = new Archive();
  private readonly links = new Map<string, Link>();
  private readonly listening = new Map<string, Endpoint>();
  /** Null unless the plan has moves or copies. Other seeds test the engine with a transport that never calls `onReachable`. */
  private readonly connections: Connections | null;

  constructor(private readonly world: World) {
    const isByAddress = world.plan.faults.some((name) => name === 'moves' || name === 'copies');
    this.connections = isByAddress ? new Connections((from, to, reason) => this.close(from, to, reason)) : null;
  }

  listen(endpoint: Endpoint): void {
    this.listening.set(keyOf(endpoint.host.address), endpoint);
  }

  closed(host: Host): void {
    const endpoint = this.listening.get(keyOf(host.address));
    if (endpoint === undefined) return;
    this.listening.delete(keyOf(host.address));
    this.connections?.ended(endpoint);
    if (!host.isClone && this.world.plan.faults.includes('hints')) this.hintDown(host.id);
  }

  hintDown(id: string): void {
    const rng = this.world.streams.network;
    for (const endpoint of this.listening.values()) {
      if (endpoint.host.id === id || rng.chance(0.1)) continue;
      this.world.coverage.downHints++;
      endpoint.host.post(endpoint.run, rng.between(1, 20), () => endpoint.context?.onPeerDown?.(id));
    }
  }

  send(from: Endpoint, to: string, message: Message): void {
    const { world } = this;
    const { behaviour } = this;
    const rng = world.streams.network;
    world.coverage.messages++;
    const peer = from.addressOf(to);
    const address = peer === null ? '' : keyOf(peer);
    const machine = this.dial(from, address)?.name ?? to;
    const link = this.link(from.host.name, machine);
    world.trace.line(from.host.name, () => `→ ${machine} ${describe(message)}`);
    const isFiltered = link.filtered === message.type && world.now < link.filteredUntil;
    if (link.cuts > 0 || isFiltered || (behaviour.dropRate > 0 && rng.chance(behaviour.dropRate))) {
      this.lost(from, to, link, 'lost on the way');
      return;
    }
    const delay = behaviour.minDelayMs + rng.exponential(behaviour.meanDelayMs);
    if (behaviour.corruptRate > 0 && world.options.wire !== null && rng.chance(behaviour.corruptRate)) {
      world.coverage.corrupted++;
      damaged(world, message, rng);
      this.resetLink(link, from, to);
      return;
    }
    const overtakes = behaviour.reorderRate > 0 && isReplayable(message) && rng.chance(behaviour.reorderRate);
    const at = overtakes ? world.now + delay : this.arrival(link, laneOf(message), delay);
    if (overtakes) world.coverage.reordered++;
    const sender: Sender = { id: from.host.id, incarnation: from.context!.identity.incarnation };
    const carried = this.carry(message);
    const { epoch } = link;
    const arrive = (): void => {
      if (link.epoch !== epoch || link.cuts > 0) this.lost(from, to, link, 'the connection broke');
      else this.deliver({ from, sender, to, address, link }, carried());
    };
    world.schedule(at - world.now, arrive);
    if (!isReplayable(message)) return;
    // A replay goes to the member, wherever the message went.
    if (!from.host.isClone && machine === to) this.archive.keep({ sender, to, message });
    if (behaviour.duplicateRate > 0 && rng.chance(behaviour.duplicateRate)) {
      world.coverage.duplicated++;
      world.schedule(at - world.now + rng.exponential(behaviour.meanDelayMs * 3), arrive);
    }
  }

  idAt(from: Host, place: Place): string | null {
    const host = this.listening.get(keyOf(place))?.host;
    return host === undefined || this.link(from.name, host.name).cuts > 0 ? null : host.id;
  }

  replay(): void {
    const letter = this.archive.draw(this.world.streams.network);
    if (letter === undefined) return;
    const { sender, to, message } = letter;
    const target = this.world.host(to);
    const endpoint = target === undefined ? undefined : this.listening.get(keyOf(target.address));
    if (target === undefined || endpoint === undefined) return;
    this.world.coverage.replayed++;
    this.world.trace.line(target.id, () => `← ${sender.id} once more: ${describe(message)}`);
    target.post(endpoint.run, 0, () => {
      const deliver = (): void => endpoint.context?.onMessage(sender, message);
      target.watch.deliveries.receiving(endpoint.run, sender.id, message, deliver);
    });
  }

  cut(cuts: readonly Cut[]): void {
    for (const [from, to] of cuts) this.link(from, to).cuts++;
  }

  mend(cuts: readonly Cut[]): void {
    for (const [from, to] of cuts) this.link(from, to).cuts--;
  }

  clog(from: string, to: string, forMs: number): void {
    this.link(from, to).cloggedUntil = this.world.now + forMs;
  }

  filter(from: string, to: string, type: Message['type'], forMs: number): void {
    const link = this.link(from, to);
    link.filtered = type;
    link.filteredUntil = this.world.now + forMs;
  }

  reset(from: string, to: string): void {
    const host = this.world.host(from);
    const endpoint = host === undefined ? undefined : this.listening.get(keyOf(host.address));
    this.resetLink(this.link(from, to), endpoint, to);
  }

  heal(): void {
    this.behaviour = { ...calm, encoded: this.behaviour.encoded };
    for (const [key, link] of this.links) {
      link.cuts = 0;
      link.filtered = null;
      link.cloggedUntil = 0;
      const isBehind = Object.values(link.lastArrival).some((at) => at > this.world.now + sluggishMs);
      if (!isBehind) continue;
      // Reset a clogged connection, or its backlog would delay everything after it.
      Object.assign(link.lastArrival, { control: 0, log: 0, snapshot: 0 });
      const [from, to] = key.split('>');
      if (this.world.host(to!) !== undefined) this.reset(from!, to!);
    }
  }

  /** The clone that the sender is about to reach at the address; undefined if none listens there. */
  private dial(from: Endpoint, address: string): Host | undefined {
    const host = this.listening.get(address)?.host;
    if (host?.isClone !== true) return undefined;
    if (!from.host.isClone) this.world.clones.dialling(from, host);
    return host;
  }

  private resetLink(link: Link, from: Endpoint | undefined, to: string): void {
    link.epoch++;
    this.world.coverage.connectionResets++;
    if (from !== undefined) this.report(from, to, link, 'the connection was reset');
  }

  /** The other side has closed the connection. */
  private close(from: Endpoint, to: Endpoint, reason: string): void {
    const link = this.link(from.host.name, to.host.name);
    link.epoch++;
    this.report(from, to.host.id, link, reason);
  }

  private link(from: string, to: string): Link {
    const key = `${from}>${to}`;
    let link = this.links.get(key);
    if (link === undefined) {
      const lastArrival = { control: 0, log: 0, snapshot: 0 };
      link = { cuts: 0, epoch: 0, cloggedUntil: 0, filtered: null, filteredUntil: 0, lastArrival, lossReported: false };
      this.links.set(key, link);
    }
    return link;
  }

  private arrival(link: Link, lane: Lane, delay: number): number {
    const at = Math.max(this.world.now + delay, link.cloggedUntil, link.lastArrival[lane]);
    link.lastArrival[lane] = at;
    return at;
  }

  /** The message as the receiver gets it: the same object, or read back from its bytes. */
  private carry(message: Message): () => Message | undefined {
    const { wire } = this.world.options;
    if (!this.behaviour.encoded || wire === null) return () => message;
    const bytes = wire.encodeMessage(message);
    return () => wire.decodeMessage(bytes);
  }

  private deliver({ from, sender, to, address, link }: Envelope, message: Message | undefined): void {
    const endpoint = this.listening.get(address);
    if (message === undefined || endpoint === undefined || endpoint.host.id !== to) {
      this.lost(from, to, link, 'nobody listens there');
      return;
    }
    const { world } = this;
    const { host, run } = endpoint;
    endpoint.connectedFrom({ id: sender.id, ...from.address() });
    // The sender may have ended since.
    if (this.listening.get(keyOf(from.address())) === from) this.connections?.carried(from, endpoint);
    world.trace.mix(1, host.number, from.host.number * 32 + message.type.length);
    host.enter(run, () => {
      world.trace.line(host.name, () => `← ${from.host.name} ${describe(message)}`);
      if (!host.isClone) world.clones.heard(from.host, sender.incarnation);
      host.watch.deliveries.receiving(run, sender.id, message, () => endpoint.context?.onMessage(sender, message));
    });
  }

  private lost(from: Endpoint, to: string, link: Link, reason: string): void {
    this.world.coverage.dropped++;
    if (this.behaviour.noticed < 1 && !this.world.streams.network.chance(this.behaviour.noticed)) return;
    this.report(from, to, link, reason);
  }

  /** Reports simultaneous losses to the sender once. */
  private report(from: Endpoint, to: string, link: Link, reason: string): void {
    if (link.lossReported) return;
    link.lossReported = true;
    const delay = this.world.streams.network.between(1, 50);
    this.world.schedule(delay, () => {
      link.lossReported = false;
    });
    from.host.post(from.run, delay, () => {
      this.connections?.lost(from, to);
      from.context?.onUnreachable(to, reason);
    });
  }
}

function keyOf({ address, port }: Place): string {
  return `${address}:${port}`;
}
