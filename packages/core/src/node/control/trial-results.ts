import type { TrialResult } from '../loop/peer-payloads.js';
import type { ContextWith } from '../shared/shared-parts.js';

interface TrialResponse {
  /** The boot id of the member when it was asked. */
  readonly life: string | undefined;
  readonly result: TrialResult | null;
}

interface Survey {
  readonly term: number;
  readonly version: number;
  askedAt: number;
  readonly responses: Map<string, TrialResponse>;
}

/**
 * Keeps this member's last trial of each state machine, and fetches the slow trials of the others.
 *
 * A slow trial can block the leader for so long that it is deposed. Results are shared because each successor would
 * otherwise repeat the trial, and be deposed in turn.
 */
export class TrialResults {
  readonly own = new Map<string, TrialResult>();
  readonly #surveys = new Map<string, Survey>();
  readonly #parts: ContextWith<'peerRpc'>;
  readonly #onComplete: () => void;

  /** `onComplete` is called when all members have responded. */
  constructor(parts: ContextWith<'peerRpc'>, onComplete: () => void) {
    this.#parts = parts;
    this.#onComplete = onComplete;
    parts.peerRpc.on('trial', (_, part: string) => {
      const result = this.own.get(part);
      // Only slow trials are reported. The leader can repeat a quick one itself, on its more recent state.
      if (result === undefined || result.durationMs < parts.options.heartbeatIntervalMs) return null;
      return { ...result, endedAt: result.endedAt - parts.clock.now() };
    });
  }

  /**
   * The results of the other members' slow trials. Each member is asked once per term, and again after it has
   * restarted, perhaps with a corrected migration. Null until all have responded, because a silent member may still be
   * blocked by its trial.
   */
  ofOthers(part: string, version: number): readonly TrialResult[] | null {
    const { replica, clock, options } = this.#parts;
    let survey = this.#surveys.get(part);
    if (survey?.term !== replica.term || survey.version !== version) {
      survey = { term: replica.term, version, askedAt: Number.NEGATIVE_INFINITY, responses: new Map() };
      this.#surveys.set(part, survey);
    }
    const silent = this.#silentIn(survey);
    if (silent.length === 0) {
      const results = replica.others().map((id) => survey.responses.get(id)!.result);
      return results.filter((result): result is TrialResult => result?.version === version);
    }
    if (clock.now() - survey.askedAt >= options.electionTimeoutMaxMs) {
      survey.askedAt = clock.now();
      for (const id of silent) this.#ask(id, part, survey);
    }
    return null;
  }

  #silentIn({ responses }: Survey): string[] {
    return this.#parts.replica
      .others()
      .filter((id) => !responses.has(id) || responses.get(id)!.life !== this.#lifeOf(id));
  }

  #lifeOf(id: string): string | undefined {
    return this.#parts.replica.leadership?.progress.get(id)?.life;
  }

  #ask(id: string, part: string, survey: Survey): void {
    const { peerRpc, clock } = this.#parts;
    const life = this.#lifeOf(id);
    const responded = (result: TrialResult | null): void => {
      survey.responses.set(id, { life, result: result && { ...result, endedAt: clock.now() + result.endedAt } });
      if (this.#silentIn(survey).length === 0) clock.defer(this.#onComplete);
    };
    peerRpc.ask(id, 'trial', part, responded);
  }
}
