/** How far the database and its write-ahead log were synced. */
export interface SyncMark {
  /** `backfilled`: the frames are in the database file as well. `closed`: any log is from a version without a sync mark. */
  readonly state: (typeof states)[number];
  /** The database file has at least this epoch once the frames are in it. */
  readonly epoch: number;
  /** The database file's change counter. */
  readonly changeCounter: number;
  /** The generation of the log. */
  readonly salts: readonly [number, number];
  /** Synced frames of that generation. */
  readonly frames: number;
  /** Synced transactions that follow those frames. */
  readonly commits: number;
}

const states = ['open', 'backfilled', 'closed'] as const;

export function encodeMark({ state, epoch, changeCounter, salts, frames, commits }: SyncMark): number[] {
  return [states.indexOf(state), epoch, changeCounter, salts[0], salts[1], frames, commits];
}

export function decodeMark(fields: readonly number[] | undefined): SyncMark | undefined {
  if (fields === undefined) return undefined;
  const [state = 0, epoch = 0, changeCounter = 0, salt1 = 0, salt2 = 0, frames = 0, commits = 0] = fields;
  return { state: states[state] ?? 'open', epoch, changeCounter, salts: [salt1, salt2], frames, commits };
}
