import { defaultTuning, type OptionChange, type OptionChanges, type RaftTuning } from '@raft/base';
import { tuningEntries } from '@raft/base/internal';
import { type RaftNodeOptions, type ResolvedOptions, resolveOptions } from './options.js';
import { tuningRules } from './tuning-ranges.js';

/** A node's options as one shared object. Run-time changes are made in place, so every component sees them. */
export class LiveOptions<C, R, Q, A> {
  readonly current: ResolvedOptions<C, R, Q, A>;

  constructor(private given: RaftNodeOptions<C, R, Q, A>) {
    this.current = resolveOptions(given);
  }

  /**
   * Applies `partial` and returns the changes. Throws `RAFT_INVALID_CONFIG` with every problem, including options that
   * need a restart.
   */
  change(partial: Partial<RaftTuning>): OptionChanges {
    const unknown = Object.keys(partial ?? {}).filter((name) => !Object.hasOwn(defaultTuning, name));
    const given = { ...this.given, ...partial };
    // The cache size is derived from the memory limit only when the node is created.
    const { logCacheBytes = this.current.logCacheBytes } = given;
    const next = resolveOptions({ ...given, logCacheBytes }, false);
    const changed = tuningEntries.filter(([name]) => next[name] !== this.current[name]);
    const problems = [
      ...unknown.map((name) => `${name} is not an option that can be changed`),
      ...changed.filter(([, option]) => !option.live).map(([name]) => `${name} needs a restart`),
    ];
    if (problems.length > 0) throw tuningRules.invalid(problems, false);
    this.given = given;
    const changes: { [name: string]: OptionChange } = {};
    for (const [name] of changed) {
      changes[name] = { from: this.current[name], to: next[name] };
      Object.assign(this.current, { [name]: next[name] });
    }
    return changes;
  }
}
