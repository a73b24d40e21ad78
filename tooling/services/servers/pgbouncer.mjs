import { acceptsConnections } from './tcp.mjs';

/**
 * A connection pooler. The caller names its databases in the file `databases.ini`, a line for each:
 * `shared = host=127.0.0.1 port=5432 dbname=postgres pool_mode=transaction`.
 * @type {import('../catalog.mjs').Server}
 */
export const pgbouncer = {
  ports: 1,
  refusesRoot: true,
  url: ({ ports: [port] }) => `postgres://postgres@127.0.0.1:${port}`,
  files: ({ ports: [port] }) => ({
    'databases.ini': '',
    users: '"postgres" ""\n',
    'pgbouncer.ini': [
      '[databases]',
      '%include databases.ini',
      '[pgbouncer]',
      'listen_addr = 127.0.0.1',
      `listen_port = ${port}`,
      'unix_socket_dir =',
      // The test server's user has no password.
      'auth_type = trust',
      'auth_file = users',
      '',
    ].join('\n'),
  }),
  args: () => ['pgbouncer.ini'],
  isReady: acceptsConnections,
};
