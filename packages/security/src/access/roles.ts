/** The roles in ascending order of privilege; each includes those before it. */
export const roles = Object.freeze(['read', 'write', 'admin'] as const);

export type Role = (typeof roles)[number];

export const isRole = (value: unknown): value is Role => (roles as readonly unknown[]).includes(value);

/** Whether `role` includes the privileges of `needed`. */
export const includesRole = (role: Role, needed: Role): boolean => roles.indexOf(role) >= roles.indexOf(needed);
