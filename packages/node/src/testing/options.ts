export interface TestClusterOptions {
  /** The date at which virtual time starts: a `Date`, an ISO 8601 text, or milliseconds since 1970. Default: now. */
  readonly now?: Date | string | number | undefined;
}
