/** The conventional shape of a command. A state machine may use any other. */
export interface Command<P = unknown> {
  readonly type: string;
  readonly payload: P;
}
