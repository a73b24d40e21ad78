import type { RunnerTask, RunnerTestFile } from 'vitest';
import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';
import { omitsVariants } from './preset.ts';

/** Vitest marks what its filter of tags leaves out as skipped. The totals keep that word for tests that cannot run here. */
function withoutVariants<Task extends RunnerTask>(tasks: readonly Task[]): Task[] {
  return tasks.flatMap((task): Task[] => {
    if (task.type === 'test') return task.tags?.includes('variant') ? [] : [task];
    const kept = withoutVariants(task.tasks);
    return kept.length === 0 && task.mode === 'skip' ? [] : [{ ...task, tasks: kept }];
  });
}

/** Prints failures, progress and the totals. `--reporter=default` also lists the files that pass, and their output. */
export default class ShortReporter extends DefaultReporter {
  #files = 0;
  #finished = 0;

  constructor() {
    super({ silent: 'passed-only' });
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.#files = specifications.length;
    this.#finished = 0;
    super.onTestRunStart(specifications);
    if (omitsVariants) this.log('The variants are left out. RAFT_VARIANTS=1 runs them too.');
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
    this.#finished++;
    // A terminal shows Vitest's own progress.
    if (!this.isTTY && this.#finished % 50 === 0) this.log(`${this.#finished} of ${this.#files} files`);
  }

  override reportTestSummary(files: RunnerTestFile[], errors: unknown[], leakCount: number): void {
    super.reportTestSummary(omitsVariants ? withoutVariants(files) : files, errors, leakCount);
  }
}
