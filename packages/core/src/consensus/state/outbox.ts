import type { Effects, LogWrite } from './effects.js';

type Mutable<T> = { readonly [K in keyof T]: T[K] extends readonly (infer E)[] ? E[] : never };
/** The effects that come as lists. */
type Lists = Mutable<Omit<Effects, 'write' | 'applyTo' | 'again'>>;

/**
 * A shared empty array. It is not frozen: mixing frozen and ordinary arrays slows the loops that run in every drain.
 */
const nothing: readonly never[] = [];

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

  /** Returns and clears the effects. Empty lists, which are the common case, are not reallocated. */
  take(write: LogWrite | null, applyTo: number): Effects {
    const { messages, reads, logReads, snapshotsWanted, chunks, snapshotResponses, events, again } = this;
    this.again = false;
    return {
      messages: messages.length === 0 ? nothing : messages.splice(0),
      reads: reads.length === 0 ? nothing : reads.splice(0),
      logReads: logReads.length === 0 ? nothing : logReads.splice(0),
      snapshotsWanted: snapshotsWanted.length === 0 ? nothing : snapshotsWanted.splice(0),
      chunks: chunks.length === 0 ? nothing : chunks.splice(0),
      snapshotResponses: snapshotResponses.length === 0 ? nothing : snapshotResponses.splice(0),
      events: events.length === 0 ? nothing : events.splice(0),
      write,
      applyTo,
      again,
    };
  }
}
