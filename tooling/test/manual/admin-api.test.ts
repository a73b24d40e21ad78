// @module-tag variant

import { readFileSync } from 'node:fs';
import { joinCluster } from '@raft/node';
import { expect, it } from 'vitest';
import { freePorts } from '../../processes/ports.mjs';
import { newFolder } from '../../vitest/folders.ts';

const page = readFileSync(new URL('../../../docs/reference/admin-api.md', import.meta.url), 'utf8');

it("the manual's requests write a key and read it, and a wrong request is shown the way", async () => {
  const [adminPort] = await freePorts(1);
  await using _cluster = await joinCluster({ dir: newFolder(), adminPort });
  const origin = `http://127.0.0.1:${adminPort}`;
  // The type that `curl -d` sends.
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
  const post = async (path, body) => (await fetch(origin + path, { method: 'POST', headers, body })).json();
  const results = [];
  for (const [, path, body] of page.matchAll(/^curl localhost:8080(\S+) -d '(.*)'$/gm)) {
    results.push(await post(path, body));
  }
  expect(results).toMatchObject([{ index: expect.any(Number) }, { value: { key: 'user:123', value: 'Ada' } }]);

  const { detail } = await post('/consensus/read', '"user:123"');
  const [query] = /\{.*\}/.exec(detail);
  expect(await post('/consensus/read', `{"query": ${query}}`)).toMatchObject({ value: { value: 'Ada' } });

  const root = await (await fetch(origin)).text();
  expect(root).toContain('GET /consensus/status');
  expect(root).not.toMatch(/not.found/i);
});
