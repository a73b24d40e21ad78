import { open } from 'node:fs';
import { KvStateMachine } from '../../../kv/dist/index.js';

/** The map. A command's key names a pipe, whose opening blocks a thread of libuv as a silent DNS server does. */
export default class extends KvStateMachine {
  apply(entry) {
    if (entry.command.type === 'set') open(entry.command.key, () => {});
    return super.apply(entry);
  }
}
