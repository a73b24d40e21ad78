// @module-tag variant

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { outputOf } from '../processes/command.mjs';
import { freePorts } from '../processes/ports.mjs';
import { newFolder } from '../vitest/folders.ts';

let loaded: Record<string, string[]>;

beforeAll(async () => {
  const dir = mkdtempSync(join(tmpdir(), 'raft-loaded-'));
  const program = fileURLToPath(new URL('fixtures/loaded-modules.mjs', import.meta.url));
  loaded = JSON.parse(await outputOf(process.execPath, ['--no-warnings', program, dir, String(await freePorts(1))]));
  rmSync(dir, { recursive: true });
});

const libraryOf = (file: string) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1];
const ownPackageOf = (file: string) => /.*packages\/([^/]+)\/dist/.exec(file)?.[1];
const namesIn = (files: string[], nameOf) => [...new Set(files.flatMap((file) => nameOf(file) ?? []))].sort();

test.each(['base', 'core', 'kv', 'coordination'])('@raft/%s loads a few files, and no other package', (name) => {
  expect(namesIn(loaded[name], libraryOf)).toEqual([]);
  expect(namesIn(loaded[name], ownPackageOf)).toEqual([name]);
  expect(loaded[name].length).toBeLessThan(10);
});

test('a member without a configuration file, a log line or an admin API loads only its transport and its store', () => {
  const own = ['config', 'core', 'resilience', 'storage-sqlite', 'transport-grpc', 'wire'];
  expect(namesIn(loaded.member, ownPackageOf)).toEqual(own);
  expect(loaded.member.filter(ownPackageOf).length).toBeLessThan(25);
  const ofTransport = /^(@grpc\/grpc-js|@js-sdsl\/ordered-map|protobufjs|long)$/;
  const ofStore = /^(fs-native-extensions|which-runtime|require-addon|bare-.*)$/;
  const others = namesIn(loaded.member, libraryOf).filter((name) => !ofTransport.test(name) && !ofStore.test(name));
  expect(others).toEqual([]);
});

/** The files that the main thread of a program loads. */
async function loadedBy(program: string, ...args: string[]): Promise<string[]> {
  const lister = new URL('fixtures/list-modules.mjs', import.meta.url).href;
  const file = fileURLToPath(new URL(program, import.meta.url));
  return JSON.parse((await outputOf(process.execPath, ['--import', lister, file, ...args])).split('\n').at(-1));
}

const loadedByCommand = (...args: string[]) => loadedBy('../../packages/cli/dist/cli.js', ...args);

test.each([
  ['map', []],
  ['class', []],
  ['definition', ['state-machine']],
])("the application's thread loads no engine for a member with a %s", { timeout: 60_000 }, async (kind, more) => {
  const files = await loadedBy('fixtures/joined-modules.mjs', newFolder(), kind);
  expect(namesIn(files, ownPackageOf)).toEqual(['base', 'client', 'coordination', 'kv', 'node', ...more, 'wire']);
  expect(namesIn(files, libraryOf)).toEqual(['devalue']);
  expect(
    files.filter((file) => file.endsWith('/kv/dist/index.js')),
    "the map's state machine",
  ).toEqual([]);
  expect(files.length).toBeLessThan(60);
});

test('`raft --version` loads a few files, and no other package', async () => {
  const files = await loadedByCommand('--version');
  expect([namesIn(files, libraryOf), namesIn(files, ownPackageOf)]).toEqual([[], ['cli']]);
  expect(files.length).toBeLessThan(5);
});

test("`raft status` loads no other command, no server, and no configuration's schema", async () => {
  const files = await loadedByCommand('--timeout', '100ms', '-e', `127.0.0.1:${await freePorts(1)}`, 'status');
  expect(namesIn(files, libraryOf)).toEqual(['commander']);
  expect(namesIn(files, ownPackageOf)).toEqual(['admin-http', 'base', 'cli', 'config', 'core', 'middleware']);
  expect(
    files.filter((file) => /(admin-http|config)\/dist\/(index|shared-describe|shared-routes)|commands\/kv/.test(file)),
  ).toEqual([]);
  expect(files.length).toBeLessThan(95);
});
