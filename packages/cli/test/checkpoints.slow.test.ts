import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinCluster } from '@raft/node';
import { expect, it } from 'vitest';
import { freePorts } from '../../../tooling/processes/ports.mjs';
import { newFolder } from '../../../tooling/vitest/member-setting.ts';
import { CheckpointedDatabase } from '../../core/test/node/support/database.ts';
import { raft } from './support/shell.ts';

it('no tool takes a checkpoint for the state', async () => {
  const dir = newFolder();
  const files = newFolder();
  const [adminPort] = await freePorts(1);
  const elsewhere = "is not in this store, but in the state machine's own database";
  {
    await using app = await joinCluster({ dir, adminPort, thread: false, stateMachine: new CheckpointedDatabase() });
    await app.snapshot();
    expect(await (await fetch(`http://127.0.0.1:${adminPort}/consensus/snapshots`)).text()).toContain(elsewhere);
  }
  const config = join(files, 'raft.json');
  const backup = join(files, 'backup');
  writeFileSync(
    config,
    JSON.stringify({ node_id: 'a', cluster_id: 'default', storage: { type: 'sqlite', path: dir } }),
  );
  for (const line of [
    `log inspect -c ${config}`,
    `log verify -c ${config}`,
    `storage check -c ${config}`,
    `--dir ${dir} backup ${backup}`,
    `--dir ${dir} --yes recover`,
  ]) {
    const { out, notes } = await raft(line.split(' '));
    expect(out + notes, line).toContain(elsewhere);
  }
  expect(existsSync(backup)).toBe(false);
});
