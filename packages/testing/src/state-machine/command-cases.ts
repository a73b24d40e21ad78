import { CommandRejected, RaftError, type StateMachine } from '@raft/core';
import { canonical, display } from '../linearizability/canonical.js';
import { answerOf, difference } from './answers.js';
import { type Cases, commandsPerCase, type Samples } from './samples.js';
import { withShiftedClock } from './shifted-clock.js';
import { apply, digestOf, mustEqual, outcome, rejectedPrefix } from './steps.js';

/** How many of the first commands the tests follow step by step, with all queries after each. */
const steps = 60;

/** A value that a state machine has returned, and its text at that time. */
interface Returned {
  readonly what: string;
  readonly value: unknown;
  readonly text: string;
}

/** The tests of `apply`, `query` and `digest`. */
export function commandCases<C, R, Q, A>(samples: Samples<C, R, Q, A>): Cases {
  const { subject } = samples;
  return {
    'gives the same results for the same commands': async () => {
      const what = 'two instances differ after the same commands. Use no clock, randomness or shared variable';
      const one = subject.create();
      const other = subject.create();
      const copies = samples.commands(1);
      for (const [i, command] of samples.commands(1).entries()) {
        // Shift only some commands: a duration with both ends shifted would still agree.
        const run = (): Promise<string> => outcome(other, copies[i]!, i + 1);
        const there = i % 2 === 0 ? await run() : await withShiftedClock(run);
        mustEqual(await outcome(one, command, i + 1), there, `${what}. The result of command ${i + 1}`);
      }
      mustEqual(await samples.answers(one), await samples.answers(other), `${what}. The answers`);
      await mustAnswer(one, subject.queries);
    },

    'is not changed by queries': async () => {
      const what = 'query() changes the state, but only one node runs a query';
      // Only a query for a missing record shows that `query` creates it.
      for (const count of [0, commandsPerCase]) {
        const machine = await samples.applied(2, count);
        const digest = digestOf(machine);
        mustEqual(await samples.answers(machine), await samples.answers(machine), what);
        mustEqual(digest, digestOf(machine), `${what}. The digest`);
        // Also catches a query whose side effect shows only in later commands.
        const unasked = await samples.applied(2, count);
        mustEqual(await samples.continue(unasked, 10), await samples.continue(machine, 10), what);
      }
    },

    'returns results and answers that later commands do not change': async () => {
      const machine = subject.create();
      const results: Returned[] = [];
      let answers: Returned[] = [];
      for (const [i, command] of samples.commands(17).slice(0, steps).entries()) {
        const result = await apply(machine, command, i + 1).catch(reasonOf);
        for (const earlier of [...results, ...answers]) mustBeUnchanged(earlier);
        // Only the latest answers are kept, because there may be thousands of queries.
        answers = [];
        results.push({ what: `the result of apply() for command ${i + 1}`, value: result, text: canonical(result) });
        for (const query of subject.queries) {
          const value = await answerOf(machine, query);
          answers.push({ what: `the answer of query() to ${display(query)}`, value, text: canonical(value) });
        }
      }
    },

    'changes its digest when its answers change, if it has digest()': async () => {
      const machine = subject.create();
      let before = { digest: digestOf(machine), answers: await samples.answers(machine) };
      let missed: string | undefined;
      for (const [i, command] of samples.commands(18).slice(0, steps).entries()) {
        const shown = display(command);
        const isRejected = (await outcome(machine, command, i + 1)).startsWith(rejectedPrefix);
        const after = { digest: digestOf(machine), answers: await samples.answers(machine) };
        if (after.digest !== '' && after.digest === before.digest && after.answers !== before.answers) {
          // If even a rejected command changes the answers, they show the log's index or time, which no digest needs.
          if (isRejected) return;
          const change = difference(before.answers, after.answers);
          missed ??= `digest() stayed ${after.digest} although the command ${shown} changed an answer (${change})`;
        }
        before = after;
      }
      const next =
        'Members that differ would go unnoticed: let the digest follow every change of every record, and of a log index that answers show';
      if (missed !== undefined) throw new Error(`${missed}. ${next}`);
    },
  };
}

/** If every query throws, all states look alike, and the other tests would pass whatever the state machine does. */
async function mustAnswer<Q>(
  machine: Pick<StateMachine<never, unknown, Q>, 'query'>,
  queries: readonly Q[],
): Promise<void> {
  const errors: unknown[] = [];
  for (const query of queries) {
    try {
      await machine.query(query);
      return;
    } catch (error) {
      errors.push(error);
    }
  }
  const [cause] = errors;
  if (errors.length > 0) throw new Error(`query() threw for every query: ${RaftError.from(cause).message}`, { cause });
}

/** The caller gets the reason of a rejection as it gets a result. */
function reasonOf(error: unknown): unknown {
  if (error instanceof CommandRejected) return error.reason;
  throw error;
}

function mustBeUnchanged({ what, value, text }: Returned): void {
  const now = canonical(value);
  if (now === text) return;
  const next = 'Its caller would see the effects of later commands: return a copy, or never change a stored record';
  throw new Error(`${what} changed after a later command: ${text} became ${now}. ${next}`);
}
