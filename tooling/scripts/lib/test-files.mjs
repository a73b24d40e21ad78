import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from './files.mjs';
import { root } from './workspace.mjs';

/** @param {string} folder */
const inFolder = (folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);

/** The members of the workspace that have tests, relative to its root. */
export const testedFolders = [...['packages', 'apps', 'examples'].flatMap(inFolder), 'tooling'].filter((folder) =>
  existsSync(join(root, folder, 'vitest.config.ts')),
);

/** The quick and the slow ones, relative to the root. */
export const testFiles = testedFolders.flatMap((folder) =>
  filesIn(join(root, folder, 'test'), /\.test\.ts$/).map((name) => `${folder}/test/${name.replaceAll('\\', '/')}`),
);

/** @param {string} file */
export const isSlow = (file) => file.endsWith('.slow.test.ts');

/** Whether the tag is on the whole file. @param {string} file */
export const hasOnlyVariants = (file) => /^\/\/ @module-tag variant$/m.test(readFileSync(join(root, file), 'utf8'));

/** By package, the slow files that take only seconds and need no server. */
const shortSlowFiles = {
  cli: ['directory', 'files', 'operations', 'recovery', 'wait'],
  client: ['access', 'failover', 'guarantees', 'order'],
  coordination: [
    'queue/bulk-steps',
    'queue/downtime',
    'queue/jobs/backlog',
    'queue/jobs/retention',
    'queue/jobs/schedules',
    'queue/jobs/suspects',
    'queue/model',
    'shutdown',
  ],
  'etcd-api': ['auth', 'budget', 'disruptions', 'grpc-services', 'resuming'],
  kv: ['client/large-ranges', 'store/long-history', 'quota', 'client/transact/contention', 'client/transact/history'],
  node: ['machines/changed-code', 'machines/migrations', 'machines/replay-check', 'service/transactions'],
  'state-machine': ['values'],
};

/** The files that `tooling/test/forms` and mutation testing choose from, to run them many times. */
export const repeatableFiles = [
  ...testFiles.filter((file) => !isSlow(file)),
  ...Object.entries(shortSlowFiles).flatMap(([folder, names]) =>
    names.map((name) => `packages/${folder}/test/${name}.slow.test.ts`),
  ),
];
