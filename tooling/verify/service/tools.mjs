// The programs of docs/guides/deploying.md and frameworks.md under pm2, Next.js, esbuild and `node --watch`.
import { appendFileSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { writeExample } from './shapes.mjs';

/** @typedef {import('../install/project.mjs').Project} Project */

/** On a connection of its own, because Node's server resets an idle one when it closes. @param {string} url @returns {Promise<number>} */
export function visit(url, method = 'GET') {
  return new Promise((resolve, reject) => {
    get(url, { agent: false, method }, (response) => {
      if (Number(response.statusCode) < 300) resolve(text(response).then(Number));
      else reject(new Error(`HTTP ${response.resume().statusCode}`));
    }).on('error', reject);
  });
}

/** @param {string} url */
const firstVisit = (url) => until(`${url} serves`, () => visit(url).catch(() => 0), { timeoutMs: 180_000 });

/** Writes the example of one machine, with an empty folder. Returns its URL. @param {Project} project */
async function prepare(project) {
  const [port] = await freePorts(1);
  rmSync(join(project.folder, 'data'), { recursive: true, force: true });
  writeExample(project, 'one-machine.mjs', (source) => source.replace('3000', `${port}, '127.0.0.1'`));
  return `http://127.0.0.1:${port}`;
}

/** Four workers are reloaded three times under load. @param {Project} project */
export async function pm2(project) {
  const url = await prepare(project);
  writeExample(project, 'ecosystem.config.cjs');
  const run = (/** @type {string} */ command) =>
    project.run(`PM2_HOME="$PWD/pm2" PM2_DISCRETE_MODE=true PM2_DISABLE_VERSION_CHECK=true npx --no pm2 ${command}`);
  const [counts, failures] = [/** @type {number[]} */ ([]), /** @type {string[]} */ ([])];
  let [slowestMs, isOver] = [0, false];
  const client = async () => {
    while (!isOver) {
      const sentAt = performance.now();
      await visit(url).then(
        (count) => counts.push(count),
        (error) => failures.push(String(error)),
      );
      slowestMs = Math.max(slowestMs, Math.round(performance.now() - sentAt));
      await sleep(10);
    }
  };
  try {
    await run('start ecosystem.config.cjs');
    counts.push(await firstVisit(url));
    const load = Promise.all(Array.from({ length: 8 }, client));
    for (let round = 0; round < 3; round++) await run('reload all').then(() => sleep(2_500));
    isOver = true;
    await load;
  } finally {
    isOver = true;
    await run('kill');
  }
  const log = await project.run('cat pm2/logs/*');
  const ticks = (log.match(/(?<=tick )\S+/g) ?? []).map(Date.parse).sort((a, b) => a - b);
  const daemonLog = readFileSync(join(project.folder, 'pm2', 'pm2.log'), 'utf8');
  const problems = [
    ...new Set(failures),
    ...(counts.toSorted((a, b) => a - b).every((count, i) => count === i + 1) ? [] : ['a visit was lost or doubled']),
    ...(ticks.length > 3 && ticks.every((tick, i) => tick === Number(ticks[0]) + 2_000 * i) ? [] : [`ticks: ${ticks}`]),
    ...(daemonLog.match(/.*(SIGKILL|exited with code \[[1-9]).*/g) ?? []),
  ];
  if (problems.length > 0) throw new Error(`${problems.join('\n')}\n${log}`);
  return { requests: counts.length, slowestMs, ticks: ticks.length };
}

/** The count goes on across a restart by `node --watch`, and in a bundle. @param {Project} project */
export async function watchAndBundle(project) {
  const url = await prepare(project);
  const watched = project.start('node --watch one-machine.mjs');
  await firstVisit(url);
  appendFileSync(join(project.folder, 'one-machine.mjs'), "console.log('changed');\n");
  await watched.prints(/changed/);
  const counts = [await firstVisit(url)];
  await watched.kill();
  await project.run(
    `esbuild one-machine.mjs --bundle --platform=node --format=esm --outfile=bundle.mjs --external:@raft/node \
      --banner:js="const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);"`,
  );
  const bundled = project.start('node bundle.mjs');
  counts.push(await firstVisit(url));
  await bundled.prints(/tick/);
  await bundled.kill();
  if (String(counts) !== '2,3') throw new Error(`the counts are ${counts}`);
}

/** The count goes on from `next start` to `next dev`, and across a hot reload. @param {Project} project */
export async function next(project) {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}/visits`;
  rmSync(join(project.folder, 'data'), { recursive: true, force: true });
  mkdirSync(join(project.folder, 'app', 'visits'), { recursive: true });
  for (const name of ['next.config.mjs', 'instrumentation.js', 'app/visits/route.js']) writeExample(project, name);
  const command = `DATA_DIR='${join(project.folder, 'data')}' NEXT_TELEMETRY_DISABLED=1 npx --no next`;
  const built = await project.run(`${command} build`);
  if (/warning/i.test(built)) throw new Error(built);
  const counts = [];
  for (const mode of ['start', 'dev']) {
    const server = project.start(`${command} ${mode} --hostname 127.0.0.1 --port ${port}`);
    try {
      counts.push(await firstVisit(url));
      if (mode === 'start') continue;
      const edit = (/** @type {string} */ source) => source.replace('json(', 'json(-');
      writeExample(project, 'app/visits/route.js', edit);
      await until('the route is reloaded', async () => (await firstVisit(url)) < -2);
    } catch (error) {
      throw new Error(`${error}\n${server.output}`);
    } finally {
      await server.kill();
    }
  }
  if (String(counts) !== '1,2') throw new Error(`the counts are ${counts}`);
}
