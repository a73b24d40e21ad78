/**
 * Samples of the files that the CLI leaves outside a store: the marker of a restore, and a revocation list.
 * @param {import('./checkout.mjs').Loader} load
 */
export async function writeFiles(load) {
  const { restoreMarker } = await load('core/offline/content');
  const { createAuthority, issueCertificate, revokeCertificates } = await load('security/index');
  const authority = await createAuthority();
  const { cert: revoked } = await issueCertificate({ authority, nodeId: 'revoked' });
  const { cert: valid } = await issueCertificate({ authority, nodeId: 'valid' });
  const { crl } = revokeCertificates({ authority, certs: [revoked] });
  return { restoreMarker, revocation: { authority: authority.cert, revoked, valid, crl } };
}
