import type { Leadership } from '../../consensus/state/leader-state.js';
import { appendTestEntry, storedIndex, type WriteCheckParts } from './write-check.js';

/**
 * A recent no-op of this leader, which shows whose disks work. In an idle cluster, a member with a hung disk responds to
 * heartbeats and counts as caught up.
 */
export class TestEntry {
  #entry: { readonly index: number; readonly at: number; readonly leadership: Leadership | null } | null = null;

  constructor(private readonly parts: WriteCheckParts) {}

  append(now: number): void {
    this.#entry = { index: appendTestEntry(this.parts), at: now, leadership: this.parts.replica.leadership };
  }

  /** Infinity if there is no entry of the current leadership. */
  ageMs(now: number): number {
    return this.#entry?.leadership === this.parts.replica.leadership ? now - this.#entry.at : Infinity;
  }

  isStoredBy(id: string): boolean {
    return this.#entry !== null && storedIndex(this.parts.replica, id) >= this.#entry.index;
  }
}
