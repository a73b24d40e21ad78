import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { testingExamples } from './manual.mjs';

/** How each runner reports the example's three tests. */
export const allPassed = /Tests:? +3 passed|pass 3\b/;

/**
 * Runs the example of docs/guides/testing.md under each runner, and under Jest also as CommonJS and with fake timers.
 * @param {import('./project.mjs').Project} project It has the runners.
 */
export async function runTestingExamples(project) {
  /** @param {string} file @param {string} program @param {string} command */
  const passes = async (file, program, command) => {
    project.writeProgram(file, program);
    const output = await project.run(command);
    if (!allPassed.test(output)) throw new Error(`${command} did not pass three tests:\n${output}`);
    rmSync(join(project.folder, file));
  };
  const { runners, commonJsSettings } = testingExamples();
  for (const { name, program, command } of runners) {
    await passes('service.test.mjs', program, command);
    if (name !== 'Jest') continue;
    await passes('service.test.mjs', program, `${command} --config '{"fakeTimers":{"enableGlobally":true}}'`);
    project.write('jest.config.json', commonJsSettings);
    // The code under test imports the main entry point too.
    await passes('service.test.js', `import '@raft/node';\n${program}`, 'npx jest');
  }
}
