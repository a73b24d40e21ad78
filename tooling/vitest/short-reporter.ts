import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';

/** Prints failures, progress and the totals. `--reporter=default` also lists the files that pass, and their output. */
export class ShortReporter extends DefaultReporter {
  #files = 0;
  #finished = 0;

  constructor() {
    super({ silent: 'passed-only' });
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.#files = specifications.length;
    this.#finished = 0;
    super.onTestRunStart(specifications);
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
    this.#finished++;
    // A terminal shows Vitest's own progress.
    if (!this.isTTY && this.#finished % 50 === 0) this.log(`${this.#finished} of ${this.#files} files`);
  }
}
