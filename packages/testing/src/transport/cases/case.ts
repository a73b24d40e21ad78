import type { Need } from '../fixture.js';
import type { TestCluster } from '../test-cluster.js';

/** One guarantee of the contract, and its test. */
export interface Case {
  readonly name: string;
  /** Left out for a transport without one of these. */
  readonly needs?: readonly Need[];
  /** Why the case cannot run on this machine; undefined when it can. */
  missing?(): string | undefined;
  run(cluster: TestCluster): Promise<void>;
}
