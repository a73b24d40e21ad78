import type { ServedNode } from '@raft/base';
import { type AdminOperation, accessTo, type OperationRoute } from '@raft/base/client-protocol';
import type { Pacer } from '@raft/base/internal';
import type { PlainRequest } from '@raft/middleware';
import type { z } from 'zod';
import type { Identities } from './access/identify.js';
import type { StateCalls } from './access/state-calls.js';
import type { Collector } from './cluster/collector.js';
import type { Reword } from './cluster/words.js';
import type { Caller } from './http/caller.js';
import type { EventStreams } from './http/event-streams.js';
import type { AdminApiOptions } from './options.js';

/** What every route can use. */
export interface Services {
  readonly node: ServedNode;
  readonly options: AdminApiOptions;
  /** Rewrites a text for operators, if the options say how. */
  readonly reword: Reword;
  /** Undefined without authentication. */
  readonly identities: Identities | undefined;
  readonly events: EventStreams;
  readonly collector: Collector;
  /** Hands commands to the node. */
  readonly pacer: Pacer;
  /** Parses the bodies of requests, and encodes the results of commands. */
  readonly bodies: Pacer;
}

export interface Call<Q, B> extends Services {
  readonly request: PlainRequest;
  readonly caller: Caller;
  /** Whether the caller is a user of the map. */
  readonly isUser: boolean;
  /** A route that passes a caller's request to the state machine must use these, and not those of `node`. */
  readonly calls: Pick<StateCalls, 'apply' | 'read' | 'watch'>;
  /** Parts of the path, such as `id`. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: Q;
  readonly body: B;
  /** The caller's timeout, and a signal that aborts when it disconnects. */
  readonly limits: { readonly signal: AbortSignal; readonly timeoutMs?: number };
}

export type Method = 'GET' | 'POST';

/** One route. Its schemas validate the request, describe it in OpenAPI, and type the handler. */
export interface Route {
  readonly method: Method;
  /** Relative to the prefix, with `{name}` for parameters. */
  readonly path: string;
  readonly aliases?: readonly string[];
  /** The required role; null for a public route. */
  readonly role: AdminOperation['role'] | null;
  /** Users of the map may call it too, so it must show and change nothing outside their keys. Default false. */
  readonly allowsUsers?: boolean;
  readonly summary: string;
  readonly query?: z.ZodObject;
  readonly body?: z.ZodObject;
  /** A body that is not a JSON object is the value of this field. */
  readonly shorthand?: string;
  /** The status of success. Default 200. */
  readonly status?: number;
  /** Returns a `Response`, or data to send as JSON. */
  handle(call: Call<never, never>): unknown;
}

interface Definition<Q extends z.ZodObject, B extends z.ZodObject>
  extends Omit<Route, 'method' | 'path' | 'query' | 'body' | 'handle'> {
  readonly query?: Q;
  readonly body?: B;
  handle(call: Call<z.output<Q>, z.output<B>>): unknown;
}

/** A route that only HTTP serves. The handler's types are inferred from the schemas. */
export function route<Q extends z.ZodObject, B extends z.ZodObject>(
  name: `${Method} /${string}`,
  definition: Definition<Q, B>,
): Route {
  const [method, path] = name.split(' ') as [Method, string];
  return { method, path, ...definition };
}

/** A route that the client protocol serves too. `adminOperations` says who may use it. */
export function operationRoute<Q extends z.ZodObject, B extends z.ZodObject>(
  name: OperationRoute,
  definition: Omit<Definition<Q, B>, 'role' | 'allowsUsers'>,
): Route {
  return route(name, { ...accessTo(name), ...definition });
}
