import { SessionTable } from '../../src/sessions/session-table.js';

/** Like `SessionTable.read`, at once, from the output of `serialize`. */
export function tableOf(text: string, onEnded = (_id: string) => {}) {
  const table = new SessionTable(onEnded);
  const reader = table.reader();
  reader.write(Buffer.from(text));
  reader.end();
  return table;
}
