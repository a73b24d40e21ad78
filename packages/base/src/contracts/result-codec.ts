import type { Codec } from './state-machine.js';

/** A part of a result that its codec changes, such as `a Set` at the path `.seats`. */
export interface ResultLoss {
  readonly path: string;
  readonly what: string;
}

/** A codec of results. `isJson` promises that it writes plain `JSON.stringify`, and reads that with `JSON.parse`. */
export interface ResultCodec<R> extends Codec<R> {
  readonly isJson?: boolean;
  /** Finds what `encode` has changed or, if it has failed, rejected. Default: it keeps every value. */
  readonly lossOf?: ((result: R, isEncoded: boolean) => ResultLoss | null) | undefined;
}
