import type { ClusterWarning, HealthProbe } from '@raft/base';

/** Reports where the configured or discovered peers disagree with the stored membership; absent while they agree. */
export function membershipCheck(agreement: { readonly warnings: readonly ClusterWarning[] }): HealthProbe {
  return () => {
    const { warnings } = agreement;
    if (warnings.length === 0) return null;
    return {
      level: warnings.some(({ level }) => level === 'degraded') ? 'degraded' : 'healthy',
      message: warnings.map(({ message }) => message).join('; '),
      nextStep: warnings.map(({ nextStep }) => nextStep).join('; '),
    };
  };
}
