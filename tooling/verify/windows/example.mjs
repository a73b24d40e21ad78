/** `npm run example` serves a login, and stops its instances gracefully although it cannot send them SIGTERM. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { node, startTimeoutMs } from './processes.mjs';

// Without a console there is no Ctrl-C, so a message raises the same event.
const interruptible = "data:text/javascript,process.once('message', () => process.emit('SIGINT'))";
const example = node('--import', interruptible, 'tooling/examples/service.mjs');
const [url] = await example.prints(/http\S+\/login\/ann/, startTimeoutMs);
// Node's `fetch` cannot connect under Wine 8.
const [response] = await once(request(url, { method: 'POST', agent: false }).end(), 'response');
assert.equal(response.resume().statusCode, 200);
await example.prints(/sends a mail to ann/);
example.child.send('interrupt');
assert.equal((await example.succeeds()).match(/^[abc] has stopped/gm)?.length, 3);
