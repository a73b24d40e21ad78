/** Commands for outside programs on pages that cannot run from top to bottom. README.md says where the others run. */
import { readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';
import { whyNoService } from '../../services/index.mjs';
import { locate } from '../../services/install.mjs';
import { Project } from '../../verify/install/project.mjs';
import { newFolder } from '../../vitest/folders.ts';
import { canIsolate, isolated } from './isolated.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

/** The block, or else the inline code, of a page that contains `text`. */
function printed(path: string, text: string): string {
  const codes = [...read(path).matchAll(/```\w*\n(.*?)```|`([^`\n]+)`/gs)].map(([, block, span]) => block ?? span);
  return codes.find((code) => code.includes(text)) ?? expect.fail(`${path} does not print ${text}`);
}

const app = (text: string): string => printed('apps/cluster/README.md', text);
const [watch, write] = app('curl -N').trim().split('\n');
const sqlite = 'CREATE TABLE products (id INTEGER PRIMARY KEY AUTOINCREMENT); CREATE TABLE orders (id);';

const runs = [
  {
    name: 'curl on the admin API',
    script: `start_member
      ${printed('docs/reference/admin-api.md', 'consensus/status')}
      ${printed('docs/reference/admin-api.md', 'consensus/apply')}`,
    prints: ['"isLeader":true', '"value":"Ada"'],
  },
  {
    name: 'curl on the example application',
    script: `node apps/cluster/dist/start.js --data "$PWD/data" >start.log &
      eventually grep -q Ctrl-C start.log
      ${app('/kv/greeting').replace(/^npm start.*/, '')}
      ${watch} >events &
      ${write}
      eventually grep -q sale events`,
    prints: ['"value":"hello"'],
  },
  {
    name: 'curl on the composed example',
    // A reader types the last line after the second node has started.
    script: app('composed.js $n').replace(/^curl http.*/m, 'when_ready $&'),
    prints: ['raft_is_leader'],
  },
  {
    name: 'curl and grep on the demo of observability',
    programs: ['prometheus'],
    script: `TMPDIR=$PWD node tooling/examples/observe.mjs >observe.log &
      eventually grep -q Ctrl-C observe.log
      ${printed('examples/prometheus/README.md', 'hello-1').replace(/grep (.*)\/tmp/, 'when_ready grep $1.')}`,
    prints: ['"hello-1"'],
  },
  {
    name: 'consul for development',
    programs: ['consul'],
    script: `${printed('packages/discovery-consul/README.md', 'consul agent')} >consul.log &
      when_ready ${printed('docs/guides/discovery.md', 'consul members')}`,
    prints: ['alive'],
  },
  {
    name: 'sqlite3 to compare members, and to list a schema',
    programs: ['sqlite3'],
    script: `sqlite3 app.db '${sqlite} INSERT INTO products VALUES (1)'
      [ "$(${printed('examples/sqlite/README.md', 'sqlite3 -readonly')})" = "$(echo 1 | sha256sum)" ]
      sqlite3 app.db <<'END' | tr '\\n' ' ' | sed 's/.*/[&]/'\n${printed('examples/sqlite/README.md', 'SELECT sql')}END`,
    prints: [`[${sqlite} ]`],
  },
];

it.for(runs)('$name runs as printed', { timeout: 300_000 }, async ({ programs = [], script, prints }, { skip }) => {
  skip(!canIsolate, 'it needs Linux, root, ip and curl');
  const folder = newFolder();
  const project = new Project({ folder, registry: '', tools: folder }, 'reader');
  for (const name of programs) {
    skip((await whyNoService(name)) !== undefined, `it needs ${name}`);
    project.env.PATH = `${dirname(locate(name).file)}:${project.env.PATH}`;
  }
  for (const name of ['apps', 'tooling']) symlinkSync(join(root, name), join(project.folder, name));
  symlinkSync(join(root, 'tooling/node_modules'), join(project.folder, 'node_modules'));
  project.write('../page.sh', `${read('tooling/test/manual/fixtures.sh')}\n${script}\n`);
  // Node makes a pipe that it inherits non-blocking, and the many small writes of curl's progress then fail.
  const run = `timeout -s KILL 280 ${isolated} bash ../page.sh </dev/null >>../page.log`;
  const program = project.start(`trap 'cat ../page.log' EXIT; ${run}`);
  onTestFinished(() => program.kill());
  const output = await program.succeeds();
  for (const text of prints) expect(output).toContain(text);
});
