import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, test } from 'vitest';
import { root } from '../../../../tooling/scripts/lib/workspace.mjs';
import { routes } from '../../../admin-http/src/routes/index.js';

/** A row of `docs/reference/forge-names.md`: what became of one name of the Go package. */
interface Row {
  readonly section: string;
  readonly seed: string;
  readonly here: string | null;
  readonly state: 'there' | 'dropped';
  /** The package, or why the name was dropped. */
  readonly where: string;
  readonly note: string;
}

/** The names that Forge's documentation exports or shows never change, so their number and hash stand for them. */
const seedNames = { count: 394, sha256: 'c8d881ffdf0c0c22f0c22a129d6f96a4cfe3998712d10f6bd3bea3726fd1efa4' };
const rows = parse(read('docs/reference/forge-names.md'));
const { exported, checker } = program();

const configNames = namesIn(JSON.parse(read('packages/config/schema.json')) as ConfigSchema);

/** Names that are not symbols, and are matched as text: routes, the fields of their bodies, metrics and files. */
const served = namesOfRoutes();
const measured = [...read('packages/observability/src/catalogue.ts').matchAll(/^ {2}([a-z_]+): /gm)].map(
  ([, name]) => `raft_${name}`,
);

const alive = rows.filter(({ state }) => state === 'there');

describe('docs/reference/forge-names.md', () => {
  test('has exactly one row for every name of Forge, in its section, and no other', () => {
    const names = rows.map(({ section, seed }) => `${section}: ${seed}`).sort();
    const sha256 = createHash('sha256').update(names.join('\n')).digest('hex');
    expect({ count: names.length, sha256 }).toEqual(seedNames);
  });

  test('gives a counterpart for each kept name, and a reason for each dropped name', () => {
    for (const { seed, here, state, where } of rows) {
      expect(here === null, seed).toBe(state === 'dropped');
      if (state === 'dropped') expect(where.split(' ').length, `${seed}: ${where}`).toBeGreaterThan(2);
    }
  });

  test('lists only names that the given package exports', () => {
    expect(alive.length).toBeGreaterThan(150);
    expect(alive.filter(({ here, where }) => !isThere(where, here!)).map(titleOf)).toEqual([]);
  });

  test('says why where a name departs from the rule of its section', () => {
    const departs = ({ here, note, ...row }: Row): boolean => note === '' && here !== null && !followsRule(row, here);
    expect(rows.filter(departs).map(titleOf)).toEqual([]);
  });

  test('refers only to existing names in its "in code" notes, and to names of the same type in its "the same as" notes', () => {
    const notes = rows.map((row) => ({ ...row, other: /^(?:the same as|in code) `(.+)`$/.exec(row.note)?.[1] }));
    const wrong = notes.filter(({ other, note, here, where }) => {
      if (other === undefined) return false;
      if (note.startsWith('in code')) return ![...exported.keys()].some((name) => isThere(name, other));
      return !isSameType(where, here!, other);
    });
    expect(wrong.map(titleOf)).toEqual([]);
    expect(notes.filter(({ other }) => other !== undefined).length).toBeGreaterThan(20);
  });

  test('is checked by a lookup that finds no private, inherited or misspelt name', () => {
    expect(isThere('@raft/core', 'RaftNode.addNode')).toBe(true);
    for (const name of ['RaftNode.options', 'RaftNode.bind', 'RaftNode.adNode', 'Runtime', 'RAFT_NOTHING']) {
      expect(isThere('@raft/core', name), name).toBe(false);
    }
    expect(isThere('@raft/kv', 'RaftNode')).toBe(false);
    expect(isSameType('@raft/core', 'VoteRequest', 'VoteResponse')).toBe(false);
  });
});

/** As much of a JSON Schema as is needed to find names in it. */
interface ConfigSchema {
  readonly $defs?: { readonly consensus: ConfigSchema };
  readonly properties?: Readonly<Record<string, ConfigSchema>>;
  readonly anyOf?: readonly ConfigSchema[];
  readonly items?: ConfigSchema;
  readonly enum?: readonly string[];
}

