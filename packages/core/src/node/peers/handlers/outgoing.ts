/**
 * A member is sent nothing but probes until it has answered one. An answer goes to the address at which the member dials
 * this id. So a copy of a member's data that runs elsewhere gets none, and the original cluster never records its boot.
 */
import type { Message } from '@raft/base';
import { followsAnother, isSilent } from '../rules/answers.js';
import { canWait, isHarmless } from '../rules/messages.js';
import { never } from '../state/link.js';
import type { Peer } from '../state/peer.js';
import type { PeerTable } from '../state/peer-table.js';
import { hurry, pass, release } from './probes.js';

/** How long messages wait for the answer. Then they count as lost, and the member's next address is tried. */
const patienceMs = 3_000;

export function sendOrHold(table: PeerTable, peer: Peer, message: Message): void {
  if (!peer.awaitsAnswer) {
    release(table, peer);
    pass(table, peer, message);
  } else if (isHarmless(message)) {
    table.node.underlyingTransport.send(peer.id, message);
  } else {
    const now = table.node.clock.now();
    peer.held ??= { messages: [], since: now };
    if (canWait(message)) peer.held.messages.push(message);
    // A silent member still gets the regular probes. More of them would only disturb the original's connections.
    if (!isSilent(peer, now)) hurry(table, peer);
  }
}

export function expireHeld(table: PeerTable, peer: Peer, now: number): void {
  if (!peer.awaitsAnswer) {
    release(table, peer);
    if (followsAnother(peer)) return;
    peer.hurriedAt = never;
    peer.isGivenUp = false;
  } else if (peer.held !== null && now - peer.held.since >= patienceMs) {
    peer.held = null;
    peer.isGivenUp = true;
    table.node.onLost(peer.id, 'it has not confirmed that it dials this process');
  }
}
