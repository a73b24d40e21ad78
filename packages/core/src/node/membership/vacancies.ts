import { statusOf } from '../loop/failure-detector.js';
import { isAtLimit } from './changes.js';
import { TestEntry } from './test-entry.js';
import type { WriteCheckParts } from './write-check.js';
import { bestForVacancy, type MemberFacts } from './zones.js';

export interface VacanciesParts extends WriteCheckParts {
  readonly memberFacts: MemberFacts;
}

/** Runs on the leader. If more learners wait than `maxVoters` admits, it gives a vacant vote to the zone with the fewest. */
export class Vacancies {
  readonly #test: TestEntry;

  constructor(private readonly parts: VacanciesParts) {
    this.#test = new TestEntry(parts);
  }

  /**
   * Which of the `ready` learners to promote now. `waiting` also has the healthy learners that are not ready yet. Those
   * in the leader's own zone are always the first to be heard, so a better zone gets one election timeout to follow.
   */
  candidates(ready: readonly string[], waiting: readonly string[], now: number): readonly string[] {
    const { replica, options, memberFacts } = this.parts;
    const { voters } = replica.configuration;
    const isContested = waiting.length > 1 && isAtLimit(voters.length + waiting.length - 1, options);
    if (ready.length === 0 || !isContested || waiting.every((id) => memberFacts.zoneOf(id) === undefined)) return ready;
    if (this.#test.ageMs(now) >= 2 * options.electionTimeoutMinMs) this.#test.append(now);
    const active = voters.filter((id) => statusOf(replica, id, now) === 'active');
    const bestOf = (ids: readonly string[]): readonly string[] =>
      bestForVacancy(ids, active, voters.length + 1, memberFacts);
    const working = ready.filter((id) => this.#test.isStoredBy(id));
    if (this.#test.ageMs(now) < options.electionTimeoutMinMs) {
      return bestOf(waiting).filter((id) => working.includes(id));
    }
    // If every disk is too slow for the test, a vote in any zone is better than none.
    return working.length > 0 ? bestOf(working) : ready;
  }
}
