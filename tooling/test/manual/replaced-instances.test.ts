import { readFileSync } from 'node:fs';
import { loadConfig } from '@raft/config';
import { expect, it } from 'vitest';
import { ofGuide, ofSmallFleet } from '../../../packages/core/test/node/support/fleet.ts';
import { printedProgram } from '../../verify/install/manual.mjs';

it('the fleets of the tests in virtual time have the settings of the guide', async () => {
  const [, source] = /joinCluster\((\{.*?\n\})\)/s.exec(printedProgram('instance.mjs', 'replaced-instances.md'));
  const names = 'id, ADDRESS, REGISTRY_URL, CLUSTER_SECRET, FIRST_DEPLOY, joining';
  const given = new Function(names, `return ${source}`)('a', '10.0.0.1', 'http://etcd:2379', '', '', {});
  const { config } = await loadConfig({ node_id: 'a', discovery: given.discovery, ...given.config }, { env: {} });
  const { discovery, autopilot } = config;
  expect(Object.keys(given.config.autopilot)).toEqual([
    'max_voters',
    'min_quorum',
    'dead_server_cleanup',
    'auto_remove_after',
  ]);
  expect(ofSmallFleet).toEqual({
    leaveOnStop: discovery.leave_on_stop,
    removeUnlistedAfterMs: discovery.remove_unlisted_after,
    maxVoters: autopilot.max_voters,
    minQuorum: autopilot.min_quorum,
    deadServerCleanup: autopilot.dead_server_cleanup,
    autoRemoveAfterMs: autopilot.auto_remove_after,
  });
  const guide = readFileSync(new URL('../../../docs/guides/replaced-instances.md', import.meta.url), 'utf8');
  for (const [size, { maxVoters, minQuorum = 3 }] of Object.entries({
    'three or four': ofSmallFleet,
    'five or more': ofGuide,
  })) {
    expect(guide).toContain(`| ${size} | \`max_voters: ${maxVoters}, min_quorum: ${minQuorum}\` |`);
  }
});
