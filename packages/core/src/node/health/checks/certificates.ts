import { X509Certificate } from 'node:crypto';
import type { HealthFinding, HealthProbe, TlsListener } from '@raft/base';
import { having } from '@raft/base/internal';
import type { NodeContext } from '../../context/context.js';
import { worstOf } from '../tracker.js';

interface Finding extends HealthFinding {
  /**
   * Identifies the finding, so that it is logged once. Unlike `message`, it does not contain the remaining time, and so
   * changes only with the certificate's state.
   */
  readonly key: string;
}

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const renewOwn = 'renew the certificate; a running node reloads it';
const renewIssuer = 'have every node trust a new authority, then issue new certificates from it';

/**
 * Checks the certificates that the transport and the listeners serve now, with their issuers, and logs each problem
 * once. A problem with a listener's certificate is `degraded` at worst: the node still replicates, and clients that do
 * not verify still connect.
 */
export function certificatesCheck(
  { transport, clock, logger }: NodeContext,
  listeners: Iterable<TlsListener> = [],
): HealthProbe {
  let logged: readonly string[] = [];
  return () => {
    const now = clock.wallNow();
    const served = [...listeners].flatMap(({ name, credentials }): Finding[] => {
      const { cert, ca } = 'current' in credentials ? credentials.current : credentials;
      const found = worstInChain(`the certificate of ${name}`, cert, ca, now);
      return found.map((one) => (one.level === 'unhealthy' ? { ...one, level: 'degraded' } : one));
    });
    const own = worstInChain(
      "this node's certificate",
      having(transport, 'certificate')?.certificate(),
      having(transport, 'authorities')?.authorities(),
      now,
    );
    // Remove duplicates: certificates often share an authority, which should be reported only once.
    const findings = [...own, ...served].filter((one, i, all) => all.findIndex(({ key }) => key === one.key) === i);
    const problems = findings.filter(({ level }) => level !== 'healthy');
    for (const { key, message, nextStep } of problems) {
      if (!logged.includes(key)) logger.warn({}, `${message}: ${nextStep}`);
    }
    logged = problems.map(({ key }) => key);
    // The source of the credentials logs a revocation or a rejection itself.
    if (having(transport, 'isCertificateRevoked')?.isCertificateRevoked() === true) {
      problems.push(revoked("this node's certificate"));
    }
    for (const { name, credentials } of listeners) {
      if ('current' in credentials && credentials.isRevoked === true) {
        problems.push(revoked(`the certificate of ${name}`));
      }
    }
    const ofListeners = [...listeners].map(({ credentials }) =>
      'current' in credentials ? credentials.problem : null,
    );
    problems.push(
      ...rejections([
        having(transport, 'certificateProblem')?.certificateProblem(),
        ...ofListeners.map((one) => one?.message),
      ]),
    );
    return findings.length === 0 ? null : combined(problems.length > 0 ? problems : findings);
  };
}

function combined(findings: readonly Finding[]): HealthFinding {
  const level = worstOf(findings.map((one) => one.level));
  const message = findings.map((one) => one.message).join('; ');
  const nextStep = [...new Set(findings.map((one) => one.nextStep))].join('; ');
  return level === 'healthy' ? { level, message } : { level, message, nextStep };
}

type Pem = string | null | undefined;

/** The worst finding about the first certificate of `chain` and its issuers; none without a certificate. */
function worstInChain(name: string, chain: Pem, authorities: Pem, now: number): Finding[] {
  const [own, ...intermediates] = parse(chain);
  if (own === undefined) return [];
  return [worse(validity(own, name, renewOwn, now), worstIssuer(own, parse(authorities), intermediates, now))];
}

/**
 * The worst finding on the path from `issued` to an authority; none if no issuer is known. There are several issuers
 * during a rotation, and with a cross-signed root. Like OpenSSL, it looks at the chain only if no issuer is trusted,
 * takes the first valid one, and tries no other if that path ends badly.
 */
