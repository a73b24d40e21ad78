// The application of docs/guides/nestjs.md, compiled as Nest's template is, on three processes.
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { printedProgram } from '../install/manual.mjs';
import { checkImportsAndTypes, needLibraries } from '../install/types.mjs';
import { visit } from './tools.mjs';

const ids = ['a', 'b', 'c'];
export const nestLibraries = [
  '@nestjs/common@12 @nestjs/core@12 @nestjs/platform-express@12 reflect-metadata rxjs typescript@7',
  'express-session @types/express-session @types/node@26 ./vendor/raft-nestjs-*.tgz ./vendor/raft-adapters-*.tgz',
];

/** Each instance in turn is restarted under load. @param {import('../install/project.mjs').Project} project */
export async function nest(project) {
  await checkImportsAndTypes(project, needLibraries);
  project.write('main.ts', printedProgram('main.ts', 'nestjs.md', 'ts'));
  const flags = '--strict --experimentalDecorators --emitDecoratorMetadata --module nodenext --target es2025';
  await project.run(`npx --no tsc -- main.ts --ignoreConfig ${flags} --types node --skipLibCheck`);
  const ports = await freePorts(6);
  const peers = ids.map((id, i) => `${id}=127.0.0.1:${ports[3 + i]}`).join(',');
  const urlOf = (/** @type {number} */ i) => `http://127.0.0.1:${ports[i]}/orders/ann`;
  const start = (/** @type {number} */ i) =>
    project.start(`ID=${ids[i]} PEERS=${peers} PORT=${ports[i]} exec node main.js`);
  const serving = (/** @type {number} */ i) =>
    until(`${ids[i]} serves`, () =>
      visit(urlOf(i)).then(
        () => true,
        () => false,
      ),
    );
  const programs = ids.map((_, i) => start(i));
  const [numbers, failures] = [/** @type {number[]} */ ([]), /** @type {string[]} */ ([])];
  let [restarting, isOver] = [-1, false];
  // Like a load balancer, it sends no new request to the instance that restarts.
  const client = async (/** @type {number} */ i) => {
    for (; !isOver; await sleep(20)) {
      await visit(urlOf(i === restarting ? (i + 1) % 3 : i), 'POST').then(
        (number) => numbers.push(number),
        (error) => failures.push(String(error)),
      );
    }
  };
  try {
    await Promise.all(ids.map((_, i) => serving(i)));
    const load = Promise.all(ids.map((_, i) => client(i)));
    for (const i of ids.keys()) {
      await sleep(2_500);
      restarting = i;
      await sleep(50);
      programs[i]?.signal('SIGTERM');
      await programs[i]?.exited;
      programs.push(start(i));
      await serving(i);
      restarting = -1;
    }
    isOver = true;
    await load;
    // A job that a stopped instance had not handed over would take 30 s.
    await until('all are billed', async () => (await visit(urlOf(0))) >= numbers.length, { timeoutMs: 10_000 });
    const billed = await visit(urlOf(1));
    const log = programs.map(({ output }) => output).join('');
    const ticks = (log.match(/(?<=report )\S+/g) ?? []).map(Date.parse).sort((a, b) => a - b);
    const problems = [
      ...new Set(failures),
      ...(numbers.toSorted((a, b) => a - b).every((number, i) => number === i + 1)
        ? []
        : ['an order was lost or doubled']),
      ...(billed === numbers.length ? [] : [`${numbers.length} orders were billed ${billed} times`]),
      ...(ticks.length > 3 && ticks.every((tick, i) => tick === Number(ticks[0]) + 2_000 * i)
        ? []
        : [`ticks: ${ticks}`]),
      ...(log.match(/.*\[Nest\].*ERROR.*/g) ?? []),
    ];
    if (problems.length > 0) throw new Error(`${problems.join('\n')}\n${log}`);
    return { orders: billed, ticks: ticks.length };
  } finally {
    isOver = true;
    await Promise.all(programs.map((program) => program.kill()));
  }
}
