import type { HealthFinding } from '../../api/health.js';
import type { Logger } from '../../contracts/logger.js';
import type { StateMachine } from '../../contracts/state-machine.js';

type Usage = ReturnType<NonNullable<StateMachine['quotaUsage']>>;

interface QuotaParts {
  readonly stateMachine: Pick<StateMachine, 'quotaUsage'>;
  readonly logger: Logger;
}

/** From this share of the quota on, the node is `degraded`. */
const warningShare = 0.8;
const nextStep = 'delete keys, or give the members more heap; if the quota was set explicitly, raise it';

/** Reports the size of the state against its quota, for a state machine that has one. */
export class QuotaMonitor {
  private hasWarned = false;

  constructor(private readonly parts: QuotaParts) {}

  /** Undefined without a quota. A state machine that cannot tell must not stop the node, or its statistics. */
  get usage(): Usage | undefined {
    try {
      return this.parts.stateMachine.quotaUsage?.();
    } catch {
      return undefined;
    }
  }

  /** A full state is only `degraded`: the node must keep its traffic, since reads and deletes go on, and every member is as full. */
  finding(): HealthFinding | null {
    const { usage } = this;
    if (usage === undefined) return null;
    const { bytes, quotaBytes } = usage;
    const size = `the state takes ${sizeText(bytes)}, ${Math.floor((100 * bytes) / quotaBytes)} % of its quota of ${sizeText(quotaBytes)}`;
    if (bytes < quotaBytes * warningShare) return { level: 'healthy', message: size };
    const effect =
      bytes < quotaBytes
        ? 'writes that would exceed it are rejected'
        : 'writes that grow it are rejected. Nothing is lost, and reads and deletes go on';
    return { level: 'degraded', message: `${size}: ${effect}`, nextStep };
  }

  /** Logs a full state once, and again only after it has had room. This tells the operator of an upgraded cluster that is too large. */
  poll(): void {
    const { usage } = this;
    if (usage === undefined) return;
    const { bytes, quotaBytes } = usage;
    if (!this.hasWarned && bytes >= quotaBytes) {
      this.hasWarned = true;
      this.parts.logger.warn({ bytes, quotaBytes }, `${this.finding()?.message}. Next: ${nextStep}`);
    } else if (this.hasWarned && bytes < quotaBytes * warningShare) {
      this.hasWarned = false;
      this.parts.logger.info({ bytes, quotaBytes }, 'the state is below its quota again');
    }
  }
}

function sizeText(bytes: number): string {
  return bytes < 1024 ** 2 ? `${(bytes / 1024).toFixed(1)} KiB` : `${(bytes / 1024 ** 2).toFixed(1)} MiB`;
}
