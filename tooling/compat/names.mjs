import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {import('./checkout.mjs').Loader} Loader */

/**
 * The names that programs, scripts and dashboards depend on and that type declarations do not show, by kind.
 * @param {string} checkout
 * @param {Loader} load
 * @returns {Promise<Record<string, string[]>>}
 */
export async function publicNames(checkout, load) {
  const { raftErrorCodes, RaftEventType } = await load('core/index');
  const { configReference } = await load('config/internal');
  const { ExitCode } = await load('cli/index');
  const { raftTransport } = await load('transport-grpc/service');
  const names = {
    entryPoints: entryPoints(checkout),
    commandLine: await commandLine(load, []),
    exitCodes: Object.entries(ExitCode).map(([name, code]) => `${name} = ${code}`),
    adminRoutes: await adminRoutes(load),
    grpcMethods: Object.values(raftTransport).map(({ path }) => path),
    configurationKeys: configReference().flatMap(({ keys }) => keys.map(({ path }) => path)),
    errorCodes: raftErrorCodes,
    events: Object.values(RaftEventType),
    metrics: await metricNames(load),
  };
  return Object.fromEntries(Object.entries(names).map(([kind, list]) => [kind, [...new Set(list)].sort()]));
}

/**
 * @param {Record<string, string[]>} released
 * @param {Record<string, string[]>} current
 */
export const missingNames = (released, current) =>
  Object.entries(released).flatMap(([kind, names]) =>
    names.filter((name) => !current[kind]?.includes(name)).map((name) => `${kind}: ${name}`),
  );

/** @param {string} checkout */
function entryPoints(checkout) {
  return readdirSync(join(checkout, 'packages')).flatMap((folder) => {
    const { name, exports, bin } = JSON.parse(readFileSync(join(checkout, 'packages', folder, 'package.json'), 'utf8'));
    const programs = Object.keys(bin ?? {}).map((program) => `${name} bin ${program}`);
    return [...Object.keys(exports).map((path) => name + path.slice(1)), ...programs];
  });
}

/**
 * A command, its flags and all commands below it, as `--help` lists them.
 * @param {Loader} load
 * @param {string[]} path
 * @returns {Promise<string[]>}
 */
async function commandLine(load, path) {
  const { run } = await load('cli/index');
  let help = '';
  const print = (/** @type {string} */ text) => {
    help += text;
  };
  const terminal = { isTerminal: false, env: {}, ask: async () => '', signal: new AbortController().signal };
  await run([...path, '--help'], { out: print, note: print, progress: print, ...terminal });
  /** The first column of a section of the help. @param {string} title */
  const terms = (title) => {
    const section = help.split('\n\n').find((text) => text.startsWith(`${title}:\n`)) ?? '';
    return [...section.matchAll(/^ {2}(\S.*?)(?: {2}|$)/gm)].map(([, term = '']) => term);
  };
  const command = ['raft', ...path].join(' ');
  const names = [command];
  for (const term of terms('Options')) {
    const value = /[<[]/.test(term) ? ' VALUE' : '';
    for (const [flag] of term.matchAll(/(?<=^| )--?[\w-]+/g)) names.push(`${command} ${flag}${value}`);
  }
  // Only the top level has groups of commands. Up to 0.8.0, its one group is `Commands`.
  const titles = help.match(/(?<=\n\n)\S.*(?=:\n {2})/g) ?? [];
  const groups = path.length === 0 ? titles.filter((title) => title !== 'Options') : ['Commands'];
  for (const term of groups.flatMap(terms)) {
    const [spellings = '', ...words] = term.replace(' [options]', '').split(' ');
    const [name = '', ...aliases] = spellings.split('|');
    if (name === 'help') continue;
    // One line for each number of arguments that it takes: a new optional argument removes none.
    const required = words.filter((word) => word.startsWith('<')).length;
    for (let count = required; count <= words.length; count++) names.push(`${command} ${name} (${count} arguments)`);
    names.push(...aliases.map((alias) => `${command} ${alias}`), ...(await commandLine(load, [...path, name])));
  }
  return names;
}

/** Routes with their query parameters and body fields. @param {Loader} load */
async function adminRoutes(load) {
  const { routes } = await load('admin-http/routes/index');
  return routes.flatMap(({ method, path, aliases = [], query, body }) => [
    ...[path, ...aliases].map((one) => `${method} ${one}`),
    ...Object.keys(query?.shape ?? {}).map((name) => `${method} ${path} query ${name}`),
    ...Object.keys(body?.shape ?? {}).map((name) => `${method} ${path} body ${name}`),
  ]);
}

/** Metrics with their types and labels. @param {Loader} load */
async function metricNames(load) {
  const { metrics } = await load('observability/index');
  const { aliases } = await load('observability/internal');
  /** @type {Record<string, import('@raft/observability').MetricDefinition>} */
  const all = { ...metrics, ...aliases };
  return Object.entries(all).flatMap(([name, { type, labels = [] }]) => [
    `${name} ${type}`,
    ...labels.map((label) => `${name} label ${label}`),
  ]);
}
