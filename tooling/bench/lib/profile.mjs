/**
 * @typedef {import('node:inspector').Runtime.CallFrame} CallFrame
 *
 * @typedef {{ name: string, amount: number }} Cost microseconds, or bytes
 *
 * @typedef {object} Summary self times of one process's JavaScript threads, the most expensive first
 * @property {Cost[]} functions
 * @property {Cost[]} files
 */

/**
 * Where the time went, without what was spent idle.
 * @param {readonly import('node:inspector').Profiler.Profile[]} profiles
 * @returns {Summary}
 */
export function summarise(profiles) {
  /** @type {Map<string, number>} */
  const functions = new Map();
  /** @type {Map<string, number>} */
  const files = new Map();
  for (const { nodes, samples = [], timeDeltas = [] } of profiles) {
    const frames = new Map(nodes.map(({ id, callFrame }) => [id, callFrame]));
    for (const [index, id] of samples.entries()) {
      const frame = frames.get(id);
      // What ran at a sample is taken to have run until the next.
      const micros = timeDeltas[index + 1] ?? 0;
      if (frame === undefined || frame.functionName === '(idle)') continue;
      const file = fileOf(frame);
      add(files, file, micros);
      add(functions, nameOf(frame, file), micros);
    }
  }
  return { functions: sorted(functions), files: sorted(files) };
}

/**
 * Bytes allocated on the JavaScript heap by function, the most first.
 * @param {readonly import('node:inspector').HeapProfiler.SamplingHeapProfileNode[]} heads
 * @returns {Cost[]}
 */
export function summariseAllocations(heads) {
  /** @type {Map<string, number>} */
  const functions = new Map();
  const pending = [...heads];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    add(functions, nameOf(node.callFrame, fileOf(node.callFrame)), node.selfSize);
    pending.push(...node.children);
  }
  return sorted(functions);
}

/** @param {CallFrame} frame */
function fileOf({ functionName, url }) {
  if (url === '') return functionName.startsWith('(') ? functionName : '(native)';
  return url.replace(/^file:\/\/.*\/(?=packages\/|tooling\/)/, '').replace(/^.*\/node_modules\//, '');
}

/**
 * @param {CallFrame} frame
 * @param {string} file
 */
function nameOf({ functionName, lineNumber }, file) {
  if (file === functionName) return file;
  return `${functionName || '(anonymous)'} ${file}${file === '(native)' ? '' : `:${lineNumber + 1}`}`;
}

/**
 * @param {Map<string, number>} costs
 * @param {string} name
 * @param {number} amount
 */
function add(costs, name, amount) {
  costs.set(name, (costs.get(name) ?? 0) + amount);
}

/** @param {ReadonlyMap<string, number>} costs */
function sorted(costs) {
  return [...costs].map(([name, amount]) => ({ name, amount })).sort((a, b) => b.amount - a.amount);
}
