import type { Sender } from '../../contracts/transport.js';

/** Who says something: a node, with which data, in which of their lives. */
export interface PeerIdentity {
  readonly id: string;
  /** The random name of the node's data. */
  readonly incarnation: string;
  /** The boot number with which this life began. */
  readonly boot: number;
  /** The name of the life: all of this in one word, and something random. */
  readonly life: string;
}

export function lifeName(incarnation: string, boot: number, run: string): string {
  return `${incarnation}.${boot}.${run}`;
}

export function speakerOf(id: string, life: string): PeerIdentity {
  const [incarnation = '', boot] = life.split('.');
  return { id, incarnation, boot: Number(boot ?? 0), life };
}

/** A transport knows the name of a life only as a word that handshakes carry. */
export function peerIdentityOf({ id, incarnation: life }: Sender): PeerIdentity {
  return speakerOf(id, life);
}
