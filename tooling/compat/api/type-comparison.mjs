import ts from 'typescript';
import { versionOf } from './declarations.mjs';

/**
 * Who makes a value. `in`: the program, and the library must still accept it. `out`: the library, which must still provide
 * all that it did.
 * @typedef {'in' | 'out'} Direction
 */

/** Types that a program passes in but never makes: it gets them from the library, so they may gain required members. */
const madeByLibrary = new Set(['Coverage', 'LoadedConfig', 'ResolvedConfig', 'TransportSettings']);

const { TypeFlags } = ts;
const absent = TypeFlags.Undefined | TypeFlags.Null | TypeFlags.Void;

/** @type {(direction: Direction) => Direction} */
const reverse = (direction) => (direction === 'in' ? 'out' : 'in');
/** @param {ts.Type} type */
const membersOf = (type) => (type.isUnion() ? type.types : [type]);
/** @param {ts.Type} type */
const isStructured = (type) => (type.flags & (TypeFlags.Object | TypeFlags.Intersection)) !== 0;
/** @param {ts.Symbol} symbol */
const isOptional = (symbol) => (symbol.flags & ts.SymbolFlags.Optional) !== 0;
/** @param {ts.Symbol | undefined} symbol */
const isClass = (symbol) => ((symbol?.flags ?? 0) & ts.SymbolFlags.Class) !== 0;
/** @param {ts.Symbol} symbol */
const isClassMember = (symbol) => symbol.declarations?.some(({ parent }) => ts.isClassLike(parent)) === true;
/** @param {ts.Symbol | undefined} symbol */
const isOurs = (symbol) => versionOf(symbol?.declarations?.[0]?.getSourceFile().fileName ?? '') !== undefined;
/** @type {(declaration: ts.Declaration | undefined, flag: ts.ModifierFlags) => boolean} */
const has = (declaration, flag) => declaration !== undefined && (ts.getCombinedModifierFlags(declaration) & flag) !== 0;
/** @param {ts.Symbol} symbol */
const isPrivate = ({ name, valueDeclaration }) =>
  name.startsWith('#') || has(valueDeclaration, ts.ModifierFlags.Private);

/**
 * Compares a released type with today's, member by member. Plain assignability would not do: it rejects a new error code and
 * every class with a private member, and it accepts the removal of an option.
 */
export class TypeComparison {
  #checker;
  #exported;
  #isPromised;
  /** By identity, because an alias of a computed type, such as `z.output<…>`, does not keep its name. */
  #madeByLibrary;
  /** Results by direction and pair of types; empty while a pair is being compared. @type {Map<string, string[]>} */
  #results = new Map();
  /** @type {Map<ts.Type, number>} */
  #ids = new Map();
  /** @type {Map<ts.Type, string>} */
  #texts = new Map();
  /** The directions in which each released type is used. @type {Map<ts.Symbol, Set<Direction>>} */
  #uses = new Map();
  /**
   * The generic signatures that are being compared. One such as `namespace<W>(): KvClient<W>` leads to new types without end.
   * @type {Set<ts.Signature['declaration']>}
   */
  #openGenerics = new Set();

  /**
   * @param {ts.TypeChecker} checker
   * @param {Set<ts.Symbol>} exported what the release exports
   * @param {(member: ts.Symbol) => boolean} isPromised
   */
  constructor(checker, exported, isPromised) {
    this.#isPromised = isPromised;
    this.#checker = checker;
    this.#exported = exported;
    const made = [...exported].filter(({ name }) => madeByLibrary.has(name));
    this.#madeByLibrary = new Set(made.map((symbol) => checker.getDeclaredTypeOfSymbol(symbol)));
  }

