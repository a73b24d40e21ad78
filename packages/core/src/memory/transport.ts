import {
  type LossCause,
  type Message,
  type PeerAddress,
  RaftError,
  type Transport,
  type TransportContext,
} from '@raft/base';

type Identified = Awaited<ReturnType<NonNullable<Transport['identify']>>>;

interface Port {
  readonly address: string;
  readonly port: number;
  readonly context: TransportContext;
  /** The return addresses of the nodes that have sent a message. */
  readonly senders: Map<string, PeerAddress>;
  /** Messages delivered at the end of this event-loop iteration. */
  inbox: { readonly from: TransportContext['identity']; readonly message: Message }[];
}

/** An in-process network, for tests and examples. Every message arrives unless a link was cut. */
export class MemoryNetwork {
  private readonly ports = new Map<string, Port>();
  private readonly cuts = new Set<string>();
  private nextPort = 1;

  /** Drops everything between the two nodes, in both directions. */
  cut(a: string, b: string): void {
    this.cuts.add(`${a} ${b}`);
    this.cuts.add(`${b} ${a}`);
  }

  /** Drops everything to and from the node. */
  isolate(id: string): void {
    this.cuts.add(id);
  }

  /** Undoes every cut. */
  heal(): void {
    this.cuts.clear();
  }

  /** @internal */
  listen(context: TransportContext, address: string, port: number): Port {
    const actual = port === 0 ? this.nextPort++ : port;
    const key = `${address}:${actual}`;
    if (this.ports.has(key)) {
      throw new RaftError('RAFT_TRANSPORT_UNAVAILABLE', `the address ${key} is in use on this memory network`);
    }
    const opened = { address, port: actual, context, senders: new Map(), inbox: [] };
    this.ports.set(key, opened);
    return opened;
  }

  /** @internal */
  close({ address, port }: Port): void {
    this.ports.delete(`${address}:${port}`);
  }

  /** @internal Why the message cannot arrive; null when it will. */
  deliver(from: Port, to: PeerAddress, message: Message): string | null {
    const { identity } = from.context;
    const target = this.ports.get(`${to.address}:${to.port}`);
    if (this.isCut(identity.nodeId, to.id)) return 'the link is cut';
    if (target === undefined) return 'no node listens at that address';
    if (target.context.identity.nodeId !== to.id) {
      return `another node listens at that address: ${target.context.identity.nodeId}`;
    }
    if (target.context.identity.clusterId !== identity.clusterId) return 'it belongs to another cluster';
    target.senders.set(identity.nodeId, { id: identity.nodeId, address: from.address, port: from.port });
    target.inbox.push({ from: identity, message });
    if (target.inbox.length === 1) target.context.clock.defer(() => this.flush(target));
    return null;
  }

  /** @internal Who is at the address of `to`, after a message was not delivered there. */
  causeAt({ context }: Port, to: PeerAddress): LossCause {
    const { identity } = this.ports.get(`${to.address}:${to.port}`)?.context ?? {};
    if (identity === undefined || this.isCut(context.identity.nodeId, to.id)) return {};
    if (identity.nodeId !== to.id) return { otherNodeId: identity.nodeId };
    return { isOtherCluster: identity.clusterId !== context.identity.clusterId };
  }

  /** @internal */
  identify({ context }: Port, { address, port }: Pick<Port, 'address' | 'port'>): Identified {
    const { identity, describe } = this.ports.get(`${address}:${port}`)?.context ?? {};
    if (identity === undefined || this.isCut(context.identity.nodeId, identity.nodeId)) {
      throw new RaftError('RAFT_CONNECTION_FAILED', 'no node answers at that address');
    }
    if (identity.clusterId !== context.identity.clusterId) {
      throw new RaftError('RAFT_CLUSTER_MISMATCH', `it belongs to another cluster, ${identity.clusterId}`);
    }
    return describe && context.describe ? { id: identity.nodeId, ...describe() } : identity.nodeId;
  }

  private flush(target: Port): void {
    const { inbox } = target;
    target.inbox = [];
    for (const { from, message } of inbox) {
      if (this.ports.get(`${target.address}:${target.port}`) !== target) return;
      target.context.onMessage({ id: from.nodeId, incarnation: from.incarnation }, message);
    }
  }

  private isCut(from: string, to: string): boolean {
    return this.cuts.has(from) || this.cuts.has(to) || this.cuts.has(`${from} ${to}`);
  }
}

export interface MemoryTransportOptions {
  readonly network: MemoryNetwork;
  /** Default `memory`. */
  readonly host?: string;
  /** 0 picks a free one. Default 0. */
  readonly port?: number;
}

/** A transport over a `MemoryNetwork`. */
export function memoryTransport({ network, host = 'memory', port = 0 }: MemoryTransportOptions): Transport {
  const peers = new Map<string, PeerAddress>();
  let opened: Port | null = null;
  return {
    isInProcess: true,
    async start(context) {
      opened = network.listen(context, host, port);
    },
    async stop() {
      if (opened !== null) network.close(opened);
      opened = null;
    },
    send(to, message) {
      if (opened === null) return;
      const peer = peers.get(to) ?? opened.senders.get(to);
      const problem = peer === undefined ? 'its address is not known' : network.deliver(opened, peer, message);
      if (problem !== null) {
        const { context } = opened;
        const cause = peer && network.causeAt(opened, peer);
        context.clock.defer(() => {
          if (opened?.context === context) context.onUnreachable(to, problem, cause);
        });
      }
    },
    async identify(place) {
      if (opened === null) throw new RaftError('RAFT_NOT_STARTED', 'this transport is not running');
      return network.identify(opened, place);
    },
    addPeer(peer) {
      peers.set(peer.id, peer);
    },
    removePeer(id) {
      peers.delete(id);
    },
    address: () => ({ address: host, port: opened?.port ?? port }),
  };
}
