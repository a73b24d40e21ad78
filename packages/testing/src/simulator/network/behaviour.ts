/** The current behaviour of the network. Faults change it, and the liveness phase resets it. */
export interface NetworkBehaviour {
  minDelayMs: number;
  /** Mean of the additional, exponentially distributed delay. */
  meanDelayMs: number;
  dropRate: number;
  /** Share of losses that the sender's transport notices. */
  noticed: number;
  duplicateRate: number;
  /** Share of messages that overtake others of their lane, which no stream does: replays of what was sent before. */
  reorderRate: number;
  corruptRate: number;
  /** Messages as bytes, through the wire codec. */
  encoded: boolean;
}

export const calm: NetworkBehaviour = Object.freeze({
  minDelayMs: 0.2,
  meanDelayMs: 0.5,
  dropRate: 0,
  noticed: 1,
  duplicateRate: 0,
  reorderRate: 0,
  corruptRate: 0,
  encoded: false,
});
