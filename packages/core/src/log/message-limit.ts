/** Room in a message for what comes with its data: the fields of each entry, among others. */
export const messageOverheadBytes = 64 * 1024;

/** The smallest message size limit among the members. */
export interface MessageLimit {
  /** Infinity when there is none. */
  readonly messageBytes: number;
  /** What is left of it for commands, entries or snapshot bytes. */
  readonly payloadBytes: number;
  /** The member that has this limit. */
  readonly member: string;
}
