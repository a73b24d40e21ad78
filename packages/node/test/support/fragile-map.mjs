import { KvStateMachine } from '../../../kv/dist/index.js';

/** The map, with keys that make its member fail in different ways. */
export default class extends KvStateMachine {
  apply(entry) {
    const { key } = entry.command;
    if (key === 'throw') throw new Error('a bug in apply');
    if (key === 'exit') process.exit(3);
    if (key === 'later') setTimeout(() => Promise.reject(new Error('a stray rejection')));
    return super.apply(entry);
  }
}
