import type { Message, PeerAddress, TransportContext } from '@raft/core';
import type { Endpoint, Host, Network } from '../model.js';
import type { SimulatedProcess } from '../run.js';

export class SimulatedEndpoint implements Endpoint {
  context: TransportContext | null = null;
  /** Lets the only initial member grow its cluster without the restart with `join`. It loses its `peers` with its disk. */
  readonly isInProcess: boolean;
  private readonly peers = new Map<string, PeerAddress>();
  /** The addresses that peers advertised, for responding to a peer that was never added. */
  private readonly heard = new Map<string, PeerAddress>();
  /** The host may move while the last messages of this run are on their way. */
  private readonly place: PeerAddress;

  constructor(
    private readonly network: Network,
    readonly host: Host,
    readonly run: SimulatedProcess,
  ) {
    this.place = host.address;
    this.isInProcess = host.world.plan.nodes === 1 && host.isFounder && !host.forgetsPeers;
  }

  async start(context: TransportContext): Promise<void> {
    if (this.run.dead) return new Promise(() => {});
    this.context = context;
    this.network.listen(this);
  }

  async stop(): Promise<void> {
    if (this.run.dead) return new Promise(() => {});
    if (this.context !== null) this.network.closed(this.host);
    this.context = null;
  }

  send(to: string, message: Message): void {
    const { host, run } = this;
    if (run.dead || this.context === null) return;
    host.crashPoint('beforeSend');
    if (run.dead) return;
    host.watch.sending(run, to, message);
    this.network.send(this, to, message);
    host.crashPoint('afterSend');
  }

  identify(place: Pick<PeerAddress, 'address' | 'port'>): Promise<string> {
    const { network, host, run } = this;
    return new Promise((resolve, reject) => {
      host.post(run, 2 * network.behaviour.minDelayMs, () => {
        const id = network.idAt(host, place);
        if (id === null) reject(new Error('nobody answers there'));
        else resolve(id);
      });
    });
  }

  addressOf(peerId: string): PeerAddress | null {
    return this.peers.get(peerId) ?? this.heard.get(peerId) ?? null;
  }

  connectedFrom(peer: PeerAddress): void {
    this.heard.set(peer.id, peer);
  }

  addPeer(peer: PeerAddress): void {
    this.peers.set(peer.id, peer);
  }

  removePeer(peerId: string): void {
    this.peers.delete(peerId);
  }

  address(): { readonly address: string; readonly port: number } {
    return this.place;
  }
}
