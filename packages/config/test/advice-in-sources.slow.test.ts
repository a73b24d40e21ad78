import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { loadConfig } from '../src/index.js';
import { forOperators } from '../src/node/quotations.js';

const packages = fileURLToPath(new URL('../..', import.meta.url));
const scanned = /^(core|wire|admin-http|security|storage-.*|transport-.*|discovery-.*)$/;

/** A call, a camelCase option, or a class. */
const libraryNames = /\b\w+\((?:'[^']*'|\w+, \{[^}]*\})?\)|\b[a-z]+(?:[A-Z][a-z]+)+\b|\bRaft[A-Z]\w+/g;

/** Names in messages about mistakes in a program, which no configuration or command can cause. */
const forProgrammers: Readonly<Record<string, readonly string[]>> = {
  'admin-http/src/api.ts': ['adminApi'],
  'discovery-consul/src/discovery.ts': ['consulDiscovery', 'serviceName'],
  'discovery-etcd/src/discovery.ts': ['etcdDiscovery'],
  'core/src/util/chunks.ts': ['snapshot()', 'from()'],
  'core/src/disk/snapshot-format.ts': ['snapshot()'],
  'core/src/memory/storage.ts': ['open()'],
  'core/src/node/loop/pending-calls.ts': ['timeoutMs'],
  'core/src/node/node-membership.ts': ['replaceNodes', 'expectedIndex', 'configuration()'],
  'core/src/node/node-status.ts': ['addHealthCheck'],
  'core/src/node/raft-node.ts': ['applyMany', 'onLeadership'],
  'core/src/node/reads/watch.ts': ['openWatch', 'changes()'],
  'core/src/node/writes/commands.ts': ['encode()', 'versionOf()', 'apply()'],
  'core/src/node/apply/machine-runner.ts': ['onWake', 'decode()'],
  'core/src/node/apply/machine-errors.ts': ['X()', 'snapshot()'],
  'core/src/node/apply/instance-guard.ts': ['restore()'],
  'base/src/machines/machine-values.ts': ['validate()', 'onWake()'],
  'core/src/node/monitoring/quota.ts': ['quotaUsage()'],
  'core/src/node/config/machine-problems.ts': [
    'nextWakeTime',
    'onWake',
    'persistThrough',
    'lastApplied',
    'stateMachine',
    'apply()',
    'create()',
    'RaftNode',
  ],
  'core/src/node/apply/capturer.ts': ['persistThrough', 'lastApplied'],
  'core/src/sessions/responses.ts': ['resultCodec'],
  'core/src/storage/options.ts': ['memoryStorage()'],
  'core/src/storage/session-storage.ts': ['open()'],
  'base/src/options/call-rules.ts': ['maxStalenessMs'],
  'core/src/node/config/application-version.ts': ['joinCluster'],
  'security/src/certificates/authority.ts': ['keyBits'],
  'security/src/certificates/validity.ts': ['notBefore'],
  'security/src/tls/withdrawals.ts': ['crlFile', 'caFile'],
  'storage-level/src/make-database.ts': ['levelStorage'],
  'wire/src/transport/entrance.ts': ['admitTimeoutMs'],
  'wire/src/transport/protection.ts': ['encryptsWithKey'],
};

/** The strings of a file that are sentences, with `X` for what is filled in. */
function sentencesOf(file: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node)) found.push(node.text);
    if (ts.isTemplateExpression(node)) {
      found.push([node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join('X'));
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(join(packages, file), 'utf8'), ts.ScriptTarget.Latest));
  return found.filter(
    (text) => /\w[.:,]? \w+[.:,]? \w|^run /.test(text) && !/^\s*(SELECT|INSERT|CREATE|WITH|PRAGMA)/.test(text),
  );
}

const messages = readdirSync(packages)
  .filter((name) => scanned.test(name))
  .flatMap((name) =>
    readdirSync(join(packages, name, 'src'), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.startsWith('generated'))
      .map((file) => `${name}/src/${file.replaceAll('\\', '/')}`),
  )
  .flatMap((file) => sentencesOf(file).map((text) => ({ file, text, worded: forOperators(text) })));

it('no message reaches an operator with the name of a method or an option of the library', () => {
  expect(messages.filter(({ text, worded }) => text !== worded).length).toBeGreaterThan(30);
  const untranslated = messages.flatMap(({ file, worded }) =>
    (worded.match(libraryNames) ?? [])
      .filter((name) => !forProgrammers[file]?.includes(name))
      .map((name) => `${name} in ${file}: ${worded}`),
  );
  expect(untranslated).toEqual([]);
});

it('every configuration key that a message names exists', async () => {
  const { config } = await loadConfig({ node_id: 'a' }, { env: {} });
  const groups = Object.keys(config).join('|');
  const keys = messages.flatMap(({ worded }) => worded.match(new RegExp(`\\b(${groups})(\\.[a-z]+_\\w+)+`, 'g')) ?? []);
  expect(keys.length).toBeGreaterThan(10);
  const reference = readFileSync(join(packages, '../docs/reference/configuration.md'), 'utf8');
  for (const key of new Set(keys)) expect(reference, key).toContain(`| \`${key.split('.').at(-1)}\` |`);
});
