/** A Vitest runner that tries many mutants in one process, because loading the sources takes longer than most tests. */
import { Worker } from 'node:worker_threads';
import { inject, TestRunner, vi } from 'vitest';
// Vitest exports this function nowhere else.
import { startTests } from 'vitest/internal/browser';
import { append, isStable, notesIn } from './journal.mjs';

/** @import { RunnerTestCase as Task, RunnerTestFile } from 'vitest' */
/** @import { Cost, Note, Plan, Test } from './journal.mjs' */
/** @import { Mutant } from './mutants.mjs' */
/** @type {Plan} */
const { mutants, files, journal, endsAt, mutantMs } = inject(/** @type {never} */ ('mutation'));
const notes = notesIn(journal);
const note = (/** @type {Note} */ entry) => notes.push(entry) && append(journal, entry);
/** The parent starts a new worker while mutants remain. */
const restart = () => process.kill(process.pid, 'SIGKILL');
// A test's fake timers replace the global `performance`.
const { eventLoopUtilization } = performance;
/** Unlike the time of day, these do not depend on the machine's load. */
const usage = () => ({ cpuMs: process.cpuUsage().user / 1_000, idleMs: eventLoopUtilization().idle });
const costOf = (/** @type {Cost} */ { cpuMs, idleMs }) => cpuMs + idleMs / 10;
const hookCost = { cpuMs: 1_000, idleMs: 1_000 };
const loaded = new Set();
/** Collects the mutants that are reached while the tests are measured. @type {Set<string> | undefined} */
let covered;
let [limit, calls, runs, hangs] = [hookCost, 0, 0, 0];

// No timer interrupts an endless loop. An error does, and if that is caught, a thread ends the process.
const lastCpuMs = new Float64Array(new SharedArrayBuffer(8)).fill(Infinity);
const isLost = `process.cpuUsage().user / 1e3 > require('worker_threads').workerData[0] || process.ppid !== ${process.ppid}`;
const watchdog = `setInterval(() => (${isLost}) && process.kill(process.pid, 9), 200)`;
new Worker(watchdog, { eval: true, execArgv: [], workerData: lastCpuMs });
const isOverdue = (now = usage()) => now.cpuMs > limit.cpuMs || now.idleMs > limit.idleMs;
/** Sets the point at which a step with this usual cost counts as hanging. @param {Cost} cost */
function allow({ cpuMs, idleMs }, now = usage()) {
  limit = { cpuMs: now.cpuMs + 4 * cpuMs + 400, idleMs: now.idleMs + 2 * idleMs + 1_500 };
  lastCpuMs[0] = limit.cpuMs + 1_500;
}
/** @param {string[]} ids */
function coverMutants(...ids) {
  if (covered) for (const id of ids) covered.add(id);
  else if (++calls % 1_000 === 0 && isOverdue()) throw new Error('the mutant does not end');
}

// What a failed or hanging test leaves behind, such as a running virtual clock, must not go on in the next run.
const [{ setImmediate }, { waitFor }] = [globalThis, vi];
/** @template {Function} F @param {F} callback @returns {F} */
const inThisRun = (callback, since = runs) =>
  new Proxy(callback, { apply: (...call) => (since === runs ? Reflect.apply(...call) : new Promise(() => {})) });
vi.waitFor = (check, options) => waitFor(inThisRun(check), options);
/** @type {(callback: (...args: unknown[]) => void, ...args: unknown[]) => unknown} */
const immediate = (callback, ...args) => setImmediate(inThisRun(callback), ...args);
Object.assign(globalThis, { coverMutants, setImmediate: immediate });

export default class extends TestRunner {
  async onBeforeCollect() {
    if (!notes.some((one) => one.outside)) await this.measure();
    const tests = /** @type {Test[]} */ (notes.filter((one) => one.covers && isStable(one, notes)));
    /** The tests that reach each mutant. @type {Map<string, Test[]>} */
    const users = new Map();
    for (const test of tests) for (const id of test.covers) users.set(id, [...(users.get(id) ?? []), test]);
    const outside = new Set(notes.flatMap((one) => one.outside ?? []));
    for (const mutant of mutants) {
      if (Date.now() > endsAt || hangs >= 25 || process.memoryUsage().heapUsed > 400e6) break;
      // First come the tests that last killed in this file, then cheap ones that reach what few others reach.
      /** @type {Map<Test, number>} */
      const rarity = new Map();
      for (const some of mutant.neighbours.map((id) => users.get(id) ?? [])) {
        for (const test of some) rarity.set(test, (rarity.get(test) ?? 0) + some.length ** -2);
      }
      const killers = notes.flatMap(({ file, killer }) => (file === mutant.file && killer) || []).slice(-4);
      const worth = (/** @type {Test} */ test) =>
        killers.includes(test.id) ? 1e6 / costOf(test) : (rarity.get(test) ?? 1e-9) / (costOf(test) + 10);
      // A mutant of a constant takes effect when its module is loaded, so any test may notice it.
      const isConstant = outside.has(mutant.id);
      const covering = [...(isConstant ? tests : (users.get(mutant.id) ?? []))];
      await this.judge(
        mutant,
        covering.sort((a, b) => worth(b) - worth(a)),
        isConstant,
      );
    }
    restart();
  }

