/** An invariant violation. Ends the run. */
export class Violation extends Error {
  override readonly name = 'Violation';

  constructor(
    /** The invariant's stable short name. */
    readonly invariant: string,
    message: string,
    /** Virtual milliseconds. */
    readonly at: number,
  ) {
    super(message);
  }
}