/** Every key, as `raft.pre_vote` or `peers[].id`, and every name that is a value. */
function namesIn({ $defs, ...root }: ConfigSchema): Set<string> {
  const names = new Set<string>();
  const collect = (schema: ConfigSchema, path: string): void => {
    for (const value of schema.enum ?? []) names.add(value);
    for (const part of schema.anyOf ?? []) collect(part, path);
    if (schema.items !== undefined) collect(schema.items, `${path}[]`);
    for (const [name, member] of Object.entries(schema.properties ?? {})) {
      const key = path === '' ? name : `${path}.${name}`;
      names.add(key);
      collect(member, key);
    }
  };
  collect(root, '');
  collect($defs!.consensus, '');
  return names;
}

function parse(text: string): Row[] {
  const found: Row[] = [];
  let section = '';
  for (const line of text.split('\n')) {
    section = /^## (.+)$/.exec(line)?.[1] ?? section;
    const [seed = '', here = '', where = '', note = ''] = line.startsWith('|') ? cellsOf(line) : [];
    if (seed === '' || seed === 'Go' || /^-+$/.test(seed)) continue;
    const names = { seed: nameOf(seed), here: here === '–' ? null : nameOf(here) };
    found.push({ section, ...names, note, ...placeOf(where) });
  }
  return found;
}

function cellsOf(line: string): string[] {
  return line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
}

