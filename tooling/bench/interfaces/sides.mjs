/** The kinds of subjects that a row compares. */
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { Worker } from '../../processes/worker.mjs';
import { memberOf } from '../lib/instruments.mjs';
import { installLibraries } from '../lib/libraries.mjs';
import { runLoad } from '../lib/load.mjs';
import { foreignMember } from '../lib/system-usage.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { durable, startRedis } from '../subjects/redis.mjs';
import { startService } from '../subjects/service.mjs';

/**
 * @typedef {import('./process.mjs').SetupName} SetupName
 * @typedef {Pick<import('./parts.mjs').Plan, 'root' | 'folder' | 'records' | 'isLarge' | 'reads'>} RowPlan
 * @typedef {RowPlan & { url: string, atEnd(stop: () => Promise<unknown>): void }} Place
 * @typedef {Pick<import('../lib/measure.mjs').Subject, 'members' | 'load'>} Running the CPU time of its `members` counts
 * @typedef {(place: Place) => Promise<Running>} Side
 * @typedef {(place: Place) => Promise<Pick<Running, 'members'> & { url: string }>} Server
 * @typedef {{ method: string, path: string, body?: string, headers?: import('node:http').OutgoingHttpHeaders }} Call
 */

/** @param {Place} place */
const newFolder = ({ folder }) => mkdtempSync(join(folder, 'side-'));

/** A setup in a process of its own. @param {SetupName} name @returns {(place: Place) => Promise<Running & { url: string }>} */
export const setup = (name) => async (place) => {
  const [port = 0, memberPort = 0] = await freePorts(2);
  /** @type {Worker<import('./process.mjs').SetupMethods>} */
  const worker = new Worker(name, new URL('process.mjs', import.meta.url));
  place.atEnd(() => worker.kill());
  await worker.call('start', name, { ...place, folder: newFolder(place), port, memberPort });
  const url = `http://127.0.0.1:${port}`;
  return { members: [memberOf(name, worker)], load: (load) => worker.call('load', load), url };
};

/** @type {Server} */
export async function redis(place) {
  await installLibraries();
  const service = await startRedis(newFolder(place), durable);
  place.atEnd(() => service.stop());
  return { members: [foreignMember('Redis', service.process)], url: service.url };
}

/** A side that uses a server. @param {Server} server @param {Side} side @returns {Side} */
export const on = (server, side) => async (place) => {
  const { members, url } = await server(place);
  const running = await side({ ...place, url });
  return { ...running, members: [...running.members, ...members] };
};

/** @param {Server} server @returns {Server} */
export const uncounted = (server) => async (place) => ({ ...(await server(place)), members: [] });

/**
 * A setup that this process calls over HTTP, so the callers' time does not count.
 * @param {SetupName} name
 * @param {(place: Place) => Call} callOf
 * @param {Call} [login] each client sends it first, and keeps the cookie
 * @returns {Side}
 */
export const overHttp = (name, callOf, login) => async (place) => {
  const { members, url } = await setup(name)(place);
  const agent = new Agent({ keepAlive: true, timeout: 4_000 });
  place.atEnd(async () => agent.destroy());
  /** @param {Call} call */
  async function send({ body, ...options }) {
    const sent = request(url, { agent, ...options }).end(body);
    const [response] = /** @type {[import('node:http').IncomingMessage]} */ (await once(sent, 'response'));
    await once(response.resume(), 'end');
    if (response.statusCode !== 200) throw new Error(`${name} responded with ${response.statusCode}`);
    return response;
  }
  const call = callOf(place);
  /** By client. @type {Call[]} */
  const calls = [];
  const loggedIn = async () =>
    login ? { ...call, headers: { cookie: (await send(login)).headers['set-cookie']?.[0]?.split(';')[0] } } : call;
  /** @param {number} client */
  async function operation(client) {
    calls[client] ??= await loggedIn();
    await send(calls[client]);
  }
  return { members, load: (load) => runLoad(load, operation) };
};

/** @param {(place: Place) => Promise<import('../lib/measure.mjs').Subject>} start @returns {Side} */
const subject = (start) => async (place) => {
  const started = await start(place);
  place.atEnd(started.stop);
  return started;
};

/** @param {import('../subjects/service.mjs').ServicePlan['clients']} clients */
export const service = (clients) =>
  subject(({ folder, root }) => startService(folder, { start: 'joinCluster', clients, root, suffix: '' }, 1));

export const etcd = subject((place) => startEtcd(newFolder(place), 'etcd3', 'defaults', 1));

/** @param {Side} side @returns {Side} */
export const withoutClients = (side) => async (place) => {
  const running = await side(place);
  return { ...running, members: running.members.filter(({ name }) => name !== 'clients') };
};
