/** What `nest new` and `tsc --init` generate, with our packages added as the manual says, under the projects' own commands. */
import { match } from 'node:assert/strict';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { printedLines, testingExamples } from '../install/manual.mjs';
import { projectWithTarballs } from '../install/routes.mjs';
import { allPassed } from '../install/test-runners.mjs';
import { visit } from './tools.mjs';

/** @typedef {import('../install/project.mjs').Project} Project */
/** @typedef {import('../install/site.mjs').OpenSite} Site */

const visits = `import { Controller, Get } from '@nestjs/common';
import { queue } from '@raft/coordination';
import { KvClient } from '@raft/kv';
import { RaftLock, RaftWorker } from '@raft/nestjs';

@Controller('visits')
export class Visits {
  constructor(private readonly kv: KvClient) {}

  @Get()
  @RaftLock('visits')
  async visit() {
    const jobs = queue(this.kv, 'visits');
    return jobs.finished(await jobs.push(null));
  }

  @RaftWorker('visits')
  handle() {
    return 1;
  }
}
`;

/** @param {string} extension */
const visitsTest = (extension) => `import { Test } from '@nestjs/testing';
import { RaftModule } from '@raft/nestjs';
import { createTestCluster } from '@raft/node/testing';
import { Visits } from './visits${extension}';

it('runs a job under a lock', async () => {
  const { kv, stop } = await createTestCluster();
  const app = await Test.createTestingModule({ imports: [RaftModule.forRoot({ kv })], controllers: [Visits] }).compile();
  await app.init();
  expect(await app.get(Visits).visit()).toBe(1);
  await app.close();
  await stop();
});
`;

/** @param {Project} project @param {string} file @param {(text: string) => string} change */
const edit = (project, file, change) => project.write(file, change(readFileSync(join(project.folder, file), 'utf8')));

/** @param {Site} site @param {{ version: number, type: 'esm' | 'cjs' }} template */
export async function stockNest(site, { version, type }) {
  const project = projectWithTarballs({ site, manager: 'npm' }, `nest-${version}-${type}`);
  // Without `--no-observe`, the application would send telemetry to another host.
  const flags = version < 12 ? '' : `--type ${type} --no-observe --skip-skills`;
  await project.run(`npx -y @nestjs/cli@${version} new app -p npm --skip-install --skip-git ${flags} </dev/null`);
  cpSync(join(project.folder, 'app'), project.folder, { recursive: true });
  rmSync(join(project.folder, 'app'), { recursive: true });
  // Nothing here runs the template's linter, whose newest versions need not fit together.
  await project.run('npm pkg delete devDependencies.oxlint devDependencies.oxlint-tsgolint');
  const compilers = version < 12 ? '@swc/jest @swc/core' : '';
  await project.run(`${printedLines('by hand').trim()} ./vendor/raft-nestjs-*.tgz ${compilers}`);
  addRaft(project, type === 'esm' ? '.js' : '');
  if (version < 12) addJestSettings(project);

  // The first start compiles or loads all of a member, which a busy machine does not manage in the default 5 s.
  const patience = `--testTimeout=120000 ${type === 'esm' ? '--hookTimeout=120000' : ''}`;
  match(await project.run(`npm test -- ${patience}`), /2 passed/);
  match(await project.run(`npm run test:e2e -- ${patience}`), /1 passed/);
  await serving(project, 'npm run build && npm run start:prod', (answers) => answers(1));
  await serving(project, 'npm run start:dev', async (answers) => {
    await answers(1);
    edit(project, 'src/visits.ts', (text) => text.replace('return 1', 'return 2'));
    await answers(2);
  });
}

/** @param {Project} project @param {string} extension of relative imports */
function addRaft(project, extension) {
  project.write('src/visits.ts', visits);
  project.write('src/visits.spec.ts', visitsTest(extension));
  const imports = `import { RaftModule } from '@raft/nestjs';\nimport { Visits } from './visits${extension}';\n`;
  edit(project, 'src/app.module.ts', (text) =>
    (imports + text)
      .replace('imports: [', "$&RaftModule.forRoot({ dir: 'data' })")
      .replace('controllers: [', '$&Visits, '),
  );
  edit(project, 'src/main.ts', (text) =>
    text.replace(/\.listen\((.*)\)/, ".enableShutdownHooks().listen($1, '127.0.0.1')"),
  );
  edit(project, 'test/app.e2e-spec.ts', (text) =>
    text.includes('app.close') ? text : text.replace('beforeEach(', 'afterEach(() => app.close());\n$&'),
  );
}

/** @param {Project} project */
function addJestSettings(project) {
  const settings = JSON.parse(testingExamples().nestSettings);
  edit(project, 'test/jest-e2e.json', (text) => JSON.stringify({ ...JSON.parse(text), ...settings }));
  edit(project, 'package.json', (text) => {
    const manifest = JSON.parse(text);
    return JSON.stringify({ ...manifest, jest: { ...manifest.jest, ...settings } });
  });
}

/** @param {Project} project @param {string} command @param {(answers: (value: number) => Promise<unknown>) => Promise<unknown>} use */
async function serving(project, command, use) {
  const [port] = await freePorts(1);
  const program = project.start(`export PORT=${port}; ${command}`);
  const answer = () => visit(`http://127.0.0.1:${port}/visits`).catch(() => 0);
  try {
    await use((value) => until(`it answers ${value}`, async () => (await answer()) === value, { timeoutMs: 180_000 }));
  } catch (error) {
    throw new Error(`${command}: ${error}\n${program.output}`);
  } finally {
    await program.kill();
  }
}

/** @param {Site} site */
export async function stockTypeScript(site) {
  const project = projectWithTarballs({ site, manager: 'npm' }, 'tsc');
  await project.run(`${printedLines('by hand').trim()} typescript tsx@4 @types/node@26`);
  await project.run('npm pkg set type=module && npx --no tsc -- --init');
  edit(project, 'tsconfig.json', (text) => text.replace('"types": []', '"types": ["node"]'));
  project.write('service.test.ts', testingExamples().runners.find(({ name }) => name === 'Node')?.program ?? '');
  project.write(
    'app.ts',
    `import { withLock } from '@raft/coordination';
    import { joinCluster } from '@raft/node';
    const { kv, stop } = await joinCluster({ dir: 'data' });
    console.log(await withLock(kv, 'name', () => 'locked'));
    await stop();`,
  );
  match(await project.run('npx --no tsx app.ts'), /^locked/m);
  match(await project.run('npx --no tsc && node app.js'), /^locked/m);
  match(await project.run('node --test service.test.js'), allPassed);
}
