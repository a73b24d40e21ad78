import { execFile } from 'node:child_process';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

/**
 * Another program of the package.
 * @param {import('../catalog.mjs').Located} program
 * @param {string} name
 */
const besides = ({ file }, name) => join(dirname(file), name);

/** User and database `postgres`, without a password. @type {import('../catalog.mjs').Server} */
export const postgres = {
  ports: 1,
  refusesRoot: true,
  url: ({ ports: [port] }) => `postgres://postgres@127.0.0.1:${port}/postgres`,
  prepare: (program) => [
    ...[besides(program, 'initdb'), '--pgdata=data', '--username=postgres', '--auth=trust'],
    // The same messages and encoding on every machine. Only initdb skips its syncs; the server does not.
    ...['--encoding=UTF8', '--no-locale', '--no-sync'],
  ],
  args: ({ ports: [port] }) => [
    ...['-D', 'data', '-p', String(port), '-c', 'listen_addresses=127.0.0.1', '-c', 'unix_socket_directories='],
  ],
  async isReady({ ports: [port] }, program) {
    try {
      const args = ['-h', '127.0.0.1', '-p', String(port)];
      await promisify(execFile)(besides(program, 'pg_isready'), args, { env: { ...process.env, ...program.env } });
      return true;
    } catch {
      return false;
    }
  },
  // Ends the clients' sessions; with SIGTERM it would wait for them to leave.
  stopSignal: 'SIGINT',
};
