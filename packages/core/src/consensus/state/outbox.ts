import type { Effects, LogWrite } from './effects.js';

type Mutable<T> = { readonly [K in keyof T]: T[K] extends readonly (infer E)[] ? E[] : never };
/** The effects that come as lists. */
type Lists = Mutable<Omit<Effects, 'write' | 'applyTo' | 'again'>>;

/** Not frozen: mixing frozen and ordinary arrays slows the loops that run in every drain. */
const nothing: readonly never[] = [];

/** Empties a list. Most lists are empty in most drains, and those need no allocation. */
function takeAll<T>(list: T[]): readonly T[] {
  return list.length === 0 ? nothing : list.splice(0);
}

/** Effects that have not been drained yet. */
export class Outbox implements Lists {
  readonly messages: Lists['messages'] = [];
  readonly reads: Lists['reads'] = [];
  readonly logReads: Lists['logReads'] = [];
  readonly snapshotsWanted: Lists['snapshotsWanted'] = [];
  readonly chunks: Lists['chunks'] = [];
  readonly snapshotResponses: Lists['snapshotResponses'] = [];
  readonly events: Lists['events'] = [];
  /** Work was deferred to the next drain. */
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
      snapshotResponses: takeAll(this.snapshotResponses),
      events: takeAll(this.events),
      write,
      applyTo,
      again,
    };
  }
}
