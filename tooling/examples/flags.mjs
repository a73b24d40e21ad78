/** `npm run example:flags`: runs three instances of the service for feature flags, and a receiver of its webhook, until Ctrl-C. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { freePorts } from '../processes/ports.mjs';
import { runInstances } from './instances.mjs';

const [port] = await freePorts(1);
const receiver = createServer(async (request, response) => {
  const body = await text(request).catch(() => undefined);
  if (body !== undefined) console.log(`webhook ${request.headers['idempotency-key']}: ${body}`);
  response.end();
});
await once(receiver.listen(port, '127.0.0.1').unref(), 'listening');
process.env.WEBHOOK_URL = `http://127.0.0.1:${port}`;

await runInstances(
  'flags',
  ({ urls: [a, b], killA }) => `
Open both pages:  ${a} and ${b}
At a, set a flag now, and then again in 20 seconds.
Kill a:           ${killA}
b shows the second change on time, and its webhook is printed here. Ctrl-C stops everything.
`,
);
