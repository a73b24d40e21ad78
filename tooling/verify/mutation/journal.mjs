/** The journal of a mutation run. It lets a new worker continue where one has crashed. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/**
 * @typedef {{ cpuMs: number, idleMs: number }} Cost
 * @typedef {Cost & { id: string, name: string, filepath: string, covers: string[] }} Test
 * @typedef {Partial<Record<'key' | 'file' | 'status' | 'killer' | 'by' | 'fails' | 'unstable', string | undefined>>} Verdict
 * @typedef {Partial<Test> & Verdict & { outside?: string[] }} Note `outside` lists the mutants reached outside any test.
 * @typedef {{ mutants: import('./mutants.mjs').Mutant[], files: string[], journal: string, endsAt: number, mutantMs: number }} Plan
 */

/** @param {string} journal @returns {Note[]} */
export const notesIn = (journal) =>
  existsSync(journal) ? JSON.parse(`[${readFileSync(journal, 'utf8').trim().replaceAll('\n', ',')}]`) : [];

/** @param {string} journal @param {Note} note */
export const append = (journal, note) => appendFileSync(journal, `${JSON.stringify(note)}\n`);

/** The last status of each mutant. @param {string} journal */
export const verdictsIn = (journal) => new Map(notesIn(journal).map(({ key, status }) => [key, status]));

/** False for a test that has twice failed when it was repeated without a mutant. @param {Note} test @param {Note[]} notes */
export const isStable = ({ id }, notes) => notes.filter(({ unstable }) => unstable === id).length < 2;
