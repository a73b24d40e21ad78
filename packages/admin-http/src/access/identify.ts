import type {
  AccessControl,
  AccessRequest,
  AnyPrincipal,
  AccessRole as Role,
  ServedNode,
  UserAccessRequest,
} from '@raft/base';

export type Credentials = Pick<AccessRequest, 'token' | 'address' | 'certificate'>;

/** Who has made a request, and what is needed to ask about it again. */
export interface Identity {
  readonly name: string;
  readonly role: AnyPrincipal['role'];
  /** It is confined to the keys that its roles in the map allow. */
  readonly isUser: boolean;
  readonly credentials: Credentials;
  readonly request: UserAccessRequest;
}

type Audited = Pick<UserAccessRequest, 'changes'> & { readonly subject?: string };

/** Identifies the callers of one node. Some are users, which are replicated state of the map. */
export class Identities {
  /** A connection keeps one object for its credentials, and is not blocked when others at its address guess. */
  readonly #accepted = new WeakSet<Credentials>();
  #hasCaughtUp = false;
  #catchingUp: Promise<void> | undefined;

  constructor(
    readonly node: ServedNode,
    readonly access: AccessControl,
  ) {}

  /** Throws what `AccessControl.authorize` does. */
  authorize(credentials: Credentials, action: string, needed: Role | 'monitor', allowsUsers: boolean): Identity {
    const allowsMonitor = needed === 'monitor';
    const role = allowsMonitor ? 'read' : needed;
    const map = this.node.access;
    const users = {
      has: (name: string) => map?.hasUser(name) === true,
      nameOfToken: (token: string) => map?.principalOf(token)?.user,
    };
    const request = { action, role, ...credentials, allowsUsers: allowsUsers && map !== undefined, users };
    const caller = this.access.authorize({ ...request, allowsMonitor, wasAccepted: this.#accepted.has(credentials) });
    this.#accepted.add(credentials);
    return {
      name: caller.name,
      role: caller.role,
      isUser: caller.role === 'user',
      credentials,
      request: { ...request, wasAccepted: true },
    };
  }

  /**
   * Runs an authorized request, and writes its audit record. A read is audited only if it is rejected; a backup needs
   * the admin role, so it is always audited. `subject` follows the action in the record.
   */
  perform<T>({ request }: Identity, work: () => Promise<T>, { subject, changes }: Audited): Promise<T> {
    if (request.role === 'read') return work();
    const action = subject ? `${request.action} ${subject}` : request.action;
    return this.access.perform({ ...request, action, ...(changes && { changes }) }, work);
  }

  /**
   * Call it before the first `authorize` of a request or connection. A user must not be judged by the state of a member that is still
   * replaying its log, and one that was added a moment ago must not be rejected. Rejects if the member cannot catch up.
   */
  async prepare(credentials: Credentials): Promise<void> {
    const { access: map } = this.node;
    if (map === undefined) return;
    const replicated = credentials.token === undefined ? undefined : map.principalOf(credentials.token);
    const name = replicated === undefined ? this.access.userOf?.(credentials) : replicated?.user;
    if (replicated !== null && (name === undefined || (this.#hasCaughtUp && map.hasUser(name)))) return;
    this.#catchingUp ??= this.#catchUp().finally(() => {
      this.#catchingUp = undefined;
    });
    await this.#catchingUp;
  }

  async #catchUp(): Promise<void> {
    await this.node.read({ type: 'history' } as never);
    this.#hasCaughtUp = true;
  }
}
