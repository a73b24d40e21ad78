/** The files that a package finds at run time. A build or a bundle can move the code that looks for them. */
import { deepStrictEqual, match, ok } from 'node:assert/strict';
import { existsSync, globSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';

const program = `import { writeFileSync } from 'node:fs';
import { createNode } from '@raft/config';
import { cron } from '@raft/coordination';
import { KvClient, KvStateMachine } from '@raft/kv';
import { grpcTransport } from '@raft/transport-grpc';

const [port] = process.argv.slice(2);
writeFileSync('reflecting.yaml', \`consensus:
  node_id: a
  peers: [a=127.0.0.1:\${port}]
  storage: { type: memory }
  admin_api: { enabled: false }
  observability: { logging: { enable_structured: false } }
\`);
const transport = grpcTransport({ host: '127.0.0.1', port: Number(port), reflection: true });
const node = await createNode('reflecting.yaml', { transport, stateMachine: new KvStateMachine() });
await node.start();
await new Promise((resolve) => cron(new KvClient(node), 'tick', '* * * * * *', resolve));
console.log('version', node.clusterInfo().nodes[0].version);
await node.stop();
`;

/** The files that the installed code names beside itself, as in `new URL('./worker.js', import.meta.url)`. @param {string} folder */
function namedFiles(folder) {
  return globSync('**/*.js', { cwd: folder, exclude: ['**/node_modules'] }).flatMap((name) => {
    const code = readFileSync(join(folder, name), 'utf8');
    // Messages and comments show users such a call for their own `machine.js`.
    const paths = code.match(/(?<=new URL\(["'])\.[^"']+(?=["'], import\.meta\.url)/g) ?? [];
    return paths.filter((path) => path !== './machine.js').map((path) => join(folder, dirname(name), path));
  });
}

/** @param {import('./project.mjs').Project} project It has every package, and those of gRPC's reflection. */
export async function checkRunTimeFiles(project) {
  const packages = globSync(project.scope === 'raft' ? 'raft' : '@raft/*', {
    cwd: join(project.folder, 'node_modules'),
  });
  const named = packages.flatMap((name) => namedFiles(realpathSync(join(project.folder, 'node_modules', name))));
  ok(named.some((path) => path.endsWith('raft.proto')));
  deepStrictEqual(
    named.filter((path) => !existsSync(path)),
    [],
  );
  project.writeProgram('reflecting.mjs', program);
  match(await project.run(`node reflecting.mjs ${await freePorts(1)}`), /^version \d+\.\d+\.\d+/m);
  match(await project.run('node_modules/.bin/raft --version'), /\d+\.\d+\.\d+/);
}
