import * as z from 'zod';
import { configSchema } from './schema/config.js';
import { aboutGroup, keyInfoOf } from './schema/key.js';

/** A schema, or a part of one. */
export type JsonSchema = Readonly<Record<string, unknown>>;

/** Any value may be a variable instead. */
const variable = { $ref: '#/$defs/variable' };

/** The JSON Schema (2020-12) of a configuration file, for editors and for other tools. */
export function configJsonSchema(): JsonSchema {
  // Nothing is required: the environment may supply it.
  const { $schema, required: _, ...consensus } = z.toJSONSchema(configSchema, { io: 'input', override: documented });
  return {
    $schema,
    title: 'Configuration of a Raft node',
    type: 'object',
    properties: {
      consensus: { $ref: '#/$defs/consensus' },
      extensions: { type: 'object', properties: { consensus: { $ref: '#/$defs/consensus' } } },
    },
    $defs: {
      consensus,
      variable: {
        type: 'string',
        pattern: '\\$\\{',
        description: 'An environment variable: ${NAME} or ${NAME:-default}.',
      },
    },
  };
}

/** Adds descriptions and defaults, and allows a variable for each key. */
function documented({
  zodSchema,
  jsonSchema,
}: {
  zodSchema: z.core.$ZodType;
  jsonSchema: z.core.JSONSchema.BaseSchema;
}): void {
  const { default: _, ...own } = jsonSchema;
  const group = aboutGroup(zodSchema);
  if (group !== undefined) replace(jsonSchema, { description: group, ...own, type: ['object', 'null'] });
  const key = keyInfoOf(zodSchema);
  if (key === undefined) return;
  // The schema describes one spelling of most values; the loader accepts more.
  const items = key.type.name === 'list of members' && { items: { anyOf: [own.items, { type: 'string' }] } };
  replace(jsonSchema, { description: key.about, ...defaultOf(key.default), anyOf: [{ ...own, ...items }, variable] });
}

/** Replaces the members in place, because the parent schema refers to the object. */
function replace(target: object, members: object): void {
  for (const name of Object.keys(target)) Reflect.deleteProperty(target, name);
  Object.assign(target, members);
}

function defaultOf(text: string | null): { readonly default?: unknown } {
  if (text === null) return {};
  try {
    return { default: JSON.parse(text) };
  } catch {
    return { default: text };
  }
}
