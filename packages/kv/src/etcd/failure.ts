import type { EtcdFailed, EtcdFailure } from './types.js';

/** Ends a request. `orFailed` turns it into the result. */
export class Failure extends Error {
  constructor(readonly failure: EtcdFailure) {
    super(failure);
  }
}

export function orFailed<T>(work: () => T): T | EtcdFailed {
  try {
    return work();
  } catch (error) {
    if (error instanceof Failure) return { failure: error.failure };
    throw error;
  }
}
