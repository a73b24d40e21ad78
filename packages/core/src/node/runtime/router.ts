import { speakerFrom } from '../../consensus/state/peer-identity.js';
import type { ConsensusMessage, Message } from '../../contracts/messages.js';
import type { Sender, TransportContext } from '../../contracts/transport.js';
import type { Parts } from './parts.js';

/** The callbacks of the transport: what comes in, and which feature gets it. */
export function routes<C, R, Q, A>(
  parts: Parts<C, R, Q, A>,
): Pick<TransportContext, 'onMessage' | 'onReachable' | 'onUnreachable'> {
  const { logger } = parts.options;
  return {
    onMessage: (from, message) => receive(parts, from, message),
    onReachable: (peer) => {
      logger.debug({ peer }, 'reachable');
      parts.vitals.peers.reachable(peer);
    },
    onUnreachable: (peer, reason) => {
      logger.debug({ peer, reason }, 'unreachable');
      parts.vitals.peers.unreachable(peer, reason);
      parts.rendezvous.unreachable(peer, reason);
      parts.proposals.unreachable(peer);
      parts.duties.calls.unreachable(peer);
      parts.driver.input(() => parts.replica.unreachable(peer, parts.driver.time()));
    },
  };
}

function receive<C, R, Q, A>(parts: Parts<C, R, Q, A>, from: Sender, message: Message): void {
  parts.observing.received(from.id, message);
  switch (message.type) {
    case 'proposeRequest':
      return parts.forwarded.receive(from, message);
    case 'proposeResponse':
      return parts.proposals.answered(from.id, message, parts.applied.current, parts.replica.term);
    case 'formation':
      return parts.rendezvous.formation.receive(speakerFrom(from), message);
    case 'callRequest':
      if (!parts.peerCalls.serve(speakerFrom(from), message)) parts.duties.calls.serve(from, message);
      return;
    case 'callResponse':
      if (!parts.peerCalls.answered(from.id, message)) parts.duties.calls.answered(from, message);
      return;
    default: {
      if (parts.rendezvous.restoredStart.ignores(from.id)) return;
      const speaker = parts.identification.hear(from, message);
      if (speaker !== null) parts.driver.receive(speaker, message satisfies ConsensusMessage);
    }
  }
}
