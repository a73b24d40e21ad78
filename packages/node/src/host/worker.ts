/**
 * Starts the worker thread with this process's Node flags. Modules preloaded by `--require` or `--import` run in the
 * thread only if they are module loaders that it needs, or if `runsPreloads` is set.
 */
import { isAbsolute, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { allOf } from '../machines/source.js';
import type { ThreadData } from '../thread/protocol.js';
import { type Flag, flagsOfProcess, withAcceptedFlags } from './flags.js';

const preloads = /^(-r|--require|--import|--(experimental-)?loader)$/;
const conditions = /^(-C|--conditions)$/;
/**
 * The flags that say which program runs and how. With them the thread would not run its own file, would wait for a
 * debugger, or would read an `--env-file` again, whose variables it inherits anyway.
 */
const ofMainProgram =
  /^(-(e|p|pe|c|i)|--(eval|print|check|interactive|input-type|entry-url|run|(test|watch|inspect|debug|env-file)(-.*)?))$/;
/** Node's permission model forbids `fsync`, without which no store is durable. */
const permissions = /^--((experimental-)?permission|allow-)/;
/** The preloads that the thread keeps: Yarn's resolver always, and a compiler if it has to load a state machine. */
const resolvers = /\.pnp\./;
const compilers = /(^|[\\/])(ts-node|tsconfig-paths|@swc-node|@swc|@babel|esbuild-register|sucrase|jiti)([\\/]|$)/;
const tsxPackage = /(^|[\\/])tsx([\\/]|$)/;

const isOtherPreload = ([name, value = '']: Flag): boolean =>
  preloads.test(name) && ![resolvers, compilers, tsxPackage].some((loader) => loader.test(value));

/** Whether the process has preloads besides module loaders, such as a polyfill or a monitoring agent. */
export const hasOtherPreloads = (): boolean => flagsOfProcess().some(isOtherPreload);

export function startWorker(file: string, data: ThreadData, runsPreloads = false): Worker {
  const hasMachines = allOf(data.locations ?? {}).length > 0;
  const flags = flagsOfProcess();
  const passed = flags.filter(([name, value = '']) => {
    if (isOtherPreload([name, value])) return runsPreloads;
    if (preloads.test(name)) return resolvers.test(value) || (hasMachines && compilers.test(value));
    // `--conditions` can resolve imports to uncompiled sources, so keep it only for the application's state machines.
    // Always drop `@raft/source`: the thread runs the built `@raft` packages, even under a test runner.
    if (conditions.test(name)) return hasMachines && value !== '@raft/source';
    return !ofMainProgram.test(name) && !permissions.test(name);
  });
  const loader = flags.find(([name, value = '']) => preloads.test(name) && tsxPackage.test(value))?.[1];
  const tsx = loader === undefined || isAbsolute(loader) || loader.startsWith('file:') ? loader : resolve('index.js');
  const env = { ...process.env, NODE_OPTIONS: '' };
  const options = { name: 'raft', workerData: { ...data, tsx }, env };
  return withAcceptedFlags(passed, (execArgv) => new Worker(pathToFileURL(file), { ...options, execArgv }));
}
