import { connect } from 'node:net';

/** With Redis's own defaults: snapshots, and no append-only file. @type {import('../catalog.mjs').Server} */
export const redis = {
  ports: 1,
  url: ({ ports: [port] }) => `redis://127.0.0.1:${port}`,
  args: ({ ports: [port] }) => ['--bind', '127.0.0.1', '--port', String(port)],
  isReady: ({ ports: [port = 0] }) =>
    new Promise((resolve) => {
      const socket = connect(port, '127.0.0.1', () => socket.write('PING\r\n'));
      socket.on('error', () => resolve(false));
      socket.once('data', (answer) => {
        socket.destroy();
        resolve(String(answer).startsWith('+PONG'));
      });
    }),
};
