import { type Message, RaftError, type Transport, type TransportContext } from '../../../src/index.js';
import { after, clock } from './clock.js';

export const port = 7000;

/** How long a dial takes to fail: if it is refused, and if its packets are dropped. */
const refusedMs = 20;
const timedOutMs = 2_000;

/**
 * A network that delivers by address, so two processes can have one id. As with the real transports, a sender dials,
 * and a handshake closes the connections of another process with that id.
 */
export class AddressNetwork {
  readonly listeners = new Map<string, Endpoint>();
  /** One way, between two addresses. */
  delayMs = (_from: string, _to: string) => 1;
  isCut = (_from: string, _to: string) => false;
  /** Loses single messages without a report. */
  drops = (_from: string, _to: string, _message: Message) => false;
  onSend = (_from: string, _to: string, _message: Message) => {};

  /** `advertised` differs from `address` behind NAT, and on a cloned machine. */
  transport(address: string, advertised = address): Transport {
    return new Endpoint(this, address, advertised);
  }
}

class Endpoint implements Transport {
  context: TransportContext | null = null;
  private readonly dials = new Map<string, string>();
  private readonly inbound = new Map<string, Endpoint>();
  private readonly outbound = new Map<string, Endpoint>();
  private readonly losing = new Set<string>();

  constructor(
    private readonly network: AddressNetwork,
    private readonly host: string,
    private readonly advertised: string,
  ) {}

  async start(context: TransportContext): Promise<void> {
    this.context = context;
    this.network.listeners.set(this.host, this);
  }

  async stop(): Promise<void> {
    if (this.context === null) return;
    this.network.listeners.delete(this.host);
    for (const other of this.network.listeners.values()) other.closedBy(this);
    this.context = null;
  }

  address() {
    return { address: this.advertised, port };
  }

  addPeer({ id, address }: { id: string; address: string }): void {
    if (this.dials.get(id) !== address && this.outbound.has(id)) this.lose(id, 'its address has changed', 0);
    this.dials.set(id, address);
  }

  removePeer(id: string): void {
    this.dials.delete(id);
  }

  async identify({ address }: { address: string }) {
    const { network, host } = this;
    const isCut = network.isCut(host, address);
    await after(isCut ? timedOutMs : 2 * network.delayMs(host, address));
    const other = isCut ? undefined : network.listeners.get(address)?.context;
    if (other == null) throw new RaftError('RAFT_CONNECTION_FAILED', isCut ? 'timed out' : 'refused');
    return { id: other.identity.nodeId, ...other.describe!() };
  }

  send(to: string, message: Message): void {
    const { network, context, host } = this;
    if (context === null) return;
    const address = this.dials.get(to) ?? this.inbound.get(to)?.advertised ?? '';
    const target = network.listeners.get(address);
    network.onSend(host, address, message);
    if (network.drops(host, address, message)) return;
    if (network.isCut(host, address)) return this.lose(to, 'timed out', timedOutMs);
    if (target?.id !== to) return this.lose(to, 'refused', refusedMs);
    const isNew = this.outbound.get(to) !== target;
    this.outbound.set(to, target);
    const sender = { id: this.id!, incarnation: context.identity.incarnation };
    const deliver = () => {
      if (isNew) target.accept(sender.id, this);
      if (isNew && this.outbound.get(to) === target) this.context?.onReachable(to);
      target.context?.onMessage(sender, message);
    };
    clock.setTimer(deliver, network.delayMs(host, address));
  }

  private get id(): string | undefined {
    return this.context?.identity.nodeId;
  }

  private accept(id: string, dialler: Endpoint): void {
    const before = this.inbound.get(id);
    this.inbound.set(id, dialler);
    if (before !== dialler) before?.closedBy(this);
    if ((this.outbound.get(id) ?? dialler) !== dialler) this.lose(id, 'it was restarted', 0);
  }

  private closedBy(other: Endpoint): void {
    for (const [id, target] of this.outbound) if (target === other) this.lose(id, 'closed', 0);
  }

  private lose(id: string, reason: string, afterMs: number): void {
    this.outbound.delete(id);
    const key = `${id} ${reason}`;
    if (this.losing.has(key)) return;
    this.losing.add(key);
    clock.setTimer(() => {
      this.losing.delete(key);
      if (!this.outbound.has(id)) this.context?.onUnreachable(id, reason);
    }, afterMs);
  }
}
