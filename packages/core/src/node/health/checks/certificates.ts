import { X509Certificate } from 'node:crypto';
import type { HealthFinding, HealthProbe } from '../../../api/health.js';
import type { NodeContext } from '../../context/context.js';

const dayMs = 86_400_000;
const renewOwn = 'renew the certificate; a running node reloads it';
const renewIssuer = 'have every node trust a new authority, then issue new certificates from it';

/**
 * A certificate that expires within two weeks is `degraded`; one that has expired or is not yet valid is `unhealthy`.
 * Checks the node's own certificate and each of its issuers.
 */
export function certificatesCheck({ transport, clock }: NodeContext): HealthProbe {
  return () => {
    const [own, ...intermediates] = parse(transport.certificate?.());
    if (own === undefined) return null;
    const now = clock.wallNow();
    const findings = [validity(own, "this node's certificate", renewOwn, now)];
    let others = [...intermediates, ...parse(transport.authorities?.())];
    for (let issued = own; !issued.checkIssued(issued); ) {
      // During a rotation there are several issuers: one valid issuer is enough.
      const issuers = others.filter((other) => issued.checkIssued(other));
      const [best] = issuers
        .map((issuer) => ({
          issuer,
          finding: validity(issuer, `the certificate of ${nameOf(issuer)}`, renewIssuer, now),
        }))
        .sort((a, b) => severity(a.finding) - severity(b.finding));
      if (best === undefined) break;
      findings.push(best.finding);
      others = others.filter((other) => !issuers.includes(other));
      issued = best.issuer;
    }
    return findings.reduce((worst, finding) => (severity(finding) > severity(worst) ? finding : worst));
  };
}

const severity = ({ level }: HealthFinding): number => ['healthy', 'degraded', 'unhealthy'].indexOf(level);

const nameOf = ({ subject = 'without a name' }: X509Certificate): string =>
  `the authority ${subject.replaceAll('\n', ', ')}`;

function parse(pem: string | null | undefined): X509Certificate[] {
  const blocks = pem?.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

function validity({ validFrom, validTo }: X509Certificate, name: string, nextStep: string, now: number): HealthFinding {
  if (Date.parse(validFrom) > now) {
    return {
      level: 'unhealthy',
      message: `${name} is not valid before ${validFrom}`,
      nextStep: "correct this machine's clock, or use a certificate that is valid now",
    };
  }
  const days = Math.floor((Date.parse(validTo) - now) / dayMs);
  if (days < 0) return { level: 'unhealthy', message: `${name} expired on ${validTo}`, nextStep };
  const message = `${name} is valid for ${days} more days, until ${validTo}`;
  return days < 14 ? { level: 'degraded', message, nextStep } : { level: 'healthy', message };
}
