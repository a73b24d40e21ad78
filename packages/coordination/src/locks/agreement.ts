/**
 * Ensures that all contenders of a semaphore use the same number of permits. The transaction that adds a contender also
 * checks that the line is empty or has a contender with the same number. A contender with a different number thus never
 * joins, not even briefly, which could mislead a third one.
 */
import { invalidArgument } from '@raft/base/helpers';
import type { KvCondition, KvEntry } from '@raft/kv';

/** The steps that read what `nextProof` needs. */
export function surveyOf(prefix: string, markers: string) {
  return [
    { type: 'range', prefix, limit: 1 },
    { type: 'range', prefix, limit: 1, reverse: true },
    { type: 'count', prefix: markers },
  ] as const;
}

type Page = { readonly entries: readonly KvEntry<unknown>[] };

export function isEmpty(prefix: string): KvCondition<never> {
  return { prefix, count: 0 };
}

/**
 * Chooses the condition for the next attempt to join, from the results of `surveyOf`. It must prove that the line is
 * empty or uses the same number of permits. Throws if the line uses another number.
 *
 * Each contender keeps a key under `markers`, a prefix that includes its number of permits. The condition that a marker
 * exists stays true however fast contenders come and go. Contenders in old data have no marker, so the
 * condition is then that one of their keys still exists.
 */
export function nextProof(
  { prefix, permits, markers }: { readonly prefix: string; readonly permits: number; readonly markers: string },
  [front, back, marked]: readonly [Page, Page, number],
): KvCondition<never> {
  const first = front.entries[0];
  const last = back.entries[0];
  if (first === undefined || last === undefined) return isEmpty(prefix);
  const permitsOf = ({ value }: KvEntry<unknown>): unknown =>
    (value as { permits?: number } | null)?.permits ?? permits;
  // Compare with the first contender's number of permits. The last contender may have a wrong number, because earlier
  // releases join first and check afterwards.
  if (permitsOf(first) !== permits) {
    throw invalidArgument(
      `the semaphore is in use with ${permitsOf(first)} permits, not ${permits}: give the same number, or use another name`,
    );
  }
  if (marked > 0) return { prefix: markers, op: '>', count: 0 };
  const { key, version } = permitsOf(last) === permits ? last : first;
  return { key, version };
}
