import type { TLSSocket } from 'node:tls';

/** Real chains have up to five certificates. The limit bounds the work that a forged one causes. */
const maxCertificates = 16;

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
 */
export function* peerChains(socket: TLSSocket): Generator<readonly Buffer[]> {
  yield linked(socket.getPeerCertificate());
  // Of several certificates of one issuer, this has the first. OpenSSL may have used another, if that one has expired.
  yield linked(socket.getPeerCertificate(true));
  // Everything that was sent. Node removes these certificates from the socket, and never frees them.
  yield linked(socket.getPeerX509Certificate());
}
