import { Program } from '../processes/program.mjs';

export { newFolder } from './folders.ts';

export const quiet = { observability: { logging: { level: 'silent' } } };

/** Blocks the event loop of the test. */
export const block = (ms) => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

export const builtUrl = (name) => new URL(`../../packages/${name}/dist/index.js`, import.meta.url).href;

/** Runs the text of a module that has the built packages as `raft` and `recipes`, and `options`. */
export function program(options, text, flags = [], env = {}) {
  const source = `import * as raft from '${builtUrl('node')}';
    import * as recipes from '${builtUrl('coordination')}';
    const options = ${JSON.stringify(options)};
    ${text}`;
  const running = new Program(process.execPath, [...flags, '--input-type=module', '-e', source], {
    env: { ...process.env, ...env },
  });
  return Object.assign(running, { [Symbol.asyncDispose]: () => running.kill() });
}

/** A program's output without the warnings that a member rightly logs on a busy machine. */
export const withoutLoadWarnings = (output) =>
  output
    .replace(/^joinCluster is waiting for .* to load\..*\n/gm, '')
    .replace(/^.* (WARN|ERROR): .*(event.loop|write is stalled|"failed":\["host"\]).*\n/gm, '');

/** A logger that keeps its warnings. */
export function recordingLogger() {
  const warnings: string[] = [];
  return { warnings, trace() {}, debug() {}, info() {}, error() {}, warn: (_, message) => warnings.push(message) };
}
