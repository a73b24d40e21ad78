import { fileURLToPath } from 'node:url';
import { defineStateMachine } from '@raft/state-machine';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { Program } from '../../../../tooling/processes/program.mjs';
import { newFolder, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';
import { expectOwnErrors } from '../support/rejections.ts';
import { Seats, seats } from '../support/seats.mjs';

const cli = fileURLToPath(new URL('../../../cli/dist/cli.js', import.meta.url));
const counterAt = (version) =>
  defineStateMachine({
    initial: { n: 0 },
    commands: { add: (state) => ++state.n, start() {} },
    version,
    since: { add: version },
  });

it.each([
  ['machines', { machines: { seats, Seats } }, ({ machines }) => Object.values(machines)],
  ['a definition as stateMachine', { stateMachine: seats }, (cluster) => [seats.client(cluster)]],
  ['a class as stateMachine', { stateMachine: Seats }, (cluster) => [cluster]],
])(
  'with %s, errors thrown by the state machine reach both local callers and callers connected through endpoints',
  async (_, given, clientsOf) => {
    const [adminPort] = await freePorts(1);
    await using member = await joinCluster({ dir: newFolder(), adminPort, config: quiet, thread: false, ...given });
    await using replica = await joinCluster({ endpoints: `127.0.0.1:${adminPort}`, thread: false, ...given });
    for (const client of [member, replica].flatMap(clientsOf)) await expectOwnErrors(client);
    if (given.stateMachine !== Seats) return;
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"query":"error"}' };
    for (const route of ['read', 'watch']) {
      const response = await fetch(`http://127.0.0.1:${adminPort}/consensus/${route}`, request);
      expect([response.status, await response.text()]).toEqual([422, expect.stringContaining('NO_SEAT')]);
    }
  },
);

it.each([
  ['counter', (machine) => ({ machines: { counter: machine } }), ({ machines }) => machines.counter],
  ['stateMachine', (machine) => ({ stateMachine: machine }), (cluster) => counterAt(2).client(cluster)],
])(
  'the error, raft status and the metrics name the members that block the upgrade of %s',
  async (name, optionFor, clientOf) => {
    const [adminPort, ...ports] = await freePorts(3);
    const ids = ['north', 'forgotten'];
    const common = { peers: ids.map((id, i) => `${id}=127.0.0.1:${ports[i]}`), config: quiet, thread: false };
    const members = await Promise.all([
      joinCluster({ ...common, id: ids[0], dir: newFolder(), adminPort, ...optionFor(counterAt(2)) }),
      joinCluster({ ...common, id: ids[1], dir: newFolder(), ...optionFor(counterAt(1)) }),
    ]);
    onTestFinished(() => Promise.all(members.map(({ stop }) => stop({ graceful: false }))));
    const [north] = members;
    await clientOf(north).apply('start');
    const shown = { name, version: 1, latestVersion: 2, heldBackBy: ['forgotten'] };
    await expect.poll(async () => (await north.clusterInfo()).machines).toEqual([shown]);

    const endpoints = `127.0.0.1:${adminPort}`;
    await using replica = await joinCluster({ endpoints, thread: false, ...optionFor(counterAt(2)) });
    for (const cluster of [north, replica]) {
      const error = { code: 'RAFT_UNSUPPORTED_VERSION', details: { members: ['forgotten'] } };
      await expect(clientOf(cluster).apply('add')).rejects.toMatchObject(error);
    }

    const metrics = await north.metrics();
    const series = `{cluster="default",node="north",machine="${name}"`;
    expect(metrics).toContain(`raft_machine_version${series}} 1`);
    expect(metrics).toContain(`raft_machine_member_version${series},member="north"} 2`);
    expect(metrics).toContain(`raft_machine_held_back${series},member="north"} 0`);
    expect(metrics).toContain(`raft_machine_held_back${series},member="forgotten"} 1`);

    const status = (...args) =>
      new Program(process.execPath, [cli, '--endpoint', endpoints, 'status', ...args]).succeeds();
    const [table, json] = await Promise.all([status(), status('-o', 'json')]);
    expect(table).toContain(`state machine ${name}: version 1, about 17 B; version 2 is held back by forgotten`);
    expect(table).toMatch(new RegExp(`^forgotten .* ${name}=1$`, 'm'));
    const { data } = JSON.parse(json.slice(json.search(/^\{/m), json.search(/^\}/m) + 1));
    expect(data.find(({ id }) => id === 'forgotten')).toMatchObject({
      machines: { [name]: 1 },
      holdsBack: [name],
      own: { cluster: { machines: [shown] } },
    });
  },
);
