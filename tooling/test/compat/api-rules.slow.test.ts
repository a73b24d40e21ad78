import { expect, test } from 'vitest';
import { breakingChanges } from '../../compat/api/breaking-changes.mjs';

/** What changed; the declarations, with `«released→current»` where they differ; the problem, unless it is compatible. */
type Change = readonly [what: string, declarations: string, problem?: string];

const changes: readonly Change[] = [
  ['a new export', '«→function g(): void;»'],
  ['a new optional parameter', 'function f(a: string«→, b?: number»): void;'],
  ['a new overload', '«→function f(a: number): void;» function f(a: string): void;'],
  ['a wider parameter', 'function f(a: «string[]→readonly (string | number)[]»): void;'],
  ['a new option', 'function f(o: { a?: 1; «→b?: 2» }): void;'],
  ['a new field of a result', 'function f(): Promise<{ a: 1; «→b: 2» }[]>;'],
  ['a result instead of none', 'function f(): Promise<«void→number»>;'],
  ['a new error code', "type Code = 'A' | 'B'«→ | 'C'»; function f(): Code;"],
  ['a new event', "function f(): { type: 'a' } | { type: 'b' }«→ | { type: 'c' }»;"],
  ['a new argument of a callback', 'function f(listener: (a: 1«→, b: 2») => void): void;'],
  ['a new method of a class that is passed in', 'class C { private «x→y»; «→b(): void» } function f(c: C): void;'],
  ['a renamed type parameter', 'function f<«T→U»>(a: «T→U»): «T→U»;'],
  ['a name at the end of a list', "function f(): readonly ['a', 'b'«→, 'c'»];"],
  ['a name in the middle of a list', "function f(): readonly ['a', «→'c', »'b'];", '[1]: was "b", is "c"'],
  ['a removed export', '«function g(): void;→»', 'g: was removed'],
  ['a removed type', '«type T = 1;→»', 'T: was removed'],
  ['a class that became an interface', '«class→interface» C {}', 'is no longer a value'],
  ['a removed method', 'class C { «a(): void→» }', 'a: was removed'],
  ['a removed static method', 'class C { «static a(): void→» }', 'a: was removed'],
  ['a method that became private', 'class C { «→private» a(): void }', 'a: was removed'],
  ['a removed symbol method', 'class C { «[Symbol.dispose](): void→» }', '[dispose]: was removed'],
  ['a new abstract method', 'abstract class C { «→abstract a(): void» }', 'is new and required'],
  ['another constructor', 'class C { constructor(a: «string→number») }', 'was string, is number'],
  ['a removed overload', '«function f(a: number): void;→» function f(a: string): void;', 'was number, is string'],
  ['a new required parameter', 'function f(«→a: 1»): void;', 'requires more arguments'],
  ['a removed parameter', 'function f(«a?: 1→»): void;', '(a): was removed'],
  ['a narrower parameter', 'function f(a: string« | number→»): void;', 'lost the member number'],
  ['a parameter that must be mutable', 'function f(a: «readonly→» string[]): void;', 'was readonly string[]'],
  ['a removed option', 'function f(o?: { a?: 1; «b?: 2→» }): void;', 'b: was removed'],
  ['a new required option', 'function f(o: { a?: 1; «→b: 2» }): void;', 'b: is new and required'],
  ['a result that became a promise', 'function f(): «number→Promise<number>»;', 'was number'],
  ['a result that can be null', 'function f(): string«→ | null»;', 'can now be null'],
  ['a result field that became optional', 'function f(): { a«→?»: 1 };', 'is now optional'],
  ['another type deep in a result', 'function f(): Promise<Map<1, { a: «1→2» }[]>>;', 'a: was 1, is 2'],
  ['another type in a record', 'function f(): Record<string, «1→2»>;', 'was 1, is 2'],
  ['a removed error code', "type Code = 'A' | 'B'« | 'C'→»;", 'lost the member "C"'],
  ['a removed field of an event', "function f(): { type: 'a'; «x: 1→» } | { type: 'b' };", 'x: was removed'],
  ['a callback that gets less', 'function f(listener: (e: { «a: 1→» }) => void): void;', 'a: was removed'],
  ['a new method to implement', 'interface S { «→b(): void» } function f(s: S): void;', 'is new and required'],
  ['a new required type parameter', 'interface S<A«→, B»> { a: A }', 'has other type parameters'],
  ['a new type parameter with a default', 'class C<T> { a: T } interface S«→<V = 1>» { c: C<«1→V»> }'],
  ['a default that is another type', 'class C<T> { a: T } interface S«→<V = 2>» { c: C<«1→V»> }', 'was 1, is 2'],
  ['swapped type parameters', 'interface S<«A, B→B, A»> { a: A; b: B }', 'was A, is A'],
];

/** Each change is an entry point of one package, so that one run of the type checker serves all. */
function version(side: '$1' | '$2'): Map<string, string> {
  const exports = Object.fromEntries(changes.map((_, i) => [`./${i}`, { types: `./dist/${i}.d.ts` }]));
  const files = changes.map(([, text], i): [string, string] => {
    const own = text.replace(/«(.*?)→(.*?)»/g, side);
    return [
      `core/dist/${i}.d.ts`,
      `export const anchor: 1; ${own.replace(/(abstract class|class|function|interface|type(?= ))/g, 'export $1')}`,
    ];
  });
  return new Map([['core/package.json', JSON.stringify({ name: '@raft/core', exports })], ...files]);
}

const problems = breakingChanges(version('$1'), version('$2'));
const cases = changes.map(([what, , problem], i) => {
  return { what, problem, found: problems.filter((line) => line.startsWith(`@raft/core/${i} `)).join('\n') };
});

test('an internal export must keep its name, and an internal member may go unless the release promised it', () => {
  const withText = (text) =>
    new Map([
      ['core/package.json', JSON.stringify({ name: '@raft/core', exports: { '.': { types: './dist/index.d.ts' } } })],
      ['core/dist/index.d.ts', text],
    ]);
  const released = withText(
    '/** @internal */ export function f(): void; export class C {\n/** @internal */\na(): void }',
  );
  const current = withText('export class C {}');
  expect(breakingChanges(released, current)).toEqual(['@raft/core f: was removed']);
  expect(breakingChanges(released, withText('export function f(a: 1): void; export class C {}'))).toEqual([]);
  const internalEntry = withText('/**\n * @internal\n * @module\n */\nexport class C {}\nexport function f(): void;');
  expect(breakingChanges(internalEntry, current)).toEqual(['@raft/core f: was removed']);
  expect(breakingChanges(released, current, { withInternals: true })).toEqual([
    '@raft/core f: was removed',
    expect.stringContaining('a: was removed'),
  ]);
});

test.each(cases.filter(({ problem }) => problem === undefined))('$what is compatible', ({ found }) => {
  expect(found).toBe('');
});

test.each(cases.filter(({ problem }) => problem !== undefined))('$what is reported', ({ found, problem }) => {
  expect(found).toContain(problem);
});
