import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';

/** Writes a `Report` to the file that `RAFT_TEST_REPORT` names. Vitest's own JSON report leaves unhandled errors out. */
export default class TestReporter {
  #root = '';

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    this.#root = vitest.config.root;
  }

  /**
   * @param {readonly import('vitest/node').TestModule[]} modules
   * @param {readonly { message?: string, VITEST_TEST_PATH?: string }[]} unhandled
   */
  onTestRunEnd(modules, unhandled) {
    /** @type {import('./test-totals.mjs').Report} */
    const report = { tests: [], errors: [], files: modules.map((module) => this.#timeOf(module)) };
    for (const { message, VITEST_TEST_PATH: path } of unhandled) {
      report.errors.push(`unhandled error${path === undefined ? '' : ` in ${this.#nameOf(path)}`}: ${message}`);
    }
    for (const module of modules) {
      const file = this.#nameOf(module.moduleId);
      for (const suite of [module, ...module.children.allSuites()]) {
        const name = `${suite.type === 'suite' ? `${suite.fullName} > ` : ''}(setup or teardown)`;
        if (suite.errors().length > 0) report.tests.push({ file, name, status: 'failed', isHook: true });
      }
      for (const test of module.children.allTests()) {
        const { state, errors } = test.result();
        const reason = errors?.[0]?.message.replace(/\s+/g, ' ').slice(0, 400);
        // Still pending: its worker has died.
        report.tests.push({ file, name: test.fullName, status: state === 'pending' ? 'failed' : state, reason });
        if (test.diagnostic()?.flaky) report.errors.push(`passed only by its own retry: ${file} > ${test.fullName}`);
      }
    }
    writeFileSync(process.env.RAFT_TEST_REPORT ?? '', JSON.stringify(report));
  }

  /** @param {import('vitest/node').TestModule} module */
  #timeOf(module) {
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    return { file: this.#nameOf(module.moduleId), seconds: (setupDuration + collectDuration + duration) / 1_000 };
  }

  /** @param {string} path */
  #nameOf(path) {
    return relative(this.#root, path).replaceAll('\\', '/');
  }
}
