/**
 * The part of `verify -- image` that runs in namespaces of its own: the services of the Compose file, with the
 * Dockerfile's user and entry point. Its arguments are a directory that has the build in `app`, and the program `node`.
 */
import assert from 'node:assert/strict';
import { chownSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { root } from '../../scripts/lib/workspace.mjs';
import { outputIn, runIn } from '../kubernetes/container.mjs';
import { ask } from '../kubernetes/http.mjs';
import { attach, createBridge } from '../kubernetes/network.mjs';

const [folder = '', node = ''] = process.argv.slice(2);
const dockerfile = readFileSync(join(root, 'deploy/Dockerfile'), 'utf8');
const instruction = (/** @type {string} */ name) => new RegExp(`^${name} (.*)$`, 'm').exec(dockerfile)?.[1] ?? '';
const command = [...JSON.parse(instruction('ENTRYPOINT')), ...JSON.parse(instruction('CMD'))];
const user = Number.parseInt(instruction('USER'), 10);
const { services } = parse(readFileSync(join(root, 'deploy/compose/compose.yaml'), 'utf8'), { merge: true });

createBridge();
const places = Object.keys(services).map((name, i) => ({ name, ...attach(i + 2) }));
const hosts = places.map(({ name, v4 }) => `${v4} ${name}\n`).join('');
const nodes = places.map(({ name, namespace, v4 }) => {
  const data = join(folder, name, 'data');
  mkdirSync(data, { recursive: true });
  chownSync(data, user, user);
  const mounts = { '/app': join(folder, 'app'), '/var/lib/raft': data, '/etc/raft': join(root, 'deploy/compose') };
  const env = { ...services[name].environment, CLUSTER_SECRET: 's'.repeat(32), RAFT_TOKEN: 't'.repeat(32) };
  const container = { folder: join(folder, name), network: namespace, user, mounts, env, hosts, node };
  return { name, host: v4, container, program: runIn(container, command, join(folder, `${name}.log`)) };
});

const deadline = Date.now() + 120_000;
for (const { name, container, program } of nodes) {
  while ((await outputIn(container, services[name].healthcheck.test.slice(1))).code !== 0) {
    assert.ok(program.isRunning && Date.now() < deadline, readFileSync(join(folder, `${name}.log`), 'utf8'));
    await sleep(1_000);
  }
}
const [first, , last] = nodes;
assert.ok(first && last);
assert.equal((await ask({ host: first.host, port: 8_000, method: 'PUT', path: '/kv/a', body: '1' })).status, 201);
assert.equal(JSON.parse((await ask({ host: last.host, port: 8_000, path: '/kv/a' })).text).value, 1);
const { output } = await outputIn(first.container, [/ln -s (\S+)/.exec(dockerfile)?.[1] ?? '', 'status']);
assert.match(output, new RegExp(last.name));
for (const { program } of nodes) assert.deepEqual(await program.kill('SIGTERM'), { code: 0, signal: null });
process.send?.({ passed: true }, () => process.exit(0));
