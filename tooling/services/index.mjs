import { execFile } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '../processes/ports.mjs';
import { catalog } from './catalog.mjs';
import { locate, problemOf } from './install.mjs';
import { Service } from './instance.mjs';

export { Service } from './instance.mjs';
export { serveRecords, zone } from './servers/dns.mjs';

/** @typedef {import('./catalog.mjs').ProgramName} ProgramName */

/**
 * Installs a program if necessary. Returns `undefined` if it is available; otherwise prints and returns the reason to
 * skip the test. With `RAFT_REQUIRE_SERVICES=1`, it throws instead.
 * @param {ProgramName} name
 * @returns {Promise<string | undefined>}
 */
export async function whyNoService(name) {
  const problem = await problemOf(name);
  if (problem === undefined) return undefined;
  if (process.env.RAFT_REQUIRE_SERVICES === '1') throw new Error(problem);
  const [line = ''] = problem.split('\n');
  process.stderr.write(`skipped: tests with ${name}: ${line}\n`);
  return line;
}

/**
 * Starts a private server and waits until it responds. The caller stops it; it is killed if this process exits first.
 * @param {import('./catalog.mjs').ServiceName} name
 * @param {import('./instance.mjs').ServiceOptions} [options]
 */
export async function startService(name, options = {}) {
  const problem = await problemOf(name);
  if (problem !== undefined) throw new Error(problem);
  for (let attempt = 1; ; attempt++) {
    const folder = mkdtempSync(join(tmpdir(), `raft-${name}-`));
    const service = new Service(name, { folder, ports: await freePorts(catalog[name].server.ports) }, options);
    try {
      await service.prepare();
      await service.start();
      return service;
    } catch (error) {
      await service.stop();
      // Another process may have taken a port since it was found free.
      if (attempt === 3) throw error;
    }
  }
}

/**
 * Runs a command that is no server, such as kubectl, and resolves with what it prints.
 * @param {ProgramName} name
 * @param {string[]} args
 * @param {string} [input] what it reads from its standard input
 * @returns {Promise<string>}
 */
export async function runProgram(name, args, input = '') {
  const { file, env } = locate(name);
  const running = promisify(execFile)(file, args, { env: { ...process.env, ...env } });
  running.child.stdin?.end(input);
  return (await running).stdout;
}

/**
 * Runs a program that comes with PostgreSQL, such as psql or pg_dump, and resolves with what it prints.
 * @param {string} tool
 * @param {string[]} args
 * @returns {Promise<string>}
 */
export async function runPostgresTool(tool, args) {
  const { file, env } = locate('postgres');
  const { stdout } = await promisify(execFile)(join(dirname(file), tool), args, { env: { ...process.env, ...env } });
  return stdout;
}
