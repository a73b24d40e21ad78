import * as z from 'zod';
import { timeoutQuery } from './http/durations.js';
import type { Route } from './route.js';

type Json = Readonly<Record<string, unknown>>;

/** The schema of an error response. */
const problem: Json = {
  type: 'object',
  required: ['type', 'title', 'status', 'detail'],
  properties: {
    type: { type: 'string' },
    title: { type: 'string' },
    status: { type: 'integer' },
    detail: { type: 'string', description: 'What happened, and what to do next.' },
    code: { type: 'string', description: 'Stable: RAFT_NOT_LEADER and the like.' },
    leader: { type: ['string', 'null'] },
    leaderUrl: { type: ['string', 'null'] },
    retryable: { type: 'boolean', description: 'A retry may succeed, and cannot apply the request twice.' },
    indeterminate: { type: 'boolean', description: 'The request may have taken effect.' },
    details: { type: 'object' },
  },
};

function schemaOf(schema: z.ZodObject): Json {
  const { $schema: _, ...json } = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  return json;
}

function queryParameters(schema: z.ZodObject): Json[] {
  const { properties = {}, required = [] } = schemaOf(schema) as { properties?: Json; required?: readonly string[] };
  return Object.entries(properties).map(([name, one]) => {
    return { name, in: 'query', required: required.includes(name), schema: one };
  });
}

function operationOf({ path, role, summary, query, body, shorthand, status = 200 }: Route): Json {
  const inPath = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => {
    return { name, in: 'path', required: true, schema: { type: 'string' } };
  });
  const parameters = [
    ...inPath,
    ...(query === undefined ? [] : queryParameters(query)),
    ...queryParameters(timeoutQuery),
  ];
  const bare = { description: `Short for {"${shorthand}": …}.`, type: ['string', 'number', 'boolean', 'array'] };
  const schema = body && (shorthand === undefined ? schemaOf(body) : { anyOf: [schemaOf(body), bare] });
  const errors = {
    description: 'The request was rejected or failed.',
    content: { 'application/problem+json': { schema: problem } },
  };
  return {
    summary,
    parameters,
    ...(schema !== undefined && { requestBody: { content: { 'application/json': { schema } } } }),
    responses: { [status]: { description: 'Done.' }, default: errors },
    security: role === null ? [] : [{ bearer: [] }, { apiKey: [] }],
    ...(role !== null && { 'x-role': role }),
  };
}

/** The OpenAPI 3.1 document of the routes, from the schemas that check their requests. */
export function openApi(routes: readonly Route[], prefix: string): Json {
  const paths: Record<string, Record<string, Json>> = {};
  for (const route of routes) {
    for (const path of [route.path, ...(route.aliases ?? [])]) {
      paths[prefix + path] = { ...paths[prefix + path], [route.method.toLowerCase()]: operationOf(route) };
    }
  }
  return {
    openapi: '3.1.0',
    info: { title: 'Raft administration', version: '1' },
    paths,
    components: {
      securitySchemes: {
        bearer: { type: 'http', scheme: 'bearer' },
        apiKey: { type: 'apiKey', in: 'header', name: 'X-API-Key' },
      },
    },
  };
}
