import type { Path, Tree } from '../path.js';

/** Where a value was set. */
export interface Origin {
  /** A file, an environment variable, or "the given configuration" for code. */
  readonly source: string;
  readonly line: number | null;
  /** Whether a file has the value in quotes, so that no comma can have ended it. */
  readonly isQuoted?: boolean;
}

/** The values of one source, without defaults. */
export interface Layer {
  readonly values: Tree;
  /** The origin of the value at `path`, or of its closest parent. */
  originOf(path: Path): Origin;
}

/** A problem found while reading, before the schema is applied: "PATH `found`, but must `must`". */
export interface Finding extends Origin {
  /** Empty for the whole file. */
  readonly path: Path;
  readonly found?: string;
  readonly must: string;
  /** Replaces the path as the subject of the message. */
  readonly subject?: string;
  /** The key that was probably meant. */
  readonly nearest?: string;
  /** Default `error`. Warnings and notes say "should", and the configuration is accepted. */
  readonly severity?: 'error' | 'warning' | 'note';
}

export type Report = (finding: Finding) => void;
