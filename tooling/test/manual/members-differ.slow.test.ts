import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { defineStateMachine } from '@raft/state-machine';
import { expect, onTestFinished, test } from 'vitest';
import { raft } from '../../../packages/cli/test/support/shell.ts';
import { freePorts } from '../../processes/ports.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

const guide = readFileSync(join(root, 'docs/guides/changing-a-state-machine.md'), 'utf8');
const ids = ['a', 'b', 'c'];
const patiently = { timeout: 60_000, interval: 250 };

test("the runbook gives one member's state to all, while the map keeps serving", async () => {
  const folder = newFolder();
  const ports = await freePorts(3);
  const addressOf = (id) => `127.0.0.1:${ports[ids.indexOf(id)]}`;
  const members = {};
  onTestFinished(() => Promise.allSettled(Object.values(members).map((member) => member.stop())));
  const start = async (id, fee = 100) => {
    const bank = defineStateMachine({
      initial: { fees: 0 },
      commands: { pay: (state) => void Object.assign(state, { fees: state.fees + fee }) },
      queries: { fees: (state) => state.fees },
    });
    const peers = ids.map((one) => `${one}=${addressOf(one)}`).join();
    const config = { autopilot: { stabilization_time: '100ms' } };
    members[id] = await joinCluster({
      id,
      peers,
      dir: join(folder, id),
      machines: { bank },
      thread: false,
      logger: silentLogger,
      config,
    });
    members[id].closed.catch(() => {});
  };
  const run = (command) => {
    expect(guide).toContain(`\`${command}\``);
    const words = command.replace('10.0.0.2:7000', addressOf('b')).split(' ').slice(1);
    return raft(['--dir', join(folder, 'a'), ...words, '--yes']);
  };
  const status = async () => Object.values(await run('raft status')).join('\n');

  await Promise.all(ids.map((id, i) => start(id, i + 1)));
  await members.a.machines.bank.apply('pay');
  await expect.poll(status, patiently).toMatch(/^2\n.*differ in the state machine 'bank'/s);
  await members.c.kv.set('before', 1);

  await members.a.stop();
  await start('a');
  expect(await run('raft leader transfer --to a')).toMatchObject({ code: 0 });
  await members.b.stop();
  renameSync(join(folder, 'b'), join(folder, 'b.aside'));
  expect(await run('raft member replace b b 10.0.0.2:7000')).toMatchObject({ code: 0 });
  await members.c.kv.set('meanwhile', 1);
  await start('b');
  await expect(members.c.closed).rejects.toThrow('differs from that of a, b');
  await start('c');

  for (const id of ids) {
    expect((await members[id].machines.bank.read('fees')).value).toBe(1);
    expect(await members[id].kv.count()).toBe(2);
  }
  await expect.poll(status, patiently).not.toContain('differ');
}, 180_000);
