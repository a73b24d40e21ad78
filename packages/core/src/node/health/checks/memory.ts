import type { HealthProbe } from '../../../api/health.js';
import type { NodeContext } from '../../context/context.js';

const MiB = 1024 ** 2;

/**
 * Reports `degraded` if the log and its queues use more than `maxMemoryBytes`. Proposals are rejected at that limit, so
 * usage should not exceed it.
 */
export function memoryCheck({ options }: NodeContext, memory: { readonly bytes: number }): HealthProbe {
  return () => {
    const { bytes } = memory;
    const message = `the log and its queues use ${Math.ceil(bytes / MiB)} of ${Math.ceil(options.maxMemoryBytes / MiB)} MiB`;
    if (bytes <= options.maxMemoryBytes) return { level: 'healthy', message };
    return {
      level: 'degraded',
      message,
      nextStep: 'reduce the write rate, keep fewer entries in memory, or raise maxMemoryBytes',
    };
  };
}
