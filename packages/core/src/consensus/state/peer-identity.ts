import type { Sender } from '@raft/base';

/** The sender of a message: its node id, incarnation and boot (one run of its process). */
export interface PeerIdentity {
  readonly id: string;
  /** The random id of the node's storage. */
  readonly incarnation: string;
  /**
   * The node's boot epoch when this run began. That counter rises at each start, and periodically while the node runs,
   * so that peers can recognize a node that was started from an outdated copy of its storage.
   */
  readonly boot: number;
  /** The boot id: incarnation, boot epoch and a random part in one string. */
  readonly life: string;
}

export function bootId(incarnation: string, boot: number, run: string): string {
  return `${incarnation}.${boot}.${run}`;
}

export function parseBootId(id: string, life: string): PeerIdentity {
  const [incarnation = '', boot] = life.split('.');
  return { id, incarnation, boot: Number(boot ?? 0), life };
}

/** A transport carries the boot id as an opaque string, in the `incarnation` field of its handshake. */
export function peerIdentityOf({ id, incarnation: life }: Sender): PeerIdentity {
  return parseBootId(id, life);
}
