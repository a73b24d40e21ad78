import { isTree, pathText } from '../path.js';
import { address, count, duration, flag, port, size, text, type ValueType } from '../schema/value-type.js';
import type { Source } from './file.js';
import { type Context, Normalizer } from './normalize.js';

/** The types of an application's keys. Durations become milliseconds and sizes bytes; both must be above 0. */
export type SectionKeyType = 'text' | 'address' | 'port' | 'count' | 'duration' | 'size' | 'flag';

/** The application's top-level sections, each with the types of its keys: `{ http: { port: 'port' } }`. */
export type SectionTypes = Readonly<Record<string, Readonly<Record<string, SectionKeyType>>>>;

type ValueOf<T extends SectionKeyType> = T extends 'text' | 'address' ? string : T extends 'flag' ? boolean : number;

/** The keys that are set in each of the application's sections. */
export type Sections<S extends SectionTypes = SectionTypes> = {
  readonly [Section in keyof S]: { readonly [Key in keyof S[Section]]?: ValueOf<S[Section][Key]> };
};

const types: Readonly<Record<SectionKeyType, ValueType>> = {
  text: text(),
  address: address(),
  port: port(),
  count: count(),
  duration: duration({ min: 1 }),
  size: size({ min: 1 }),
  flag: flag(),
};

/** Reads the application's sections by the same rules as the node's keys. Later sources override earlier ones. */
export function readSections(sources: readonly Source[], wanted: SectionTypes, context: Context): Sections {
  const read = (section: string, { whole, kind }: Source) => {
    const keys = wanted[section] ?? {};
    const values = whole.values[section] ?? {};
    const reject = (path: string[], must: string, found?: string): [] => {
      context.report({ path, must, ...(found !== undefined && { found }), ...whole.originOf(path) });
      return [];
    };
    if (!isTree(values)) return reject([section], 'be a group of keys');
    return Object.entries(values).flatMap(([name, written]) => {
      const path = [section, name];
      const typeName = Object.hasOwn(keys, name) ? keys[name] : undefined;
      if (typeName === undefined) {
        return reject(
          path,
          `be one of ${Object.keys(keys)
            .map((key) => pathText([section, key]))
            .join(', ')}`,
          'is not a known key',
        );
      }
      const type = types[typeName];
      const value = new Normalizer(whole, context).value(written, type, path, kind);
      if (value === undefined) return [];
      const { data, error } = type.schema.safeParse(value);
      return error === undefined ? [[name, data]] : reject(path, `be ${error.issues[0]?.message}`);
    });
  };
  return Object.fromEntries(
    Object.keys(wanted).map((section) => [
      section,
      Object.fromEntries(sources.flatMap((source) => read(section, source))),
    ]),
  );
}
