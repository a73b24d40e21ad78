/** Converts sequence numbers to dates: a number `n` from `from` on was issued at `offset + n / 1000` ms since 1970. */
export type DateMark = readonly [from: number, offset: number];

const toleranceMs = 250;
const maxMarks = 256;

/**
 * Maps a sequence number, such as a job id, to the date on which it was issued, so that jobs need not store that date.
 *
 * Sequence numbers follow the cluster time, so one mark stays valid until the cluster is down or the wall clock is set.
 * After a restore they run ahead of the cluster time, which needs more marks, so old marks are thinned out. The marks
 * are replicated state, but no command's result depends on them.
 */
export class SequenceDates {
  marks: DateMark[] = [];

  /** Records that the numbers from `first` to `last` were issued at `wallTime`. */
  note(first: number, last: number, wallTime: number): void {
    const { marks } = this;
    const offset = Math.round(wallTime - last / 1_000);
    if (Math.abs(offset - (marks.at(-1)?.[1] ?? Number.POSITIVE_INFINITY)) <= toleranceMs) return;
    if (marks.push([first, offset]) <= maxMarks) return;
    // Drop the mark whose removal causes the smallest relative error in the ages of jobs.
    const losses = marks.map(([from, own], i) =>
      i === 0 || i === maxMarks
        ? Number.POSITIVE_INFINITY
        : Math.abs(marks[i + 1]![1] - marks[i - 1]![1]) / Math.max(1, wallTime - own - from / 1_000),
    );
    marks.splice(losses.indexOf(Math.min(...losses)), 1);
  }

  /** The date of a sequence number. Undefined if the map has had no job since it reached application version 3. */
  dateOf(sequence: number): number | undefined {
    const mark = this.marks.findLast(([from]) => from <= sequence) ?? this.marks[0];
    return mark === undefined ? undefined : Math.round(mark[1] + sequence / 1_000);
  }
}
