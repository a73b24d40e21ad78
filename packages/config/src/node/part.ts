/**
 * The parts that a caller may supply instead of the configured ones. Public types use it, so it must stay out of packages.ts, whose
 * declarations name packages that a user may not have.
 */
export type Part = 'storage' | 'transport' | 'discovery';
