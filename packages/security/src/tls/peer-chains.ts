import type { TLSSocket } from 'node:tls';

/** Real chains have up to five certificates. The limit bounds the work that a forged one causes. */
const maxCertificates = 16;
const maxRemembered = 1_000;

function linked<T extends { readonly raw?: Buffer; readonly issuerCertificate?: T | undefined }>(
  first: T | null | undefined,
): Buffer[] {
  const seen = new Set<T>();
  // A root is its own issuer.
  for (let one = first; one?.raw && !seen.has(one) && seen.size < maxCertificates; one = one.issuerCertificate) {
    seen.add(one);
  }
  return [...seen].flatMap(({ raw }) => raw ?? []);
}

/**
 * The certificates of the other end as DER, its own first. Each result is more complete and more costly than the one before, so a
 * caller stops at the first that is enough.
 * @param remembered where the most costly results are kept, by the fingerprint of their first certificate
 */
export function* peerChains(
  socket: TLSSocket,
  remembered: Map<string, readonly Buffer[]>,
): Generator<readonly Buffer[]> {
  const own = socket.getPeerCertificate();
  yield linked(own);
  // Of several certificates of one issuer, this has the first. OpenSSL may have used another, if that one has expired.
  yield linked(socket.getPeerCertificate(true));
  const sentBefore = remembered.get(own.fingerprint256);
  if (sentBefore !== undefined) yield sentBefore;
  // Everything that was sent. Node removes these certificates from the socket, and never frees them.
  const sent = linked(socket.getPeerX509Certificate());
  if (sent.length <= 1) return;
  if (remembered.size >= maxRemembered) remembered.clear();
  remembered.set(own.fingerprint256, sent);
  yield sent;
}
