interface Mark {
  readonly index: number;
  readonly at: number;
}

const maxMarks = 256;

/**
 * Records when a growing index passed each value, to convert a lag in entries into a lag in time. Older marks are
 * sparser, which keeps the relative error small.
 */
export class IndexTimes {
  private marks: Mark[] = [];

  poll(index: number, now: number): void {
    const last = this.marks.at(-1)?.index ?? 0;
    if (index === last) return;
    // The index decreased because the log was replaced, so earlier marks are invalid.
    if (index < last) this.marks = [];
    this.marks.push({ index, at: now });
    if (this.marks.length > maxMarks) this.marks.splice(this.mostExpendable(now), 1);
  }

  /** Milliseconds since the index passed `index`; 0 if it has not. */
  since(index: number, now: number): number {
    const next = this.marks.find((mark) => mark.index > index);
    return next === undefined ? 0 : Math.max(0, now - next.at);
  }

  /** The index at `time`; 0 before the first mark. */
  at(time: number): number {
    return this.marks.findLast((mark) => mark.at <= time)?.index ?? 0;
  }

  /** The mark whose removal leaves the smallest gap relative to its age. */
  private mostExpendable(now: number): number {
    const { marks } = this;
    const gapWithout = (i: number): number => (marks[i + 1]!.at - marks[i - 1]!.at) / (1 + now - marks[i]!.at);
    let found = 1;
    for (let i = 2; i < marks.length - 1; i++) if (gapWithout(i) < gapWithout(found)) found = i;
    return found;
  }
}