function nameOf(cell: string): string {
  const name = /^`([^`]+)`$/.exec(cell)?.[1];
  if (name === undefined) throw new Error(`not a name: ${cell}`);
  return name;
}

function placeOf(cell: string): Pick<Row, 'state' | 'where'> {
  const name = /^`(@raft\/[a-z-]+)`$/.exec(cell)?.[1];
  if (name !== undefined) return { state: 'there', where: name };
  const reason = /^dropped: (.+)$/.exec(cell)?.[1];
  if (reason === undefined) throw new Error(`neither a package nor dropped: ${cell}`);
  return { state: 'dropped', where: reason };
}

/** Whether a name follows the rule of its section. */
function followsRule({ section, seed }: Pick<Row, 'section' | 'seed'>, here: string): boolean {
  const last = seed.split('.').at(-1)!;
  const ours = here.split('.').at(-1)!;
  switch (section) {
    case 'Types':
      return here === seed;
    case 'Constants':
      return seed.toLowerCase().endsWith(ours.toLowerCase());
    case 'Errors':
      return here === `RAFT_${snakeCase(seed.replace(/^Err/, '')).toUpperCase()}`;
    case 'Error functions':
      return here === (seed.startsWith('New') ? seed.slice(3) : camelCase(seed));
    case 'Functions and options':
      return seed.startsWith('With') && ours.replace(/(Ms|Bytes)$/, '') === camelCase(seed.slice(4));
    case 'Methods':
    case 'Fields':
      return ours.replace(/Ms$/, '') === camelCase(last.replace(/^Get(?=.)/, ''));
    case 'Metrics':
      return here === seed.replace('forge_consensus_', 'raft_');
    case 'Middleware':
      return ours === camelCase(last.replace(/Middleware$/, ''));
    case 'Values':
      return seed.endsWith(`: ${here}`);
    default:
      return here === seed;
  }
}

/** `NodeID` and `StepDown` as `nodeId` and `stepDown`. */
function camelCase(name: string): string {
  const lower = name.replace(/[A-Z]{2,}(?=$|[A-Z][a-z])/g, (run) => run[0] + run.slice(1).toLowerCase());
  return lower[0]!.toLowerCase() + lower.slice(1);
}

function snakeCase(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])/g, '_');
}

/** The exports of every package of the workspace, values and types, as the compiler sees their sources. */
function program(): { exported: Map<string, Map<string, ts.Symbol>>; checker: ts.TypeChecker } {
  const presets = join(root, 'tooling/tsconfig');
  const { config } = ts.readConfigFile(join(presets, 'base.json'), ts.sys.readFile) as { config: unknown };
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, presets);
  const entries = new Map<string, string>();
  for (const folder of readdirSync(join(root, 'packages'))) {
    const entry = join(root, 'packages', folder, 'src/index.ts');
    if (existsSync(entry)) entries.set(`@raft/${folder}`, entry);
  }
  const built = ts.createProgram([...entries.values()], { ...options, noEmit: true });
  const types = built.getTypeChecker();
  const byPackage = new Map<string, Map<string, ts.Symbol>>();
  for (const [name, entry] of entries) {
    const module = types.getSymbolAtLocation(built.getSourceFile(entry)!);
    const symbols = module === undefined ? [] : types.getExportsOfModule(module);
    byPackage.set(name, new Map(symbols.map((symbol) => [symbol.name, symbol])));
  }
  return { exported: byPackage, checker: types };
}

function symbolOf(packageName: string, name: string): ts.Symbol | undefined {
  const symbol = exported.get(packageName)?.get(name);
  if (symbol === undefined) return undefined;
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/** `Name`, `Name.member` of a type or of a constant object, the code of an error, or a key or value of a configuration. */
function isThere(packageName: string, path: string): boolean {
  if (packageName === '@raft/config' && configNames.has(path)) return true;
  if (packageName === '@raft/admin-http' && served.includes(path)) return true;
  if (packageName === '@raft/observability' && (measured.includes(path) || existsSync(join(root, path)))) return true;
  const [name = '', member] = path.split('.');
  if (name.startsWith('RAFT_')) return errorCodes(packageName).includes(path);
  const symbol = symbolOf(packageName, name);
  if (symbol === undefined || member === undefined) return symbol !== undefined;
  const types: ts.Type[] = [];
  if (symbol.flags & ts.SymbolFlags.Type) types.push(checker.getDeclaredTypeOfSymbol(symbol));
  if (symbol.flags & ts.SymbolFlags.Variable) types.push(checker.getTypeOfSymbol(symbol));
  return types.some((type) => isPublic(checker.getPropertyOfType(type, member)));
}

/** `POST /nodes/add`, its aliases, and `{ node_id }`. */
function namesOfRoutes(): string[] {
  return routes.flatMap(({ method, path, aliases = [], query, body }) => [
    ...[path, ...aliases].map((one) => `${method} ${one}`),
    ...Object.keys({ ...query?.shape, ...body?.shape }).map((field) => `{ ${field} }`),
  ]);
}

function isPublic(property: ts.Symbol | undefined): boolean {
  const hidden = ts.ModifierFlags.Private | ts.ModifierFlags.Protected;
  const declarations = property?.declarations ?? [];
  return property !== undefined && declarations.every((node) => (ts.getCombinedModifierFlags(node) & hidden) === 0);
}

function errorCodes(packageName: string): string[] {
  const symbol = symbolOf(packageName, 'RaftErrorCode');
  const type = symbol === undefined ? undefined : checker.getDeclaredTypeOfSymbol(symbol);
  if (!type?.isUnion()) return [];
  return type.types.filter((code) => code.isStringLiteral()).map(({ value }) => value);
}

function isSameType(packageName: string, a: string, b: string): boolean {
  const symbols = [symbolOf(packageName, a), symbolOf(packageName, b)];
  const [first, second] = symbols.map((symbol) => symbol && checker.getDeclaredTypeOfSymbol(symbol));
  if (first === undefined || second === undefined) return false;
  return checker.isTypeAssignableTo(first, second) && checker.isTypeAssignableTo(second, first);
}

function titleOf({ section, seed, here, where }: Row): string {
  return `${section}: ${seed} → ${here ?? '–'} (${where})`;
}

function read(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}
