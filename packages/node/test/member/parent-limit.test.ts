// @module-tag variant

import { parentMemoryLimitBytes } from '@raft/base/internal';
import { expect, it, vi } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { newFolder, recordingLogger } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

vi.mock('@raft/base/internal', async (original) => ({ ...(await original()), parentMemoryLimitBytes: vi.fn() }));

it.each([
  [256, undefined, ['8MiB']],
  [256, '8MiB', []],
  [512, '33MiB', ['32MiB']],
  [65_536, '12GiB', []],
  [undefined, '12GiB', []],
])("with a parent cgroup's limit of %s MiB and the quota %s, a member advises %j", async (limit, quota, advice) => {
  parentMemoryLimitBytes.mockReturnValue(limit && limit * 1024 * 1024);
  const logger = recordingLogger();
  const peers = `a=127.0.0.1:${await freePorts(1)}`;
  const member = await joinCluster({
    thread: false,
    id: 'a',
    peers,
    dir: newFolder(),
    logger,
    config: { map: { quota } },
  });
  await member.stop();
  expect(logger.warnings.flatMap((text) => /parent cgroup.*map\.quota to (\w+)/.exec(text)?.[1] ?? [])).toEqual(advice);
});
