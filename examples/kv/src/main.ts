/** One member: `node dist/main.js [FILE…]`. The files override node.yaml. SIGINT and SIGTERM stop it. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isLoopbackHost } from '@raft/base/helpers';
import { runNodeProcess } from '@raft/cli';
import { createNode } from '@raft/config';
import { pino } from 'pino';
import { createApp } from './app.js';
import { Store } from './store.js';
import { startTracing } from './tracing.js';

// At this level, `observability.logging.level` alone decides what the node logs.
const logger = pino({ level: 'trace' });

await runNodeProcess(async () => {
  const tracing = startTracing(logger);
  const store = new Store();
  const files = [join(import.meta.dirname, '../node.yaml'), ...process.argv.slice(2)];
  const sections = { http: { host: 'address', port: 'port' } } as const;
  const node = await createNode(files, { stateMachine: store, logger, sections });
  const { host = '127.0.0.1', port = 8090 } = node.sections.http;
  if (!isLoopbackHost(host)) {
    await node.stop();
    throw new Error(
      `anyone who reaches ${host} could change the data: add authentication to app.ts, and remove this check`,
    );
  }
  const server = createServer(createApp(node, store, logger));
  return {
    node,
    async start() {
      await once(server.listen(port, host), 'listening');
      await node.start();
    },
    async stop(options) {
      // Followers forward to this server until they know of the next leader.
      if (options.graceful && node.isLeader) {
        await node.transferLeadership(undefined, { timeoutMs: options.timeoutMs }).catch(() => {}); // it may be alone
        await sleep(500);
      }
      setTimeout(() => server.closeAllConnections(), options.timeoutMs).unref();
      await new Promise((closed) => server.close(closed));
      await node.stop(options);
      await tracing.shutdown().catch((err: unknown) => logger.warn({ err }, 'the last spans were not sent'));
    },
  };
}, logger);