  /**
   * An exported type, in the directions in which the values compared so far use it.
   * @type {(old: ts.Symbol, now: ts.Symbol, path: string) => string[]}
   */
  compareDeclared(old, now, path) {
    const [before, after] = [this.#checker.getDeclaredTypeOfSymbol(old), this.#checker.getDeclaredTypeOfSymbol(now)];
    const [was, is] = [typeParametersOf(old), typeParametersOf(now)];
    const required = (/** @type {typeof was} */ list) => list.filter((one) => one.default === undefined).length;
    if (is.length < was.length || required(is) > required(was)) return [`${path}: has other type parameters`];
    /** @type {Direction[]} */
    const directions = [...(this.#uses.get(old) ?? ['out'])];
    return directions.flatMap((direction) => this.compare(before, after, direction, path));
  }

  /**
   * A problem inside an object type names the path at which that type was first reached.
   * @type {(old: ts.Type, now: ts.Type, direction: Direction, path: string) => string[]}
   */
  compare(old, now, given, path) {
    if (old === now) return [];
    const named = old.aliasSymbol ?? old.getSymbol();
    const isMade = madeByLibrary.has(named?.name ?? '') || this.#madeByLibrary.has(old);
    const direction = isClass(named) || isMade ? 'out' : given;
    if (named !== undefined) this.#uses.set(named, (this.#uses.get(named) ?? new Set()).add(direction));
    if (![...membersOf(old), ...membersOf(now)].some(isStructured)) return this.#types(old, now, direction, path);
    const key = `${direction} ${this.#idOf(old)} ${this.#idOf(now)}`;
    let problems = this.#results.get(key);
    if (problems === undefined) {
      this.#results.set(key, []);
      problems = [...new Set(this.#types(old, now, direction, path))];
      this.#results.set(key, problems);
    }
    return problems;
  }

  /** @param {ts.Type} type */
  #idOf(type) {
    if (!this.#ids.has(type)) this.#ids.set(type, this.#ids.size);
    return this.#ids.get(type);
  }

  /** @param {ts.Type} type */
  #text(type) {
    const text = this.#texts.get(type) ?? this.#checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
    this.#texts.set(type, text);
    return text;
  }

  /** @type {TypeComparison['compare']} */
  #types(old, now, direction, path) {
    const changed = () => [`${path}: was ${this.#text(old)}, is ${this.#text(now)}`];
    const [source, target] = direction === 'in' ? [old, now] : [now, old];
    if (target.flags & (TypeFlags.Any | TypeFlags.Unknown | TypeFlags.Void)) return [];
    if (source.flags & TypeFlags.Any) return changed();
    if (old.isUnion() || now.isUnion()) return this.#unions(old, now, direction, path);
    if (old.isTypeParameter() && now.isTypeParameter()) {
      if (positionOf(old) !== positionOf(now)) return changed();
      const [was, is] = [old.getConstraint(), now.getConstraint()];
      if (is === undefined) return [];
      return was === undefined ? changed() : this.compare(was, is, direction, path);
    }
    // Conditional and indexed types have no members until they are instantiated, and a unique symbol has only its name.
    if (old.flags & (TypeFlags.Instantiable | TypeFlags.UniqueESSymbol) && this.#text(old) === this.#text(now))
      return [];
    if (!isStructured(old) || !isStructured(now)) {
      return this.#checker.isTypeAssignableTo(source, target) ? [] : changed();
    }
    return this.#structured(old, now, direction, path) ?? changed();
  }

  /**
   * Undefined when they are different types altogether.
   * @type {(old: ts.Type, now: ts.Type, direction: Direction, path: string) => string[] | undefined}
   */
  #structured(old, now, direction, path) {
    const [source, target] = direction === 'in' ? [old, now] : [now, old];
    const [was, is] = [this.#foreign(old), this.#foreign(now)];
    if (was === undefined && is === undefined)
      return this.#withDefault(old, now, direction, path) ?? this.#objects(old, now, direction, path);
    if (was !== undefined && was.generic === is?.generic) {
      return was.args.flatMap((arg, i) => this.compare(arg, is.args[i] ?? arg, direction, path));
    }
    // A list of names that the library provides may grow at its end, and so may the codes in a message.
    const areTuples = this.#checker.isTupleType(old) && this.#checker.isTupleType(now);
    if (
      direction === 'out' &&
      areTuples &&
      was !== undefined &&
      is !== undefined &&
      was.args.length <= is.args.length
    ) {
      return was.args.flatMap((arg, i) => this.compare(arg, is.args[i] ?? arg, direction, `${path}[${i}]`));
    }
    if (this.#checker.isTypeAssignableTo(source, target)) return [];
    const [from, to] = direction === 'in' ? [was, is] : [is, was];
    // `T[]` to `readonly T[]`, and `AsyncGenerator<T>` to `AsyncIterable<T>`, where T differs between the versions.
    const widens =
      from !== undefined && to?.generic.getProperties().every(({ name }) => from.generic.getProperty(name));
    return widens && was?.args[0] && is?.args[0] ? this.compare(was.args[0], is.args[0], direction, path) : undefined;
  }

  /**
   * Where `C<X>` has become `C<V>` with a new type parameter, a released program gets the default of `V`. `C` itself is
   * compared as an export. Undefined for any other pair.
   * @type {(old: ts.Type, now: ts.Type, direction: Direction, path: string) => string[] | undefined}
   */
  #withDefault(old, now, direction, path) {
    if (!this.#exported.has(old.symbol) || old.symbol.name !== now.symbol?.name) return undefined;
    if (!isClass(old.symbol) || typeParametersOf(old.symbol).length !== 1) return undefined;
    const [was, is] = [old, now].map((type) => /** @type {ts.TypeReference} */ (type).typeArguments?.[0]);
    const fallback = is?.isTypeParameter() && !was?.isTypeParameter() ? is.getDefault() : undefined;
    return was && fallback && this.compare(was, fallback, direction, path);
  }

  /**
   * A type of the language or of a dependency, such as `Promise<T>`: only its arguments can differ between the versions.
   * @param {ts.Type} type
   * @returns {{ generic: ts.Type, args: readonly ts.Type[] } | undefined}
   */
  #foreign(type) {
    const { objectFlags = 0, target } = /** @type {ts.TypeReference} */ (type);
    if (!(type.flags & TypeFlags.Object) || isOurs(type.getSymbol())) return undefined;
    if (objectFlags & ts.ObjectFlags.Reference) {
      const args = this.#checker.getTypeArguments(/** @type {ts.TypeReference} */ (type));
      return { generic: target, args: args.slice(0, target.typeParameters?.length ?? 0) };
    }
    return objectFlags & ts.ObjectFlags.ClassOrInterface ? { generic: type, args: [] } : undefined;
  }

  /**
   * Every released member stays. An output may gain members of a kind that it had, such as an error code or an event.
   * @type {TypeComparison['compare']}
   */
  #unions(old, now, direction, path) {
    const [before, after] = [membersOf(old), membersOf(now)];
    const problems = before.flatMap((member) => {
      if (after.includes(member) || (direction === 'out' && member.flags & absent)) return [];
      const tags = this.#tags(member);
      const alike = after.filter((one) => isStructured(one) === isStructured(member) && !(one.flags & absent));
      const tagged = alike.filter((one) => tags.every((tag) => this.#tags(one).includes(tag)));
      const namesake = tagged.find((one) => this.#outlineOf(one) === this.#outlineOf(member));
      const best = fewestProblems(tagged, namesake, (one) => this.compare(member, one, direction, path));
      const isExplained = best !== undefined && (best.length === 0 || isStructured(member));
      return isExplained ? best : [`${path}: lost the member ${this.#text(member)}`];
    });
    if (direction === 'in') return problems;
    /** @param {ts.Type} type */
    const kindOf = (type) =>
      isStructured(type) || type.flags & TypeFlags.Instantiable
        ? 'object'
        : this.#text(this.#checker.getBaseTypeOfLiteralType(type));
    const kinds = new Set(before.map(kindOf));
    const gained = after.filter((member) => !kinds.has(kindOf(member)));
    return [...problems, ...gained.map((member) => `${path}: can now be ${this.#text(member)}`)];
  }

  /** Its name and those of its properties, which a type usually keeps from one release to the next. @param {ts.Type} type */
  #outlineOf(type) {
    const properties = isStructured(type) ? type.getProperties() : [];
    return [type.getSymbol(), ...properties].map((symbol) => symbol?.name).join(' ');
  }

  /** The discriminants of a member of a union, such as `type: 'set'`. @param {ts.Type} type */
  #tags(type) {
    if (!isStructured(type) || this.#foreign(type) !== undefined) return [];
    return type.getProperties().flatMap((property) => {
      const value = this.#checker.getTypeOfSymbol(property);
      return value.isStringLiteral() ? [`${property.name}: ${value.value}`] : [];
    });
  }

  /** @param {ts.Type} type */
  #properties(type) {
    // The checker numbers the names of members that are keyed by a symbol.
    const visible = type.getProperties().filter((property) => !isPrivate(property) && this.#isPromised(property));
    return new Map(visible.map((property) => [property.name.replace(/^__@(\w+)@\d+$/, '[$1]'), property]));
  }

  /** @type {TypeComparison['compare']} */
  #objects(old, now, direction, path) {
    const [before, after] = [this.#properties(old), this.#properties(now)];
    const problems = [...before].flatMap(([name, was]) =>
      this.#property(was, after.get(name), isClassMember(was) ? 'out' : direction, `${path}.${name}`),
    );
    for (const [name, is] of after) {
      const isOwed = isClassMember(is)
        ? this.#exported.has(old.symbol) && has(is.valueDeclaration, ts.ModifierFlags.Abstract)
        : direction === 'in' && !isOptional(is);
      if (isOwed && !before.has(name)) problems.push(`${path}.${name}: is new and required`);
    }
    for (const { keyType, type } of this.#checker.getIndexInfosOfType(old)) {
      const is = this.#checker.getIndexInfosOfType(now).find((info) => info.keyType === keyType);
      if (is !== undefined) problems.push(...this.compare(type, is.type, direction, `${path}[]`));
      else if (!(type.flags & TypeFlags.Never)) problems.push(`${path}: lost its index signature`);
    }
    return [
      ...problems,
      ...this.#overloads(old.getCallSignatures(), now.getCallSignatures(), direction, path),
      ...this.#overloads(old.getConstructSignatures(), now.getConstructSignatures(), direction, `${path}.constructor`),
    ];
  }

  /** @type {(was: ts.Symbol, is: ts.Symbol | undefined, direction: Direction, path: string) => string[]} */
  #property(was, is, direction, path) {
    if (is === undefined) return [`${path}: was removed`];
    const { Protected } = ts.ModifierFlags;
    if (has(is.valueDeclaration, Protected) && !has(was.valueDeclaration, Protected)) return [`${path}: is protected`];
    if (direction === 'in' && isOptional(was) && !isOptional(is)) return [`${path}: is now required`];
    if (direction === 'out' && !isOptional(was) && isOptional(is)) return [`${path}: is now optional`];
    return this.compare(this.#checker.getTypeOfSymbol(was), this.#checker.getTypeOfSymbol(is), direction, path);
  }

  /** @type {(old: readonly ts.Signature[], now: readonly ts.Signature[], direction: Direction, path: string) => string[]} */
  #overloads(old, now, direction, path) {
    const callable = now.filter(({ declaration }) => !has(declaration, ts.ModifierFlags.Private));
    return old.flatMap((was, i) => {
      if (this.#isInternal(was) || this.#openGenerics.has(was.declaration)) return [];
      if (was.typeParameters !== undefined) this.#openGenerics.add(was.declaration);
      const best = fewestProblems(callable, callable[i], (is) => this.#signature(was, is, direction, path));
      this.#openGenerics.delete(was.declaration);
      return best ?? [`${path}: can no longer be called`];
    });
  }

  /** No program can call it: it is private, or it needs an instance of a class that is not exported. @param {ts.Signature} signature */
  #isInternal({ declaration, parameters }) {
    /** @param {ts.Type} type */
    const isHidden = ({ symbol }) => isClass(symbol) && isOurs(symbol) && !this.#exported.has(symbol);
    /** @param {ts.Symbol} symbol */
    const typeOf = (symbol) => this.#checker.getTypeOfSymbol(symbol);
    if (has(declaration, ts.ModifierFlags.Private)) return true;
    if (declaration === undefined || !ts.isConstructorDeclaration(declaration)) return false;
    return parameters.map(typeOf).some((type) => isHidden(type) || type.getProperties().map(typeOf).some(isHidden));
  }

  /** @type {(was: ts.Signature, is: ts.Signature, direction: Direction, path: string) => string[]} */
  #signature(was, is, direction, path) {
    /** @param {ts.Signature} signature */
    const required = ({ parameters }) =>
      parameters.filter(
        ({ valueDeclaration: one }) => one && ts.isParameter(one) && !one.questionToken && !one.dotDotDotToken,
      ).length;
    const problems = was.parameters.flatMap((parameter, i) => {
      const other = is.parameters[i];
      const place = `${path}(${parameter.name})`;
      if (other === undefined) return [`${place}: was removed`];
      const [before, after] = [this.#checker.getTypeOfSymbol(parameter), this.#checker.getTypeOfSymbol(other)];
      return this.compare(before, after, reverse(direction), place);
    });
    // A function of the program may ignore the arguments that the library adds.
    if (direction === 'out' && required(is) > required(was)) problems.push(`${path}: requires more arguments`);
    if ((is.typeParameters?.length ?? 0) < (was.typeParameters?.length ?? 0))
      problems.push(`${path}: lost a type parameter`);
    return [...problems, ...this.compare(was.getReturnType(), is.getReturnType(), direction, `${path}()`)];
  }
}

/**
 * The problems of the candidate that fits best; undefined without candidates. It stops at one that has none, and begins with
 * `likeliest`, because comparing unrelated types takes long.
 * @template T
 * @param {readonly T[]} candidates
 * @param {T | undefined} likeliest
 * @param {(candidate: T) => string[]} problemsOf
 */
function fewestProblems(candidates, likeliest, problemsOf) {
  /** @type {string[] | undefined} */
  let best;
  for (const candidate of new Set(likeliest === undefined ? candidates : [likeliest, ...candidates])) {
    const problems = problemsOf(candidate);
    if (problems.length === 0) return problems;
    if (best === undefined || problems.length < best.length) best = problems;
  }
  return best;
}

/** @param {ts.Symbol} symbol */
function typeParametersOf({ declarations = [] }) {
  return declarations.flatMap((one) =>
    ts.isInterfaceDeclaration(one) || ts.isTypeAliasDeclaration(one) || ts.isClassDeclaration(one)
      ? [...(one.typeParameters ?? [])]
      : [],
  );
}

/** The position of a type parameter in its list; its name does not matter. @param {ts.Type} type */
function positionOf({ symbol }) {
  const [declaration] = symbol.declarations ?? [];
  if (declaration === undefined || !ts.isTypeParameterDeclaration(declaration)) return -1;
  const { typeParameters } = /** @type {ts.SignatureDeclaration} */ (declaration.parent);
  return typeParameters?.indexOf(declaration) ?? -1;
}