  /** Notes what each test covers and costs. */
  async measure() {
    const outside = new Set();
    let before = usage();
    covered = outside;
    const onBeforeRunTask = () => ([covered, before] = [new Set(), usage()]);
    const onAfterRunTask = (/** @type {Task} */ { id, name, file: { filepath }, result }) => {
      const cost = { cpuMs: usage().cpuMs - before.cpuMs, idleMs: usage().idleMs - before.idleMs };
      note(result?.state === 'pass' ? { id, name, filepath, ...cost, covers: [...(covered ?? [])] } : { fails: name });
      covered = outside;
    };
    for (const file of files) await this.run(file, undefined, { onBeforeRunTask, onAfterRunTask });
    covered = undefined;
    note({ outside: [...outside] });
  }

  /** @param {Mutant} mutant @param {Test[]} covering @param {boolean} isConstant */
  async judge({ id, key, file }, covering, isConstant) {
    const left = covering.slice(0, 1);
    for (const test of covering.slice(1)) {
      if (left.slice(1).reduce((sum, one) => sum + costOf(one), costOf(test)) <= mutantMs) left.push(test);
    }
    // Compiling a file must not count as hanging.
    allow({ cpuMs: 60_000, idleMs: 60_000 });
    for (const { filepath } of left) if (!loaded.has(filepath)) await this.run(filepath, ['none'], {});
    const activate = (/** @type {string | undefined} */ activeMutant) => {
      Object.assign(globalThis, { activeMutant });
      if (isConstant) this.forget(/packages\/(?!core|security|wire|testing)[^/]+\/src\//);
    };
    note({ key, file, status: 'killed', by: 'a crash' });
    activate(id);
    /** @type {Test | undefined} */
    let killer;
    for (let size = 1; left.length > 0 && !killer; size *= 4) {
      const batch = left.splice(0, size);
      for (const path of new Set(batch.map(({ filepath }) => filepath))) {
        killer ??= await this.failure(
          path,
          batch.filter(({ filepath }) => filepath === path),
        );
      }
    }
    activate(undefined);
    // A kill counts only if the test passes again without the mutant. Otherwise a new worker tries again.
    if (killer && (await this.failure(killer.filepath, [killer]))) {
      note({ key, unstable: killer.id });
      restart();
    }
    const status = killer ? 'killed' : covering.length > 0 ? 'survived' : 'not covered';
    note({ key, file, status, killer: killer?.id, by: killer?.name });
  }

  /** The first of these tests that fails or hangs. @param {string} filepath @param {Test[]} tests */
  async failure(filepath, tests) {
    const byId = new Map(tests.map((test) => [test.id, test]));
    /** @type {Test | undefined} */
    let failed;
    /** @type {() => unknown} */
    let abandon = restart;
    const runTask = async (/** @type {Task} */ task) => {
      allow(byId.get(task.id) ?? hookCost);
      const hung = new Promise((_, reject) => (abandon = () => reject(new Error(`hang ${++hangs}`))));
      await Promise.race([hung, TestRunner.getTestFn(task)()]).finally(() => {
        abandon = restart;
        allow(hookCost);
      });
    };
    const onBeforeRunTask = (/** @type {Task} */ task) => failed && Object.assign(task, { mode: 'skip' });
    const onAfterRunTask = (/** @type {Task} */ { id, result }) => {
      if (result?.state === 'fail') failed ??= byId.get(id);
    };
    allow(hookCost);
    const timer = setInterval(() => isOverdue() && abandon(), 20);
    const [file] = await this.run(filepath, [...byId.keys()], { runTask, onBeforeRunTask, onAfterRunTask });
    clearInterval(timer);
    vi.useRealTimers().restoreAllMocks();
    return file?.result?.state === 'fail' ? (failed ?? tests[0]) : undefined;
  }

  /** @param {string} filepath @param {string[] | undefined} testIds @param {object} hooks @returns {Promise<RunnerTestFile[]>} */
  run(filepath, testIds, hooks) {
    loaded.add(filepath);
    this.forget(/tooling\/vitest\/(virtual|kv|lone-map)|packages\/[^/]+\/test\//);
    const shared = { moduleRunner: Reflect.get(this, 'moduleRunner'), _otel: Reflect.get(this, '_otel') };
    const runner = Object.assign(new TestRunner(this.config), shared, hooks);
    return startTests([{ filepath, testIds }], runner).finally(() => runs++);
  }

  /** Makes modules run again at their next import. Vitest has no public way to do so. @param {RegExp} pattern */
  forget(pattern) {
    for (const [path, module] of Reflect.get(this, 'workerState').evaluatedModules.idToModuleMap) {
      if (pattern.test(path)) Object.assign(module, { promise: undefined, exports: undefined, evaluated: false });
    }
  }
}
