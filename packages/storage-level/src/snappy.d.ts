/** The part of `snappyjs` that is used; it brings no types. */
declare module 'snappyjs' {
  export function uncompress(compressed: Buffer): Buffer;
}
