import { RaftError, type StateMachine } from '@raft/core';
import { canonical } from '../linearizability/canonical.js';
import type { StateMachineSubject } from './subject.js';

interface Queried<Q, A> {
  query(query: Q): A | Promise<A>;
}

/** A query may throw, as for a record that does not exist. Its error is then its answer. */
export async function answerOf<Q, A>(machine: Queried<Q, A>, query: Q): Promise<A | { readonly throws: string }> {
  try {
    const answer = await machine.query(query);
    if (answer instanceof Error) throw answer;
    return answer;
  } catch (error) {
    return { throws: RaftError.from(error).message };
  }
}

/** The observable state as one text: the results of all sample queries, and a hash of a definition's steps. */
export async function answersOf<C, R, Q, A>(
  machine: Queried<Q, A> & Pick<StateMachine<C>, 'raftHooks'>,
  { queries }: Pick<StateMachineSubject<C, R, Q, A>, 'queries'>,
): Promise<string> {
  const answers: string[] = [];
  for (const query of queries) answers.push(`${canonical(query)} → ${canonical(await answerOf(machine, query))}`);
  const effects = machine.raftHooks?.effectsHash?.() ?? 0;
  if (effects !== 0) answers.push(`the hash of all steps and failed timers → ${effects}`);
  return answers.join('\n');
}

/** The first line in which two texts of answers differ. */
export function difference(expected: string, actual: string): string {
  const left = expected.split('\n');
  const right = actual.split('\n');
  const at = left.findIndex((line, i) => line !== right[i]);
  return `${left[at] ?? 'nothing'} became ${right[at] ?? 'nothing'}`;
}

/** A 32-bit hash of a text. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash | 0;
}
