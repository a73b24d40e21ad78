/** A rejection that a program of the previous release can meet names its step in the changelog, by a number that edits can change. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';

/** For each source that names a step, a term of that step. */
const topics = {
  'base/src/directories/store-path.ts': 'absolute `dir`',
  'cli/src/commands/backup.ts': '--plain',
  'config/src/load.ts': 'require_config',
  'core/src/node/membership/address-check.ts': 'Start a node before you add it',
  'core/src/node/membership/first-member.ts': 'its own included',
  'core/src/node/peers/rules/advice.ts': 'raft member update',
  'etcd-api/src/services/maintenance.ts': 'etcdctl snapshot save',
  'node/src/host/placement.ts': 'thread: false',
  'storage-postgres/src/errors.ts': 'sslmode=disable',
  'storage-postgres/src/parameters.ts': 'channel_binding',
};

const read = (path: string) => readFileSync(join(root, path), 'utf8');
const sections = read('CHANGELOG.md').split(/^## /m);
const sectionOf = (name: string) => sections.find((section) => section.startsWith(name));

it.for(Object.entries(topics))('%s names the step about %s', ([path, topic]) => {
  const mentions = [...read(`packages/${path}`).matchAll(/CHANGELOG\.md, ([\d.]+), step (\d+)/g)];
  expect(mentions).not.toEqual([]);
  for (const [, release, number] of mentions) {
    const steps = (sectionOf(release) ?? sectionOf('Unreleased')).split(/^(?=\d+\. )/m);
    expect(steps.find((step) => step.startsWith(`${number}. `))).toContain(topic);
  }
});

it('no other source names a step', () => {
  const options = { cwd: join(root, 'packages'), encoding: 'utf8' } as const;
  const paths = execFileSync('git', ['grep', '-l', 'CHANGELOG.md', '--', '*/src/*.ts'], options);
  expect(paths.trim().split('\n')).toEqual(Object.keys(topics));
});
