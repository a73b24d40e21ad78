import { existsSync } from 'node:fs';
import { isTree, type Path, pathText, type Tree } from '../path.js';
import { catalogKey, isGroup, isInSecret } from '../schema/catalog.js';
import type { KeyInfo } from '../schema/key.js';
import { limitError, limits, TextError } from '../syntax/limits.js';
import { parseDocuments } from '../syntax/parse.js';
import { mayHavePassword, withoutCredentials } from '../values/secret.js';
import { withoutLineEnds, withoutQuotes } from '../values/text.js';
import { peerOf, withSplitPorts } from './addresses.js';
import { type Doubt, doubtsAboutText, lineEndDoubt, unitDoubt, variableDoubt } from './doubts.js';
import { type Environment, expand, hasVariables } from './expand.js';
import type { Finding, Layer, Report } from './layer.js';
import { resolvedPath } from './paths.js';
import { secretTwin } from './secret-files.js';

type Type = KeyInfo['type'];

/** Where text comes from. The text of a variable is never expanded again. */
export type TextKind = 'file' | 'code' | 'variable';

export interface Context {
  readonly environment: Environment;
  readonly report: Report;
  /** Receives the name of every variable that a `${…}` refers to. */
  readonly usedVariables: Set<string>;
}

/** A store is bound to it, so a line end that a file spells out is kept. */
const clusterKey = 'cluster_id';
/** It names where the data are, so a line end stays part of it: without one, the node would start empty. */
const schemaKey = 'storage.postgres.schema';

/** A secret may also be given by mistake in place of its file, or be the password of a URL. */
function mayBeSecret(text: string, path: Path): boolean {
  const isOfFile = secretTwin(path.slice(0, -1), String(path.at(-1))) !== undefined && !text.includes('/');
  return isInSecret(path) || isOfFile || withoutCredentials(text) !== text;
}

/**
 * Turns the values of one layer from the way people write them into the types of the schema. A value that cannot be
 * converted is left for the schema to reject.
 */
export class Normalizer {
  readonly #layer: Layer;
  readonly #context: Context;

  constructor(layer: Layer, context: Context) {
    this.#layer = layer;
    this.#context = context;
  }

