import type { Effects, LogWrite } from './effects.js';

type Mutable<T> = { readonly [K in keyof T]: T[K] extends readonly (infer E)[] ? E[] : never };
/** The effects that come as lists. */
type Lists = Mutable<Omit<Effects, 'write' | 'applyTo' | 'again'>>;

/** Not frozen: loops over lists of several kinds are slower, and these run at every turn. */
const nothing: readonly never[] = [];

/** Takes everything out of a list. Most turns fill one list or none: an empty one costs nothing. */
function takeAll<T>(list: T[]): readonly T[] {
  return list.length === 0 ? nothing : list.splice(0);
}

/** Everything that inputs have produced and that is not yet taken. */
export class Outbox implements Lists {
  readonly messages: Lists['messages'] = [];
  readonly reads: Lists['reads'] = [];
  readonly logReads: Lists['logReads'] = [];
  readonly snapshotsWanted: Lists['snapshotsWanted'] = [];
  readonly chunks: Lists['chunks'] = [];
  readonly snapshotAnswers: Lists['snapshotAnswers'] = [];
  readonly events: Lists['events'] = [];
  /** Something was put off by one turn. */
  again = false;

  take(write: LogWrite | null, applyTo: number): Effects {
    const { again } = this;
    this.again = false;
    return {
      messages: takeAll(this.messages),
      reads: takeAll(this.reads),
      logReads: takeAll(this.logReads),
      snapshotsWanted: takeAll(this.snapshotsWanted),
      chunks: takeAll(this.chunks),
      snapshotAnswers: takeAll(this.snapshotAnswers),
      events: takeAll(this.events),
      write,
      applyTo,
      again,
    };
  }
}
