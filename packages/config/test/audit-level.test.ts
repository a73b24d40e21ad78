import { silentLogger } from '@raft/core';
import { expect, it, vi } from 'vitest';
import { LogThreshold, levelLogger } from '../src/node/level-logger.ts';

it.each(['warn', 'silent'])('audit records are logged at the level %s', (level) => {
  const info = vi.fn();
  const logger = levelLogger({ ...silentLogger, info }, new LogThreshold({ observability: { logging: { level } } }));
  logger.info({}, 'started');
  logger.info({ audit: { who: 'app' } }, 'audit');
  expect(info.mock.calls).toEqual([[{ audit: { who: 'app' } }, 'audit']]);
});
