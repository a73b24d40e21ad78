/** The smallest message size limit among the members. */
export interface MessageLimit {
  /** Infinity when there is none. */
  readonly messageBytes: number;
  /** The bytes of a message that are available for commands, entries or snapshot data. */
  readonly payloadBytes: number;
  /** The member that has this limit. */
  readonly member: string;
}
