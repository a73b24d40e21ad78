import { readdirSync } from 'node:fs';
import { basename } from 'node:path';

/**
 * What a file in `subjects/` exports as `subject`. It gets an empty disk of its own.
 * @template {{ step: string }} State What has been acknowledged so far, as JSON of up to 4 KiB. `step` names the current work.
 * @typedef {object} Subject
 * @property {(disk: string, report: (changes: Partial<State>) => void) => Promise<void>} record Runs in the guest, and
 *   writes below `disk`. It reports the start of each step, and each acknowledgement.
 * @property {(disk: string, state: State) => Promise<void>} check Runs on the host, on the files that a power cut has
 *   left. It throws if they lack something that was acknowledged before the cut.
 * @property {RegExp} [mustFailWith] Makes it a control, which passes if some cut gives this error.
 */

export const subjectNames = readdirSync(new URL('subjects', import.meta.url)).map((file) => basename(file, '.mjs'));

/** @param {string} name @returns {Promise<Subject<{ step: string }>>} */
export const loadSubject = async (name) => (await import(`./subjects/${name}.mjs`)).subject;
