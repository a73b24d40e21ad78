import type { Change } from './change.js';
import { contains, type KeyRange } from './key-range.js';

interface PagedRead {
  readonly range: KeyRange;
  /** The position in the history of the first change that the read does not see. */
  readonly position: number;
}

const maxReads = 128;

/**
 * Tracks this member's recent range reads that span several pages. Their later pages may need values that have been
 * overwritten since, so the history drops those values last.
 */
export class PagedReads {
  readonly #reads: PagedRead[] = [];

  /** Records that a page was read. */
  note(range: KeyRange, position: number, hasMore: boolean): void {
    const at = this.#reads.findIndex((read) => read.position === position && read.range.end === range.end);
    // Keep the range of the first page, because other readers may still be at earlier pages of it.
    const known = at >= 0 && this.#reads[at]!.range.start <= range.start ? this.#reads.splice(at, 1)[0] : undefined;
    if (hasMore || known !== undefined) this.#reads.push(known ?? { range, position });
    if (this.#reads.length > maxReads) this.#reads.shift();
  }

  /** Whether a paged read may still need the value that this change replaced. */
  need({ key, previous }: Change, position: number): boolean {
    const written = previous!.position;
    return this.#reads.some(
      (read) => written < read.position && read.position <= position && contains(read.range, key),
    );
  }
}
