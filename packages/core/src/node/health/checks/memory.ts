import type { HealthProbe } from '@raft/base';
import { sizeText } from '@raft/base/internal';
import type { NodeContext } from '../../context/context.js';

/**
 * Reports `degraded` if the log and its queues use more than `maxMemoryBytes`. Proposals are rejected at that limit, so
 * usage should not exceed it.
 */
export function memoryCheck({ options }: NodeContext, memory: { readonly bytes: number }): HealthProbe {
  return () => {
    const { bytes } = memory;
    const message = `the log and its queues use ${sizeText(bytes)} of ${sizeText(options.maxMemoryBytes)}`;
    if (bytes <= options.maxMemoryBytes) return { level: 'healthy', message };
    return {
      level: 'degraded',
      message,
      nextStep: 'reduce the write rate, keep fewer entries in memory, or raise maxMemoryBytes',
    };
  };
}
