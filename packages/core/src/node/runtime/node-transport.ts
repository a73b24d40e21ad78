import type { Transport } from '../../contracts/transport.js';
import { isMethod } from '../../util/optional-methods.js';

/**
 * The transport as a node's components see it: their messages go to `send`, so that none can pass `DialBack`. The rest
 * is that of `carrier`.
 */
export function nodeTransport(carrier: Transport, send: Transport['send']): Transport {
  const { flush, peerLimits, stats, certificate, authorities, certificateProblem, isCertificateRevoked } = carrier;
  const members: { readonly [Name in keyof Required<Transport>]: Transport[Name] } = {
    send,
    start: (context) => carrier.start(context),
    stop: () => carrier.stop(),
    addPeer: (peer) => carrier.addPeer(peer),
    removePeer: (id) => carrier.removePeer(id),
    address: () => carrier.address(),
    flush: isMethod(flush) ? (done) => carrier.flush!(done) : undefined,
    peerLimits: isMethod(peerLimits) ? (id) => carrier.peerLimits!(id) : undefined,
    stats: isMethod(stats) ? () => carrier.stats!() : undefined,
    certificate: isMethod(certificate) ? () => carrier.certificate!() : undefined,
    authorities: isMethod(authorities) ? () => carrier.authorities!() : undefined,
    certificateProblem: isMethod(certificateProblem) ? () => carrier.certificateProblem!() : undefined,
    isCertificateRevoked: isMethod(isCertificateRevoked) ? () => carrier.isCertificateRevoked!() : undefined,
    get maxMessageBytes() {
      return carrier.maxMessageBytes;
    },
    get copiesMessages() {
      return carrier.copiesMessages;
    },
    get queuedBytes() {
      return carrier.queuedBytes;
    },
  };
  // Every reader takes an undefined member for an absent one.
  return members as Transport;
}
