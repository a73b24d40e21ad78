import { RangeSet } from './ranges.js';
import type { AccessImage, AccessUser, AccessView, Permission } from './types.js';

/** As in etcd, this role may do everything, and can be granted without having been added. */
export const rootRole = 'root';

/** The combined permissions of all roles of a user. */
export type Grants = Readonly<Record<'read' | 'write', RangeSet>>;

/** Heap overhead without the text: `name` per user or role, and `item` per permission, token or granted role. */
const overheadBytes = { name: 250, item: 60 };
/**
 * The cache of each user's combined permissions is cleared when it holds more permissions than this. It needs a bound,
 * because a role's permissions are copied for every user who has that role.
 */
const maxCachedPermissions = 20_000;

/**
 * The users and roles. They are replicated state, apart from the keys. A change makes a new model, so a snapshot can
 * keep the old one.
 */
export class AccessModel implements AccessView {
  readonly #grants = new Map<AccessUser, Grants>();
  #cachedPermissions = 0;
  #bytes: number | undefined;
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

  /** Whether the users and roles were never changed. */
  get isInitial(): boolean {
    return this.revision === 1;
  }

  get image(): AccessImage {
    return { enabled: this.enabled, revision: this.revision, users: [...this.users], roles: [...this.roles] };
  }

  /** The size of the users and roles, as the quota counts it. */
  get bytes(): number {
    if (this.isInitial) return 0;
    if (this.#bytes !== undefined) return this.#bytes;
    let items = 0;
    for (const { roles, tokens } of this.users.values()) items += roles.length + tokens.length;
    for (const permissions of this.roles.values()) items += permissions.length;
    const overhead = (this.users.size + this.roles.size) * overheadBytes.name + items * overheadBytes.item;
    this.#bytes = Buffer.byteLength(JSON.stringify(this.image)) + overhead;
    return this.#bytes;
  }

  grantsOf(user: AccessUser): Grants {
    let grants = this.#grants.get(user);
    if (grants === undefined) {
      const all = user.roles.flatMap((role) => this.roles.get(role) ?? []);
      const without = (other: Permission['access']): RangeSet =>
        new RangeSet(all.filter(({ access }) => access !== other));
      grants = { read: without('write'), write: without('read') };
      if (this.#cachedPermissions > maxCachedPermissions) {
        this.#grants.clear();
        this.#cachedPermissions = 0;
      }
      this.#cachedPermissions += all.length + 4;
      this.#grants.set(user, grants);
    }
    return grants;
  }

  userOfToken(hash: string): string | undefined {
    this.#byToken ??= new Map([...this.users].flatMap(([name, { tokens }]) => tokens.map((one) => [one, name])));
    return this.#byToken.get(hash);
  }
}
