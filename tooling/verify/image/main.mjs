/**
 * The part of `verify -- image` that runs in namespaces of its own: the services of the Compose file, with the
 * Dockerfile's user and entry point, then as the example application, then with the command of the systemd unit.
 * Its arguments are a directory that has the build in `app`, and the program `node`.
 */
import assert from 'node:assert/strict';
import { chownSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { root } from '../../scripts/lib/workspace.mjs';
import { dockerInstruction, outputIn, runIn } from '../kubernetes/container.mjs';
import { ask } from '../kubernetes/http.mjs';
import { attach, createBridge } from '../kubernetes/network.mjs';

const [folder = '', node = ''] = process.argv.slice(2);
/** The image has a link to the command in its PATH. */
const raft = /ln -s (\S+)/.exec(dockerInstruction('RUN'))?.[1] ?? '';
const [, ...serverArgs] = [...JSON.parse(dockerInstruction('ENTRYPOINT')), ...JSON.parse(dockerInstruction('CMD'))];
const user = Number.parseInt(dockerInstruction('USER'), 10);
const servicesIn = (/** @type {string} */ file) =>
  parse(readFileSync(join(root, 'deploy/compose', file), 'utf8'), { merge: true }).services;
const { certs: certsService, ...services } = servicesIn('compose.yaml');
const token = 't'.repeat(32);

createBridge();
const places = Object.keys(services).map((name, i) => ({ name, ...attach(i + 2) }));
const hosts = places.map(({ name, v4 }) => `${v4} ${name}\n`).join('');
const certs = join(folder, 'certs');
mkdirSync(certs);
chownSync(certs, user, user);
const nodes = places.map(({ name, namespace, v4 }) => {
  const data = join(folder, name, 'data');
  mkdirSync(data, { recursive: true });
  chownSync(data, user, user);
  const app = join(folder, 'app');
  const mounts = {
    '/app': app,
    '/opt/raft': app,
    '/var/lib/raft': data,
    '/etc/raft': join(root, 'deploy/compose'),
    '/run/raft/certs': certs,
  };
  const env = { ...services[name].environment, CLUSTER_SECRET: 's'.repeat(32), RAFT_TOKEN: token };
  return {
    name,
    host: v4,
    container: { folder: join(folder, name), network: namespace, user, mounts, env, hosts, node },
  };
});
const [first, , last] = nodes;
assert.ok(first && last);

// The second run renews the certificate.
const issuer = { ...first.container, env: {}, mounts: { ...first.container.mounts, '/var/lib/raft': certs } };
for (const _ of [1, 2]) {
  const [shell, flags, script] = certsService.entrypoint;
  const { code, output } = await outputIn(issuer, [
    shell,
    flags,
    `cd /var/lib/raft\n${script.replaceAll('raft certs', `${raft} certs`)}`,
  ]);
  assert.equal(code, 0, output);
}

/** Runs every node with a command, on the same volumes. @param {(name: string) => string[]} commandOf @param {() => Promise<void>} check */
async function withCluster(commandOf, check) {
  const running = nodes.map(({ name, container }) => {
    const log = join(folder, `${name}.log`);
    return { name, container, log, program: runIn(container, commandOf(name), log) };
  });
  const deadline = Date.now() + 120_000;
  for (const { name, container, log, program } of running) {
    while ((await outputIn(container, services[name].healthcheck.test.slice(1))).code !== 0) {
      assert.ok(program.isRunning && Date.now() < deadline, readFileSync(log, 'utf8'));
      await sleep(1_000);
    }
  }
  await check();
  for (const { program } of running) assert.deepEqual(await program.kill('SIGTERM'), { code: 0, signal: null });
}

const exampleKey = { host: last.host, port: 8_000, path: '/kv/a', isSecure: true };
await withCluster(
  () => [raft, ...serverArgs],
  async () => {
    assert.equal((await outputIn(first.container, [raft, 'kv', 'put', 'a', 'kept'])).code, 0);
    assert.match((await outputIn(first.container, [raft, 'status'])).output, new RegExp(last.name));
    assert.equal((await ask(exampleKey)).status, 0);
  },
);
await withCluster(
  (name) => servicesIn('example.yaml')[name].entrypoint,
  async () => {
    assert.equal((await ask(exampleKey)).status, 401);
    assert.equal(JSON.parse((await ask({ ...exampleKey, token })).text).value, 'kept');
  },
);
await withCluster(
  () =>
    /^ExecStart=(.*)$/m.exec(readFileSync(join(root, 'deploy/systemd/raft.service'), 'utf8'))?.[1]?.split(' ') ?? [],
  async () => assert.equal((await outputIn(last.container, [raft, 'kv', 'get', 'a'])).output, 'kept\n'),
);
// The chart's discovery needs packages that the Compose file does not.
const inPod = { ...first.container, env: { ...first.container.env, RAFT_DISCOVERY__TYPE: 'kubernetes' } };
const { code, output } = await outputIn(inPod, [raft, ...serverArgs, '--dry-run']);
assert.equal(code, 0, output);
process.send?.({ passed: true }, () => process.exit(0));
