import { connect } from '@raft/client';
import { joinCluster } from '@raft/node';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import Alarm from '../../node/test/support/alarm.mjs';
import { defineStateMachine } from '../../state-machine/src/index.ts';
import { raft } from './support/shell.ts';

const notes = defineStateMachine({
  initial: { all: [] },
  commands: { put: ({ all }, note) => all.push(note) },
});
const machines = { notes, alarm: Alarm };
const start = (dir, options = {}) => joinCluster({ dir, machines, thread: false, config: quiet, ...options });

it("status shows each state machine's own version and size, and calls the map's the map's", async () => {
  const dir = newFolder();
  const status = async () => (await raft(['--dir', dir, 'status'])).notes;
  {
    await using app = await start(dir);
    await app.machines.notes.apply('put', 'x'.repeat(512 * 1024));
    await app.machines.alarm.apply({ name: 'x'.repeat(100 * 1024), afterMs: 3_600_000 });
    const text = await status();
    expect(text).toContain('state machine notes: version 1, about 512 KiB');
    expect(text).toMatch(/with the map at version \d+.*the map takes 0 B/s);
    expect((await raft(['--dir', dir, 'health'])).out).toContain('the map takes 0 B');
    await raft(['--dir', dir, 'snapshot']);
    expect(await status()).toContain('state machine alarm: version 1, about 100.1 KiB');
  }
  await using _restarted = await start(dir);
  expect(await status()).toContain('state machine alarm: version 1, about 100.1 KiB');
});

it.each([
  ['notes', { machines }, (connection) => connection.machine('notes'), undefined],
  ['stateMachine', { machines: undefined, stateMachine: notes }, notes.client, notes.create().codec],
])('the audit log names %s and the type of each command, and no payload', async (name, given, clientOf, codec) => {
  const [adminPort] = await freePorts(1);
  const info = vi.fn();
  const logger = { trace() {}, debug() {}, info, warn: info, error: info, child: () => logger };
  const token = crypto.randomUUID();
  const config = { admin_api: { enable_auth: true, tokens: [{ token, role: 'write', name: 'shop' }] } };
  await using _app = await start(newFolder(), { ...given, adminPort, config, logger });
  await using connection = await connect({ endpoints: `127.0.0.1:${adminPort}`, token, codec });
  await clientOf(connection).apply('put', 'confidential');
  await expect(clientOf(connection).apply('a\nb', 'confidential')).rejects.toThrow('unknown command');
  const changes = () => info.mock.calls.flatMap(([fields]) => fields.audit?.changes ?? []);
  await expect
    .poll(changes)
    .toEqual([
      `change the state machine "${name}" by "put"`,
      `change the state machine "${name}" by "a\\nb" (RAFT_INVALID_COMMAND)`,
    ]);
  expect(JSON.stringify(info.mock.calls)).not.toContain('confidential');
});

describe('--dir with a stopped member', () => {
  const dir = newFolder();
  const run = (line) => raft(['--dir', dir, ...line.split(' ')]);
  const dump = async (line) =>
    (await run(line)).out
      .trim()
      .split('\n')
      .map((text) => JSON.parse(text));
  beforeAll(async () => {
    const app = await start(dir);
    await app.machines.notes.apply('put', new Map([['confidential', 1n]]));
    await app.machines.notes.apply('put', 'x'.repeat(900_000));
    await app.machines.alarm.apply({ name: 'confidential', afterMs: 3_600_000 });
    expect((await run('log dump')).notes).toContain('is running');
    await app.stop({ graceful: false });
  }, 60_000);

  it.each(['log inspect', 'log verify', 'storage check', 'storage compact'])('runs %s', async (line) => {
    expect((await run(line)).code).toBe(0);
  });

  it('the dump names state machines, types and versions, and has payloads only on request', async () => {
    const entries = await dump('log dump');
    expect(entries).toContainEqual(expect.objectContaining({ machineVersions: expect.objectContaining({ notes: 1 }) }));
    expect(entries.filter(({ machine }) => machine).map(({ machine, commandType }) => [machine, commandType])).toEqual([
      ['notes', 'put'],
      ['notes', 'put'],
      ['alarm', undefined],
    ]);
    expect(JSON.stringify(entries)).not.toContain('confidential');
    const commands = (await dump('log dump --commands')).filter(({ machine }) => machine);
    expect(commands.map(({ command }) => command.slice(0, 70))).toEqual([
      "{ type: 'put', payload: Map(1) { 'confidential' => 1n } }",
      "{ type: 'put', payload: '".padEnd(70, 'x'),
      '{"name":"confidential","afterMs":3600000}',
    ]);
  });
});
