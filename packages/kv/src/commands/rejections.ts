import { CommandRejected } from '@raft/core';

export function invalid(problem: string): CommandRejected {
  return new CommandRejected(problem, { code: 'INVALID_COMMAND', problem });
}

export function leaseExpired(lease: string): CommandRejected {
  return new CommandRejected(`lease ${lease} has expired or was revoked`, { code: 'LEASE_EXPIRED', lease });
}
