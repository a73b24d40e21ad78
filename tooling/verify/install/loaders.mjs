/** A state machine in TypeScript, loaded in each way that an application can be. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { testingExamples } from './manual.mjs';

const tsc = 'npx tsc --strict --skipLibCheck --module nodenext --target esnext --types node app.ts && node app.js';

/** @type {{ command: string, isCommonJs?: boolean, isTest?: boolean, extension?: string }[]} */
const ways = [
  { command: 'npx tsx app.ts' },
  { command: 'npx tsx app.ts', isCommonJs: true },
  { command: 'node --import tsx app.ts' },
  { command: 'node app.ts', extension: '.ts' },
  { command: tsc },
  { command: tsc, isCommonJs: true },
  { command: 'npx vitest run --globals', isTest: true },
  { command: 'NODE_OPTIONS=--experimental-vm-modules npx jest', isTest: true, extension: '' },
  { command: 'npx jest', isTest: true, isCommonJs: true, extension: '' },
];

/** @param {(typeof ways)[number]} way */
function filesOf({ isCommonJs = false, isTest = false, extension = '.js' }) {
  const jest = isCommonJs
    ? JSON.parse(testingExamples().commonJsSettings)
    : { transform: { '\\.ts$': '@swc/jest' }, extensionsToTreatAsEsm: ['.ts'] };
  return {
    'package.json': JSON.stringify({ type: isCommonJs ? 'commonjs' : 'module', jest }),
    'rules.ts': 'export const fee: bigint = 1n;',
    'bank.ts': `import { defineStateMachine } from '@raft/state-machine';
      import { fee } from './rules${extension}';
      export const bank = defineStateMachine({
        module: ${isCommonJs ? '__filename' : 'import.meta.url'},
        initial: { balance: 0n },
        commands: { book: (state, cents: bigint) => (state.balance += cents - fee) },
        queries: {},
      });`,
    [isTest ? 'app.test.ts' : 'app.ts']: `import { joinCluster } from '@raft/node';
      import { bank } from './bank${extension}';
      async function main(): Promise<void> {
        const { machines, stop } = await joinCluster({ dir: 'data', machines: { bank }${isTest ? '' : ', thread: true'} });
        const balance: bigint = (await machines.bank.apply('book', 5n)).value;
        await stop();
        process.stdout.write('balance ' + balance);
      }
      ${isTest ? "test('books', main, 120_000);" : 'main();'}`,
  };
}

/** @param {import('./project.mjs').Project} project It has the loaders and `@raft/state-machine`. */
export async function runLoaders(project) {
  for (const [i, way] of ways.entries()) {
    const folder = join(project.folder, `way-${i}`);
    mkdirSync(folder);
    for (const [name, text] of Object.entries(filesOf(way))) project.writeProgram(`way-${i}/${name}`, text);
    const output = await project.run(way.command, folder);
    if (!output.includes('balance 4')) throw new Error(`${way.command} did not run the state machine:\n${output}`);
  }
}