function worstIssuer(
  issued: X509Certificate,
  trusted: readonly X509Certificate[],
  sent: readonly X509Certificate[],
  now: number,
): Finding | undefined {
  if (issued.checkIssued(issued)) return undefined;
  const isIssuer = (other: X509Certificate): boolean => issued.checkIssued(other);
  const without = (all: readonly X509Certificate[]) => all.filter((other) => !isIssuer(other));
  const [best] = (trusted.some(isIssuer) ? trusted : sent)
    .filter(isIssuer)
    .map((issuer) => ({ issuer, finding: validity(issuer, `the certificate of ${nameOf(issuer)}`, renewIssuer, now) }))
    .sort((a, b) => severity(a.finding) - severity(b.finding));
  return best && worse(best.finding, worstIssuer(best.issuer, without(trusted), without(sent), now));
}

function revoked(name: string): Finding {
  const message = `${name} is revoked`;
  return { level: 'degraded', message, nextStep: renewOwn, key: message };
}

/** Ports often share their files, so each problem is named once. */
function rejections(problems: readonly (string | null | undefined)[]): Finding[] {
  return [...new Set(problems)].flatMap((problem) => {
    if (typeof problem !== 'string') return [];
    const message = `the previous files stay in use, because the new ones are rejected (${problem})`;
    return [{ level: 'degraded', message, nextStep: 'correct the files; a running node reloads them', key: message }];
  });
}

const severity = ({ level }: HealthFinding): number => ['healthy', 'degraded', 'unhealthy'].indexOf(level);

const worse = (one: Finding, other: Finding = one): Finding => (severity(other) > severity(one) ? other : one);

const nameOf = ({ subject = 'without a name' }: X509Certificate): string =>
  `the authority ${subject.replaceAll('\n', ', ')}`;

function parse(pem: Pem): X509Certificate[] {
  // `pem` may be a Buffer despite its type: Node's TLS servers accept one, so JavaScript programs pass one.
  const blocks = String(pem).match(/-----BEGIN (TRUSTED |)CERTIFICATE-----[^-]+-----END \1CERTIFICATE-----/g) ?? [];
  return blocks.flatMap((block) => {
    try {
      return new X509Certificate(block);
    } catch {
      // Skip a corrupt PEM block. TLS still works if it follows the intact authorities, so it must not make the node
      // unhealthy.
      return [];
    }
  });
}

/**
 * A certificate is `degraded` in its last 14 days or the last sixth of its lifetime, whichever is shorter. So a 24-hour
 * certificate that is renewed after 12 or 16 hours causes a warning only if the renewal has failed.
 */
function validity({ validFrom, validTo }: X509Certificate, name: string, nextStep: string, now: number): Finding {
  const start = Date.parse(validFrom);
  const end = Date.parse(validTo);
  if (start > now) {
    const message = `${name} is not valid before ${validFrom}`;
    const advice = "correct this machine's clock, or use a certificate that is valid now";
    return { level: 'unhealthy', message, nextStep: advice, key: message };
  }
  if (end < now) {
    const message = `${name} expired on ${validTo}`;
    return { level: 'unhealthy', message, nextStep, key: message };
  }
  const found = { message: `${name} is valid for ${timeLeft(end - now)}, until ${validTo}`, key: `${name} ${validTo}` };
  const isEnding = end - now < Math.min(14 * dayMs, (end - start) / 6);
  return isEnding ? { level: 'degraded', nextStep, ...found } : { level: 'healthy', ...found };
}

function timeLeft(ms: number): string {
  if (ms >= 2 * dayMs) return `${Math.floor(ms / dayMs)} more days`;
  if (ms >= 2 * hourMs) return `${Math.floor(ms / hourMs)} more hours`;
  return ms >= 2 * minuteMs ? `${Math.floor(ms / minuteMs)} more minutes` : `${Math.floor(ms / 1_000)} more seconds`;
}
