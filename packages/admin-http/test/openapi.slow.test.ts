import { Ajv2020 } from 'ajv/dist/2020.js';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { type Cluster, startAlone, startCluster } from './support/cluster.js';

interface Schema {
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
}

interface Operation {
  readonly parameters: readonly { readonly name: string; readonly in: string; readonly schema: Schema }[];
  readonly requestBody?: { readonly content: { readonly 'application/json': { readonly schema: Schema } } };
}

interface Document {
  readonly openapi: string;
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

const odd = fc.oneof(fc.string(), fc.integer(), fc.double(), fc.boolean(), fc.constant(null), fc.array(fc.string()));

/** Mostly what the schema asks for, and now and then something else. */
function arbitraryOf({ enum: choices, type }: Schema): fc.Arbitrary<unknown> {
  if (choices !== undefined) return fc.oneof(fc.constantFrom(...choices), odd);
  if (type === 'integer' || type === 'number') return fc.oneof(fc.integer({ min: -2, max: 70_000 }), odd);
  if (type === 'boolean') return fc.oneof(fc.boolean(), odd);
  return fc.oneof(fc.constantFrom('a', 'b', 'z', '127.0.0.1'), fc.string(), odd);
}

function bodyOf({ properties = {} }: Schema): fc.Arbitrary<unknown> {
  const fields = Object.fromEntries(Object.entries(properties).map(([name, schema]) => [name, arbitraryOf(schema)]));
  return fc.oneof({ weight: 8, arbitrary: fc.record(fields, { requiredKeys: [] }) }, { weight: 1, arbitrary: odd });
}

interface Request {
  readonly path: string;
  readonly method: string;
  readonly operation: Operation;
}

/** Operations that change who can answer: they come last. */
const unsettling = ['/nodes/remove', '/remove-node', '/nodes/add', '/add-node', '/nodes/demote'];
const isUnsettling = ({ path }: Request): boolean => unsettling.some((one) => path.endsWith(one));

async function requestsOf(url: string): Promise<readonly Request[]> {
  const document = (await (await fetch(`${url}/openapi.json`)).json()) as Document;
  expect(document.openapi).toBe('3.1.0');
  const requests = Object.entries(document.paths).flatMap(([path, methods]) => {
    return Object.entries(methods).map(([method, operation]) => ({ path, method, operation }));
  });
  expect(requests.length).toBeGreaterThan(25);
  return requests.sort((a, b) => Number(isUnsettling(a)) - Number(isUnsettling(b)));
}

/** Probes say 503 in their own words; whatever else the node cannot do now is an error with its code. */
async function expectDeliberate(response: Response, path: string, what: string): Promise<void> {
  // Events never end.
  if (path.endsWith('/events')) return response.body?.cancel();
  const text = await response.text();
  if (response.status < 500) return;
  expect([503, 504], `${what}: ${text}`).toContain(response.status);
  if (/\/(livez|readyz|health|health\/detailed)$/.test(path)) return;
  expect(JSON.parse(text), what).toMatchObject({ code: expect.stringMatching(/^RAFT_/), detail: expect.any(String) });
}

async function leftAlone(): Promise<Cluster> {
  const cluster = await startCluster(['a', 'b', 'c']);
  await Promise.all(cluster.members.slice(1).map(({ node }) => node.stop({ graceful: false })));
  return cluster;
}

const nodes: readonly [what: string, start: () => Promise<Cluster>, numRuns: number][] = [
  ['leads', () => startCluster(['a']), 25],
  ['belongs to no cluster', () => startAlone('a'), 8],
  ['has lost the others', leftAlone, 4],
  ['has stopped', () => startAlone('a', (node) => node.stop()), 8],
];

it.each(nodes)('a node that %s answers whatever the document allows, and more', async (_, start, numRuns) => {
  await using cluster = await start();
  const { url } = cluster.members[0]!.server;
  const ajv = new Ajv2020({ strict: false });
  for (const { path, method, operation } of await requestsOf(url)) {
    const schema = operation.requestBody?.content['application/json'].schema ?? {};
    expect(ajv.validateSchema(schema), path).toBe(true);
    const query = fc.record(
      Object.fromEntries(operation.parameters.map(({ name, schema: one }) => [name, arbitraryOf(one)])),
      { requiredKeys: [] },
    );
    const property = fc.property(bodyOf(schema), query, async (body, parameters) => {
      const search = new URLSearchParams();
      for (const [name, value] of Object.entries(parameters)) search.set(name, String(value));
      search.set('timeout', '100ms');
      const target = `${new URL(url).origin}${path.replace(/\{\w+\}/g, 'a')}?${search}`;
      const response = await fetch(target, { method, ...(method === 'post' && { body: JSON.stringify(body) }) });
      await expectDeliberate(response, path, `${method} ${target} ${JSON.stringify(body)}`);
    });
    await fc.assert(property, { numRuns: rounds(numRuns), examples: [[{}, {}]] });
  }
});
