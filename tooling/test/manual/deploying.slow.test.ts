import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { Project } from '../../verify/install/project.mjs';
import { thisNode } from '../../verify/install/site.mjs';
import { oneMachine, replicas, threeMachines, writeExample } from '../../verify/service/shapes.mjs';

const folder = mkdtempSync(join(tmpdir(), 'raft-deploying-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const project = new Project({ folder, registry: '', tools: '' }, 'service', thisNode);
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

it.for([
  ['Next.js', 'instrumentation.js', "hooks.register(); process.kill(process.pid, 'SIGTERM')"],
  ['SvelteKit', 'src/hooks.server.js', "process.emit('sveltekit:shutdown')"],
])(
  'the recipe for %s joins again after a failure, and stops the member before it exits',
  { timeout: 120_000 },
  async ([name, hooks, shutDown]) => {
    for (const path of ['app/visits', 'src']) mkdirSync(join(project.folder, path), { recursive: true });
    for (const file of ['app/visits/route.js', hooks]) writeExample(project, file);
    project.writeProgram(
      'framework.mjs',
      `import { rmSync, writeFileSync } from 'node:fs';
    import { GET } from './app/visits/route.js';
    import * as hooks from './${hooks}';
    writeFileSync('${name}', 'a file in the place of the volume');
    await GET().catch(() => console.log('failed'));
    rmSync('${name}');
    console.log('visit', await (await GET()).json());
    (await globalThis.cluster).closed.then(() => console.log('stopped'));
    ${shutDown};`,
    );
    const output = await project.run(
      `DATA_DIR=${name}/data NEXT_RUNTIME=nodejs NEXT_MANUAL_SIG_HANDLE=true node framework.mjs`,
    );
    expect(output).toMatch(/failed.*visit 1.*stopped/s);
  },
);
