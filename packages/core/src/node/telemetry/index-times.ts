interface Mark {
  readonly index: number;
  readonly at: number;
}

const maxMarks = 256;

/**
 * When a growing index passed which value: turns a lag in entries into one in time. There are few marks, the fewer the
 * further back, so that an answer is off by a small part of itself whatever its size.
 */
export class IndexTimes {
  private marks: Mark[] = [];

  look(index: number, now: number): void {
    const last = this.marks.at(-1)?.index ?? 0;
    if (index === last) return;
    // It went back: a log was replaced, and nothing before that counts.
    if (index < last) this.marks = [];
    this.marks.push({ index, at: now });
    if (this.marks.length > maxMarks) this.marks.splice(this.mostExpendable(now), 1);
  }

  /** For how many milliseconds there has been something after `index`; 0 while there is nothing. */
  since(index: number, now: number): number {
    const next = this.marks.find((mark) => mark.index > index);
    return next === undefined ? 0 : Math.max(0, now - next.at);
  }

  /** What the index was at a time; 0 when that was before it was watched. */
  at(time: number): number {
    return this.marks.findLast((mark) => mark.at <= time)?.index ?? 0;
  }

  /** The mark without which the gap is smallest, measured by its age. */
  private mostExpendable(now: number): number {
    const { marks } = this;
    const gapWithout = (i: number): number => (marks[i + 1]!.at - marks[i - 1]!.at) / (1 + now - marks[i]!.at);
    let found = 1;
    for (let i = 2; i < marks.length - 1; i++) if (gapWithout(i) < gapWithout(found)) found = i;
    return found;
  }
}