  normalized(kind: TextKind): Layer {
    return { values: this.#section(this.#layer.values, [], kind), originOf: (path) => this.#layer.originOf(path) };
  }

  /** The value of one key; undefined if it is not set, or after an error was reported. */
  value(value: unknown, type: Type, path: Path, kind: TextKind): unknown {
    if (typeof value === 'string') return this.#expanded(value, type, path, kind);
    if (type.form === 'list') return this.#list(value, type, path, kind);
    // A larger number from code has already lost digits.
    const isPrintable =
      typeof value === 'boolean' || (typeof value === 'number' && (kind !== 'code' || Number.isSafeInteger(value)));
    return isPrintable ? this.#text(String(value), type, path, kind, value) : value;
  }

  #section(section: Tree, path: Path, kind: TextKind): Tree {
    const members = Object.entries(section).map(([name, value]) => {
      const inner = [...path, name];
      if (name.includes('.')) return [name, value];
      const type = catalogKey(pathText(inner))?.type;
      if (type !== undefined) return [name, this.value(value, type, inner, kind)];
      if (!isGroup(pathText(inner))) return [name, value];
      return [name, isTree(value) ? this.#section(value, inner, kind) : (value ?? undefined)];
    });
    return withSplitPorts(Object.fromEntries(members), path, (name, finding) => this.#report([...path, name], finding));
  }

  #expanded(text: string, type: Type, path: Path, kind: TextKind): unknown {
    const { environment, usedVariables } = this.#context;
    // As a number or a flag, such text is invalid anyway.
    const isText = type.read === undefined || type.form === 'text';
    if (kind === 'file' && isText) this.#doubtAbout(text, type, path, variableDoubt(text, type, environment));
    if (kind !== 'variable' && !hasVariables(text)) return this.#text(text, type, path, kind);
    const isSpelledOut = kind !== 'variable' && /[\r\n]$/.test(text);
    const fromVariable = (value: string | undefined): string | undefined => {
      const key = pathText(path);
      const bare = value === undefined || key === schemaKey ? value : withoutLineEnds(value);
      if (bare !== value && key === clusterKey && !isSpelledOut) this.#doubt(path, lineEndDoubt());
      return bare;
    };
    if (kind === 'variable') return this.#text(fromVariable(text) ?? '', type, path, kind);
    const lookUp = (name: string): string | undefined => {
      usedVariables.add(name);
      return fromVariable(Object.hasOwn(environment, name) ? environment[name] : undefined);
    };
    const expansion = expand(text, lookUp, mayBeSecret(text, path));
    if ('text' in expansion) return this.#text(expansion.text, type, path, 'variable');
    return this.#report(path, { must: `have ${expansion.missing}` });
  }

  /** `given` is the number or boolean that `text` spells, if it was one. */
  #text(text: string, type: Type, path: Path, kind: TextKind, given?: unknown): unknown {
    if (type.form === 'list') return this.#listInText(withoutQuotes(text), type, path, kind);
    if (type.read !== undefined) {
      const value = type.read(withoutQuotes(text));
      this.#doubt(path, unitDoubt(value, pathText(path), kind === 'code' && typeof given === 'number'));
      return value === text && type.form !== 'text' ? (given ?? value) : value;
    }
    const value = [clusterKey, schemaKey].includes(pathText(path)) ? text : withoutLineEnds(text);
    const doubt = doubtsAboutText(value, type, kind === 'variable');
    // A wrong secret is rejected where it is used, and one that works could otherwise not even be changed.
    if (type.secret) this.#doubt(path, doubt && { ...doubt, severity: 'warning' });
    else this.#doubtAbout(value, type, path, doubt);
    return type.name === 'path'
      ? resolvedPath(value, this.#context.environment, (doubt) => this.#doubt(path, { ...doubt, severity: 'warning' }))
      : value;
  }

  #list(list: unknown, type: Type, path: Path, kind: TextKind): unknown {
    const isPeers = pathText(path) === 'peers';
    if (isPeers && isTree(list) && !('address' in list)) {
      const peers = Object.entries(list).map(([id, peer]) => (isTree(peer) ? { id, ...peer } : { id, address: peer }));
      return this.#list(peers, type, path, kind);
    }
    if (!Array.isArray(list)) return list ?? undefined;
    return list.map((item: unknown, index) => {
      const inner = [...path, index];
      if (type.item !== undefined) return this.value(item, type.item, inner, kind);
      if (isTree(item)) return this.#section(item, inner, kind);
      if (!isPeers || typeof item !== 'string') return item;
      const text = this.#expanded(item, { ...type, form: 'text', read: String }, inner, kind);
      if (typeof text !== 'string') return text;
      // No id has a colon. The password of `user:password@host` would appear in messages as a part of the id.
      if (/^[^=@]*:.*@/s.test(text))
        return this.#report(inner, { must: 'be ID=host:port, without a scheme, user or password' });
      return this.#section(peerOf(text), inner, 'variable');
    });
  }

  /** Items separated by commas or lines, or a list in JSON or in YAML's brackets. */
  #listInText(text: string, type: Type, path: Path, kind: TextKind): unknown {
    if (type.isUnsplit && !/^\[.*\]$/s.test(text)) return this.#list(text === '' ? [] : [text], type, path, kind);
    // `[::1]:53` is an address.
    if (!text.startsWith('[') || /^\[[\da-f:.]+\]:\d/i.test(text)) {
      const items = text.split(/[,\n]/).map((item) => item.trim());
      // The parts of a password that was split at its comma would appear in messages as hosts.
      if (text.includes('@') && items.some((item) => !item.includes('@') && mayHavePassword(item))) {
        return this.#report(path, { must: 'have no comma in the password of a URL: write it as %2C' });
      }
      if (items.length > limits.keys) return this.#report(path, limitError('keys', null));
      return this.#list(
        items.filter((item) => item !== ''),
        type,
        path,
        kind,
      );
    }
    try {
      return this.#list(parseDocuments(text)[0]?.content, type, path, kind);
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      return this.#report(path, error);
    }
  }

  /** A value that stored data may depend on stays in use, with a warning. */
  #doubtAbout(text: string, type: Type, path: Path, doubt: Doubt | undefined): void {
    if (doubt === undefined) return;
    const isInUse = type.name === 'path' ? existsSync(text) : [clusterKey, schemaKey].includes(pathText(path));
    this.#doubt(path, isInUse ? { ...doubt, severity: 'warning' } : doubt);
  }

  #doubt(path: Path, doubt: Doubt | undefined): void {
    if (doubt !== undefined) {
      this.#context.report({ ...doubt, path, ...this.#layer.originOf(path) });
    }
  }

  #report(path: Path, { found, must }: Pick<Finding, 'found' | 'must'>): undefined {
    this.#context.report({ path, must, ...(found !== undefined && { found }), ...this.#layer.originOf(path) });
  }
}
