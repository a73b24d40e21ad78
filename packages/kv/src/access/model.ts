import { RangeSet } from './ranges.js';
import type { AccessImage, AccessUser, AccessView, Permission } from './types.js';

/** As in etcd, this role may do everything, and can be granted without having been added. */
export const rootRole = 'root';

/** What the roles of a user allow together. */
export type Grants = Readonly<Record<'read' | 'write', RangeSet>>;

/** The users and roles. They are replicated state, apart from the keys. A change makes a new model, so a snapshot can keep the old one. */
export class AccessModel implements AccessView {
  readonly #grants = new Map<AccessUser, Grants>();
  #byToken: Map<string, string> | undefined;

  constructor(
    readonly enabled = false,
    readonly revision = 1,
    readonly users: AccessView['users'] = new Map(),
    readonly roles: AccessView['roles'] = new Map(),
  ) {}

  static of({ enabled, revision, users, roles }: AccessImage): AccessModel {
    return new AccessModel(enabled, revision, new Map(users), new Map(roles));
  }

  /** Whether it was never changed. */
  get isInitial(): boolean {
    return this.revision === 1;
  }

  get image(): AccessImage {
    return { enabled: this.enabled, revision: this.revision, users: [...this.users], roles: [...this.roles] };
  }

  grantsOf(user: AccessUser): Grants {
    let grants = this.#grants.get(user);
    if (grants === undefined) {
      const all = user.roles.flatMap((role) => this.roles.get(role) ?? []);
      const without = (other: Permission['access']): RangeSet =>
        new RangeSet(all.filter(({ access }) => access !== other));
      grants = { read: without('write'), write: without('read') };
      this.#grants.set(user, grants);
    }
    return grants;
  }

  userOfToken(hash: string): string | undefined {
    this.#byToken ??= new Map([...this.users].flatMap(([name, { tokens }]) => tokens.map((one) => [one, name])));
    return this.#byToken.get(hash);
  }
}
