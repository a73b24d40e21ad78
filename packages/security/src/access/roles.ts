/** The roles that can read data, in ascending order of privilege; each includes those before it. */
export const roles = Object.freeze(['read', 'write', 'admin'] as const);

const ranks = ['monitor', ...roles] as const;

/** `monitor` reads metrics and health, and no data. Every other role includes it. */
export type Role = (typeof ranks)[number];

export const isRole = (value: unknown): value is Role => (ranks as readonly unknown[]).includes(value);

/** What a token or certificate can have. With `user`, its name is that of a user of the map, whose roles confine it to some keys. */
export type CredentialRole = Role | 'user';

export const credentialRoles: readonly CredentialRole[] = Object.freeze([...roles, 'user', 'monitor']);

export const isCredentialRole = (value: unknown): value is CredentialRole => value === 'user' || isRole(value);

/** Whether `role` includes the privileges of `needed`. */
export const includesRole = (role: Role, needed: Role): boolean => ranks.indexOf(role) >= ranks.indexOf(needed);
