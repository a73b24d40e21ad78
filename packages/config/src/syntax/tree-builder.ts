import type { Alias, Document, Node, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { loadYaml } from '../on-demand.cjs';
import { isTree, type Path, valueAt } from '../path.js';
import { isKnownName } from '../schema/catalog.js';
import { withRestoredVariables } from './clean.js';
import { limitError, limits, TextError } from './limits.js';

/** One YAML document as plain values. */
export interface ParsedDocument {
  readonly content: unknown;
  /** The line of the key or item at `path`, or of its closest parent that exists. */
  lineOf(path: Path): number | null;
  /** Whether the value at `path` is text in quotes. */
  isQuoted(path: Path): boolean;
  /** Whether an alias refers to the value at `path`, or to a part of it. */
  isAliased(path: Path): boolean;
}

interface Member {
  readonly line: number;
  readonly node: unknown;
}

/**
 * Converts the documents of one file to plain values, within the limits. The parser's `toJS` is not used: it takes
 * quadratic time for aliases, loses line numbers, and turns the id `007` into 7.
 */
export class TreeBuilder {
  readonly #yaml = loadYaml();
  readonly #members = new WeakMap<object, Map<string | number, Member>>();
  readonly #anchors = new Map<string, Node>();
  readonly #targets = new Map<Alias, Node>();
  readonly #aliased = new Set<unknown>();
  /** The collections around the current node, outermost first. */
  readonly #open = new Set<Node>();
  /** The line of the outermost alias that is being expanded. */
  #aliasLine: number | undefined;
  #keys = 0;
  #characters = 0;
  readonly #lineAt: (offset: number) => number;

  constructor(lineAt: (offset: number) => number) {
    this.#lineAt = lineAt;
  }

  build(document: Document.Parsed): ParsedDocument {
    this.#anchors.clear();
    const content = this.#value(document.contents);
    const memberAt = (path: Path): Member | undefined => {
      const parent = valueAt(content, path.slice(0, -1));
      return typeof parent === 'object' && parent !== null ? this.#members.get(parent)?.get(path.at(-1)!) : undefined;
    };
    const lineOf = (path: Path): number | null =>
      path.length === 0 ? null : (memberAt(path)?.line ?? lineOf(path.slice(0, -1)));
    const isAliased = (path: Path): boolean => {
      if (this.#aliased.has(memberAt(path)?.node)) return true;
      const value = valueAt(content, path);
      return isTree(value) && Object.keys(value).some((name) => this.#aliased.has(memberAt([...path, name])?.node));
    };
    const isQuoted = (path: Path): boolean => {
      const node = memberAt(path)?.node;
      return this.#yaml.isScalar(node) && (node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE');
    };
    return { content, lineOf, isQuoted, isAliased };
  }

  #value(node: unknown): unknown {
    if (this.#yaml.isAlias(node)) return this.#alias(node);
    if (!this.#yaml.isScalar(node) && !this.#yaml.isMap(node) && !this.#yaml.isSeq(node)) return null;
    if (node.anchor !== undefined && this.#aliasLine === undefined) this.#anchors.set(node.anchor, node);
    if (this.#yaml.isScalar(node)) return this.#scalar(node);
    this.#open.add(node);
    this.#check('depth', this.#open.size, node);
    const value = this.#yaml.isMap(node) ? this.#map(node) : this.#list(node);
    this.#open.delete(node);
    return value;
  }

  /** A number or boolean that would not print as it was written (`007`, `1e3`, `1.10`, `True`) stays text. */
  #scalar(node: Scalar): unknown {
    const { value, source = '' } = node;
    this.#characters += source.length;
    this.#check('bytes', this.#characters, node);
    if (typeof value === 'string') return withRestoredVariables(value);
    return value === null || String(value) === source ? value : source;
  }

  #alias(alias: Alias): unknown {
    const line = this.#line(alias);
    const target = this.#targets.get(alias) ?? this.#anchors.get(alias.source);
    if (target === undefined) {
      const must = 'define the anchor first; quote a value that begins with *';
      throw new TextError('has an alias without an anchor', must, line);
    }
    if (this.#open.has(target)) {
      const must = `stay within the limit of ${limits.depth} levels: move the alias out of its anchor`;
      throw new TextError('has an alias that contains itself', must, line);
    }
    this.#targets.set(alias, target);
    this.#aliased.add(target);
    this.#check('aliases', this.#targets.size, alias);
    const outer = this.#aliasLine;
    this.#aliasLine ??= line;
    const value = this.#value(target);
    this.#aliasLine = outer;
    return value;
  }

  #list(list: YAMLSeq): unknown[] {
    const members = new Map<number, Member>();
    const values = list.items.map((node, index) => {
      this.#check('keys', ++this.#keys, node);
      members.set(index, { line: this.#line(node), node });
      return this.#value(node);
    });
    this.#members.set(values, members);
    return values;
  }

  #map(map: YAMLMap): object {
    const members = new Map<string, Member>();
    const values = new Map<string, unknown>();
    const merges: { readonly source: unknown; readonly line: number }[] = [];
    for (const { key, value: node } of map.items) {
      const line = this.#line(this.#yaml.isNode(key) ? key : map);
      this.#check('keys', ++this.#keys, key);
      if (this.#yaml.isScalar(key) && typeof key.value === 'symbol') {
        for (const source of [this.#value(node)].flat()) merges.push({ source, line });
        continue;
      }
      const name = this.#name(key);
      const first = members.get(name);
      if (first !== undefined) {
        // Any other name may be a part of a secret that was not quoted.
        const found = `has ${isKnownName(name) ? `the key ${name}` : 'a key'} twice (first on line ${first.line})`;
        throw new TextError(found, 'have it once: merge the two', line);
      }
      members.set(name, { line, node });
      values.set(name, this.#value(node));
    }
    for (const { source, line } of merges) {
      if (!isTree(source)) throw new TextError('has a merge key (<<) without keys', 'merge a section: <<: *name', line);
      for (const [name, value] of Object.entries(source)) {
        if (values.has(name)) continue;
        values.set(name, value);
        members.set(name, this.#members.get(source)?.get(name) ?? { line, node: null });
      }
    }
    const tree = Object.fromEntries(values);
    this.#members.set(tree, members);
    return tree;
  }

  /** A key is a collection in an unfilled template: `{{ name }}`. */
  #name(key: unknown): string {
    const name = this.#value(key);
    return typeof name === 'object' && name !== null ? `{${this.#keys}}` : String(name);
  }

  #check(limit: keyof typeof limits, count: number, node: unknown): void {
    if (count > limits[limit]) {
      throw limitError(limit, this.#aliasLine ?? this.#line(node), this.#aliasLine !== undefined);
    }
  }

  #line(node: unknown): number {
    return this.#lineAt((this.#yaml.isNode(node) && node.range?.[0]) || 0);
  }
}
