import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import type { TlsOptions, TransportContext } from '@raft/core';
import { defaultPeerNames, isNamed, namesIn, suggestedRule } from './peer-names.js';
import { allowsUsage, currentCredentials } from './tls.js';

/**
 * Logs why peers with the same settings would reject this node's certificate. It never throws: a single node works with
 * any certificate, peers may be configured differently, and files can be replaced while the node runs.
 */
export function reportCertificateProblems(tls: TlsOptions | undefined, context: TransportContext): void {
  if (tls === undefined || tls.skipVerify) return;
  const { logger, identity, clock } = context;
  try {
    const { cert, ca } = currentCredentials(tls);
    const [own, ...intermediates] = certificatesIn(cert);
    if (own === undefined) return;
    const trusted = certificatesIn(ca ?? rootCertificates.join('\n'));
    const now = clock.wallNow();
    const chain = chainOf(own, [...trusted, ...intermediates], now);
    const problems = [...usageProblems(own, tls), ...nameProblems(own, identity.nodeId, tls), ...expired(chain, now)];
    for (const problem of problems) logger.error({}, `peers will reject this node's certificate: ${problem}`);
    // Node may trust more than its bundled roots, and OpenSSL's trust settings can make any certificate an anchor.
    const isUnknown = ca === undefined ? process.env.NODE_EXTRA_CA_CERTS : ca.includes('TRUSTED CERTIFICATE');
    const problem = isUnknown ? undefined : rootProblem(chain.at(-1) ?? own, trusted, ca !== undefined);
    if (problem !== undefined) {
      logger.warn({}, `peers with the same authorities will reject this node's certificate: ${problem}`);
    }
  } catch (error) {
    logger.warn({ err: error }, "this node's certificate could not be checked");
  }
}

/** Tells the source of the credentials what peers demand of a renewed certificate. */
export function requireUsages(tls: TlsOptions | undefined): void {
  if (tls === undefined || tls.skipVerify || !('current' in tls.credentials)) return;
  for (const usage of neededUsages(tls)) tls.credentials.requireUsage?.(usage);
}

const neededUsages = ({ mutual = true }: TlsOptions) =>
  mutual ? (['serverAuth', 'clientAuth'] as const) : (['serverAuth'] as const);

function certificatesIn(pem: string): X509Certificate[] {
  const blocks = String(pem).match(/-----BEGIN [\w ]*CERTIFICATE-----[^-]+-----END [\w ]*CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

function* usageProblems(own: X509Certificate, tls: TlsOptions): Generator<string> {
  const needed = neededUsages(tls);
  const missing = needed.filter((usage) => !allowsUsage(own, usage));
  if (missing.length === 0) return;
  yield `its extended key usage lacks '${missing.join("' and '")}'. Issue one with '${needed.join("' and '")}'`;
}

function* nameProblems(
  own: X509Certificate,
  id: string,
  { peerNames = defaultPeerNames }: TlsOptions,
): Generator<string> {
  if (isNamed(own, id, peerNames)) return;
  const { dns, uris } = namesIn(own);
  const wanted = peerNames.map((rule) => rule.replaceAll('{id}', id)).join(' or ');
  const rule = suggestedRule(own, id);
  const shared = rule?.includes('{id}') ? '' : ', with which its holder can act as any node';
  const other = rule === undefined ? '' : `, or set peerNames on every node to ['${rule}']${shared}`;
  yield `it is for ${[...dns, ...uris].join(', ') || 'no name'}, but node ${id} needs ${wanted}. Issue one with that name${other}`;
}

const isCurrent = ({ validFrom, validTo }: X509Certificate, now: number): boolean =>
  Date.parse(validFrom) <= now && now <= Date.parse(validTo);

const isSelfSigned = (one: X509Certificate): boolean => one.subject === one.issuer && one.verify(one.publicKey);

const oneLine = (name: string | undefined): string => `'${name?.replaceAll('\n', ', ') ?? ''}'`;

/** The certificate and its issuers, as far as they are known. Among several issuers, a valid one is preferred. */
function chainOf(own: X509Certificate, others: readonly X509Certificate[], now: number): X509Certificate[] {
  if (isSelfSigned(own)) return [own];
  const issuers = others.filter((other) => own.checkIssued(other) && own.verify(other.publicKey));
  const issuer = issuers.find((one) => isCurrent(one, now)) ?? issuers[0];
  if (issuer === undefined) return [own];
  return [
    own,
    ...chainOf(
      issuer,
      others.filter((other) => other !== issuer),
      now,
    ),
  ];
}

function* expired(chain: readonly X509Certificate[], now: number): Generator<string> {
  for (const [depth, one] of chain.entries()) {
    if (isCurrent(one, now)) continue;
    const which = depth === 0 ? 'it' : `its authority ${oneLine(one.subject)}`;
    yield Date.parse(one.validTo) < now
      ? `${which} expired on ${one.validTo}. Renew it`
      : `${which} is not valid before ${one.validFrom}. Check this machine's clock`;
  }
}

/** OpenSSL accepts a chain only if it ends at a self-signed certificate that is trusted. */
function rootProblem(top: X509Certificate, trusted: readonly X509Certificate[], hasCa: boolean): string | undefined {
  const isTrusted = trusted.some(({ raw }) => raw.equals(top.raw));
  if (isTrusted && isSelfSigned(top)) return undefined;
  const issuer = oneLine(top.issuer);
  if (!hasCa) return `no CA file is set, and ${issuer} is not a public root. Set the CA file to the root certificate`;
  if (isTrusted) return `the CA file has ${oneLine(top.subject)}, but not its root. Add the certificate of ${issuer}`;
  if (isSelfSigned(top)) return `its root ${issuer} is not in the CA file. Add it`;
  return `its chain lacks the issuer ${issuer}. Add a root to the CA file, or an intermediate to the certificate file`;
}
