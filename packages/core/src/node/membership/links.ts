import type { MemberLink } from '@raft/base';
import type { Replica } from '../../consensus/replica.js';
import { statusOf } from '../loop/failure-detector.js';

/** The members that this leader reaches, but the member that has reported these links does not. */
export function unreachedBy(links: readonly MemberLink[], replica: Replica, now: number): string[] {
  // If only the responses are lost, the sender notices no loss, but its round trip grows or is never measured.
  const isDown = ({ lost, roundTripMs = 0 }: MemberLink): boolean =>
    lost !== null || roundTripMs === null || roundTripMs >= replica.options.electionTimeoutMinMs;
  return links.filter((link) => isDown(link) && statusOf(replica, link.id, now) === 'active').map(({ id }) => id);
}
