import type { AccessRole as Role } from '@raft/base';

export type { Role };

/** The roles that cover all keys, in ascending order of privilege; each includes those before it. */
export const roles = Object.freeze(['read', 'write', 'admin'] as const);

export const isRole = (value: unknown): value is Role => (roles as readonly unknown[]).includes(value);

/** What a token or certificate can have. With `user`, its name is that of a user of the map, whose roles confine it to some keys. */
export type CredentialRole = Role | 'user';

/** `monitor` reads status, metrics and health, and no data. The other types omit it, since programs enumerate them. */
export type GrantedRole = CredentialRole | 'monitor';

export const credentialRoles: readonly GrantedRole[] = Object.freeze([...roles, 'user', 'monitor']);

export const isCredentialRole = (value: unknown): value is GrantedRole => credentialRoles.some((one) => one === value);

/** Whether `role` includes the privileges of `needed`. */
export const includesRole = (role: Role, needed: Role): boolean => roles.indexOf(role) >= roles.indexOf(needed);
