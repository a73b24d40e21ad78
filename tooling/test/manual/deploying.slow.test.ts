import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { Project } from '../../verify/install/project.mjs';
import { oneMachine, replicas, threeMachines, writeExample } from '../../verify/service/shapes.mjs';

const folder = mkdtempSync(join(tmpdir(), 'raft-deploying-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const project = new Project({ folder, registry: '', tools: '' }, 'service');
symlinkSync(join(root, 'tooling', 'node_modules'), join(project.folder, 'node_modules'));

it('the example of one machine keeps its count, and exits with 0 at SIGTERM', async () => {
  await expect(oneMachine(project)).resolves.toBeUndefined();
});

it('the example of one machine stops while a response is streaming', async () => {
  const [port] = await freePorts(1);
  writeExample(project, 'one-machine.mjs', (text) =>
    text.replace('3000', `${port}, '127.0.0.1'`).replace('response.end(', 'response.write('),
  );
  const service = project.start('exec node one-machine.mjs');
  const response = await until('it serves', () => fetch(`http://127.0.0.1:${port}`).catch(() => undefined));
  service.signal('SIGTERM');
  await expect(response.text()).rejects.toThrow();
  await service.succeeds();
}, 120_000);

it('the example of three machines has one consumer throughout a rolling restart', async () => {
  expect(await threeMachines(project)).toHaveLength(3);
}, 120_000);

it('a function and a replica share a queue through the members', async () => {
  await expect(replicas(project)).resolves.toBeUndefined();
}, 120_000);

describe.each([
  ['Next.js', 'instrumentation.js', 'register', "process.kill(process.pid, 'SIGTERM')"],
  ['SvelteKit', 'src/hooks.server.js', 'init', "process.emit('sveltekit:shutdown')"],
])('the recipe for %s', { timeout: 120_000 }, (name, hooks, hook, shutDown) => {
  /** Calls the hook as the framework does at its start, and then runs `steps`. */
  function serve(dir, steps, { options = '', building = false } = {}) {
    for (const path of ['app/visits', 'src']) mkdirSync(join(project.folder, path), { recursive: true });
    writeExample(project, 'app/visits/route.js');
    writeExample(project, hooks, (text) =>
      text
        .replace("import { building } from '$app/env'", `const building = ${building}`)
        .replace('{ dir:', `{ ${options} dir:`),
    );
    project.writeProgram(
      'framework.mjs',
      `import { GET } from './app/visits/route.js';
      import * as hooks from './${hooks}';
      ${building && hook === 'register' ? '' : `await hooks.${hook}();`}
      ${steps};`,
    );
    return project.run(
      `DATA_DIR=${name}-${dir} NEXT_RUNTIME=nodejs NEXT_MANUAL_SIG_HANDLE=true node framework.mjs 2>&1 && echo "exit 0" || echo "exit $?"`,
    );
  }

  it('joins before any request, and stops the member before it exits', async () => {
    const steps = `const { closed } = await globalThis.cluster;
      closed.then(() => console.log('stopped'));
      console.log('visit', await (await GET()).json());
      ${shutDown}`;
    expect(await serve('data', steps)).toMatch(/visit 1.*stopped.*exit 0/s);
  });

  it('lets the server start and end while the other members are down', async () => {
    const peers = (await freePorts(3)).map((port, n) => `${'abc'[n]}=127.0.0.1:${port}`);
    const options = `id: 'a', peers: '${peers}', secret: '${'s'.repeat(32)}',`;
    expect(await serve('alone', `console.log('serves'); ${shutDown}`, { options })).toMatch(
      /serves.*AbortError.*exit 1/s,
    );
  });

  it('exits if the join fails', async () => {
    project.write(`${name}-file`, 'a file in the place of the volume');
    expect(await serve('file/data', 'setInterval(() => {}, 1_000)')).toMatch(/RaftError.*exit 1/s);
  });

  it('starts no member in a build', async () => {
    expect(await serve('built', 'console.log(globalThis.cluster)', { building: true })).toMatch(/undefined.*exit 0/s);
  });
});
