import type { RaftState } from '../state/raft-state.js';

/** Advances the commit index to `index`. It never decreases. */
export function commitTo(replica: RaftState, index: number): void {
  if (index <= replica.commit) return;
  replica.commit = index;
  const { configuration, index: configurationIndex } = replica.log.configurationAt(index);
  if (configurationIndex <= replica.committedConfigurationIndex) return;
  replica.committedConfiguration = configuration;
  replica.committedConfigurationIndex = configurationIndex;
  replica.emit({ type: 'configurationCommitted', index: configurationIndex });
}
