// Forwards one request, leaves its response unread, and prints the sockets and timers that would keep this process alive.
import { setImmediate as turn } from 'node:timers/promises';
import { forward } from '../../dist/index.js';

await forward(new Request('http://shop.test/'), process.argv[2], { nodeId: 'b', timeoutMs: 60_000 });
await turn();
const alive = process.getActiveResourcesInfo().filter((name) => /TCP|Timeout/.test(name));
console.log(JSON.stringify(alive));
