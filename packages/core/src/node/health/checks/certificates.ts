import { X509Certificate } from 'node:crypto';
import type { Clock } from '../../../contracts/clock.js';
import type { Transport } from '../../../contracts/transport.js';
import type { HealthProbe } from '../types.js';

const dayMs = 86_400_000;
const nextStep = 'renew the certificate; a running node takes over the new one';

/** A certificate that ends within two weeks is `degraded`, one that has ended or not begun `unhealthy`. */
export function certificatesCheck(transport: Transport, clock: Clock): HealthProbe {
  return () => {
    const pem = transport.certificate?.() ?? null;
    if (pem === null) return null;
    const { validFrom, validTo } = new X509Certificate(pem);
    if (Date.parse(validFrom) > clock.wallNow()) {
      const message = `this node's certificate is not valid before ${validFrom}`;
      return {
        level: 'unhealthy',
        message,
        nextStep: "correct this machine's clock, or use a certificate that is valid now",
      };
    }
    const days = Math.floor((Date.parse(validTo) - clock.wallNow()) / dayMs);
    if (days < 0) return { level: 'unhealthy', message: `this node's certificate expired on ${validTo}`, nextStep };
    const message = `this node's certificate is valid for ${days} more days, until ${validTo}`;
    return days < 14 ? { level: 'degraded', message, nextStep } : { level: 'healthy', message };
  };
}
