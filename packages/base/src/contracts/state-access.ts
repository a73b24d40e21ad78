/**
 * The caller on whose behalf a server makes a request. A null `user` is an anonymous caller. `login` and `token` name
 * the credential, so that a request fails if the credential was revoked meanwhile.
 */
export interface StatePrincipal {
  readonly user: string | null;
  readonly login?: number;
  readonly token?: string;
}

/**
 * The users of `@raft/kv`, for the servers of other `@raft` packages. It shows this member's state at the time of each call.
 */
export interface StateAccess {
  /** Whether the cluster's application version has users. */
  readonly isAvailable: boolean;
  /** The users and roles. Only `@raft/kv` knows their shape. */
  readonly view: unknown;
  hasUser(name: string): boolean;
  /**
   * The user that a token belongs to. Null if it looks like a user's token but is unknown; undefined if it has another
   * format.
   */
  principalOf(token: string): (StatePrincipal & { readonly user: string }) | null | undefined;
  /** Wraps a command, query or watch, so that the state machine checks it against the permissions of `principal`. */
  as(principal: StatePrincipal, request: unknown): unknown;
  /** Whether a request reads or changes users and roles, or names a principal. Only an administrator may send it as it is. */
  needsAdmin(request: unknown): boolean;
  /**
   * Prepares the audit log lines for a command; call it before proposing the command. The returned function lists the
   * changes without their values: those made if it is given the result, and otherwise those requested. Neither function
   * throws.
   */
  describe(command: unknown): (result?: unknown) => string[];
}
