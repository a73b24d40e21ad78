import { createRequire } from 'node:module';

const builtIn = process.getBuiltinModule('node:sqlite');

/** The driver that users of this Node get. Quick tests use no other, so a recent Node compiles nothing for them. */
export const usualDriver = builtIn === undefined ? 'better-sqlite3' : 'node:sqlite';

/** That driver's class of connections. Use only what both have. */
export const Database = builtIn?.DatabaseSync ?? createRequire(import.meta.url)('better-sqlite3');
