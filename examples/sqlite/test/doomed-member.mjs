/** A member that kills itself at a chosen point. */
import { serve } from '../../../tooling/processes/serve.mjs';
import { DatabaseFile } from '../dist/machine/database-file.js';
import { startMember } from '../dist/member.js';
import { shop } from '../dist/shop.js';
import { SqliteMachine } from '../dist/sqlite-machine.js';

let node;
let fatalPoint;
function reach(point, result) {
  if (point === fatalPoint) process.kill(process.pid, 'SIGKILL');
  return result;
}
async function* afterEachChunk(point, stream) {
  for await (const chunk of stream) reach(point, yield chunk);
}

const { apply, persistThrough, snapshot, restore } = SqliteMachine.prototype;
Object.assign(SqliteMachine.prototype, {
  apply(entry) {
    return reach('apply', apply.call(this, entry));
  },
  persistThrough(index) {
    return reach('checkpoint', persistThrough.call(this, index));
  },
  snapshot(context) {
    return afterEachChunk('copy', snapshot.call(this, context));
  },
  async restore(stream, context) {
    reach('end of restore', await restore.call(this, afterEachChunk('restore', stream), context));
  },
});
const { close } = DatabaseFile.prototype;
DatabaseFile.prototype.close = function () {
  reach('rename of restore', close.call(this));
};

serve({
  dieAt(point) {
    fatalPoint = point;
  },
  async start(settings) {
    ({ node } = await startMember(shop, settings));
  },
  node: (method, ...args) => node[method](...args),
  async backup() {
    for await (const _ of node.backup());
  },
});
