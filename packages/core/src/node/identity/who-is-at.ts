import type { NodeDescription, PeerAddress, Transport } from '@raft/base';
import type { Place } from '../loop/peer-payloads.js';

/** A node that has answered at an address. If it or the transport gives only the id, the address is the one that was asked. */
export type Found = PeerAddress & Partial<NodeDescription>;

/** The transport must have `identify`. */
export async function whoIsAt(transport: Transport, { address, port }: Place): Promise<Found> {
  const answer = await transport.identify!({ address, port });
  return typeof answer === 'string' ? { id: answer, address, port } : answer;
}
