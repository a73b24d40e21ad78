/** From this sequence number on, a number's date is `offset` plus the number as microseconds. */
export type DateMark = readonly [from: number, offset: number];

const toleranceMs = 250;
const maxMarks = 256;

/**
 * Tells when a sequence number, such as the id of a job, was given out, so that a job needs no key for its date. The numbers follow
 * the cluster time, so one mark lasts until the cluster stands still or the clock is set. After a restore they run ahead of it, and old
 * marks are thinned out. It is replicated state, but no command's result depends on it.
 */
export class SequenceDates {
  marks: DateMark[] = [];

  /** The numbers from `first` to `last` were given out at this date. */
  note(first: number, last: number, wallTime: number): void {
    const { marks } = this;
    const offset = Math.round(wallTime - last / 1_000);
    if (Math.abs(offset - (marks.at(-1)?.[1] ?? Number.POSITIVE_INFINITY)) <= toleranceMs) return;
    if (marks.push([first, offset]) <= maxMarks) return;
    // Drops the mark whose loss changes ages by the smallest share.
    const losses = marks.map(([from, own], i) =>
      i === 0 || i === maxMarks
        ? Number.POSITIVE_INFINITY
        : Math.abs(marks[i + 1]![1] - marks[i - 1]![1]) / Math.max(1, wallTime - own - from / 1_000),
    );
    marks.splice(losses.indexOf(Math.min(...losses)), 1);
  }

  /** Undefined if no job was ever pushed under application version 3, or waited when that began. */
  dateOf(sequence: number): number | undefined {
    const mark = this.marks.findLast(([from]) => from <= sequence) ?? this.marks[0];
    return mark === undefined ? undefined : Math.round(mark[1] + sequence / 1_000);
  }
}
