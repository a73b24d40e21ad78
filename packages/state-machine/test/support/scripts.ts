/** Handlers that make random changes to any state. A seed fixes what each does to a given state. */

/** Not `seededRandom`, because the digests of a release were recorded with these draws. */
function randomOf(seed) {
  let state = Math.imul(seed, 0x9e3779b1) | 1;
  return (count) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % count;
  };
}

const isLeaf = (value) => value instanceof Date || value instanceof Uint8Array;
const isContainer = (value) => typeof value === 'object' && value !== null && !isLeaf(value);
const primitives = [0, -0, 1.5, Number.NaN, 7n, '', 'x', '\ud800', true, null, undefined];
const names = ['a', 'b', 'c', '1', '0', 'constructor'];

function membersOf(container, withKeys) {
  if (container instanceof Map) return withKeys ? [...container].flat() : [...container.values()];
  return container instanceof Set ? [...container] : Object.values(container);
}

function sizeOf(value) {
  return isContainer(value) ? membersOf(value, true).reduce((sum, member) => sum + sizeOf(member), 1) : 1;
}

/**
 * Returns a handler. With `byIdentity` it also puts parts of the state into sets, and looks for them there. With `objectKeys`
 * it also uses objects as keys of maps, and with `withoutPrototype` objects that have no prototype.
 */
export function scriptOf(seed, { byIdentity = false, objectKeys = false, withoutPrototype = false } = {}) {
  return (state) => {
    const random = randomOf(seed);
    const one = (list) => list[random(list.length || 1)];
    const fresh = (depth = 0) => {
      const members = () => Array.from({ length: random(4) }, () => fresh(depth + 1));
      const named = () => members().map((member) => [one(names), member]);
      const makers = [
        () => one(primitives),
        () => new Date(random(5)),
        () => (random(2) === 0 ? Buffer.alloc(2, random(9)) : Uint8Array.of(random(9))),
        members,
        () => new Set(members()),
        () => new Map(named()),
        () => Object.fromEntries(named()),
        () => Object.assign(withoutPrototype ? Object.create(null) : {}, Object.fromEntries(named())),
      ];
      return makers[random(depth > 1 ? 3 : makers.length)]();
    };
    /** A random path from the root. */
    const descend = () => {
      const path = [state];
      while (isContainer(path.at(-1)) && random(5) > 0) {
        const members = membersOf(path.at(-1), objectKeys).filter(
          (member) => typeof member === 'object' && member !== null,
        );
        if (members.length === 0) break;
        path.push(one(members));
      }
      return path;
    };
    const contains = (value, part) =>
      value === part || (isContainer(value) && membersOf(value, true).some((member) => contains(member, part)));
    const seen = [];
    for (let steps = 1 + random(4); steps > 0; steps--) {
      const target = descend().at(-1);
      const part = descend().at(-1);
      const mayShare = random(2) === 0 && !contains(part, target) && sizeOf(part) < 30;
      const value = mayShare && (byIdentity || !(target instanceof Set)) ? part : fresh();
      const keyOfMap = () => (objectKeys && random(3) === 0 ? (byIdentity ? value : fresh()) : one(names));
      seen.push(one(changesOf(target, value, { random, one, keyOfMap }))());
    }
    return seen;
  };
}

function changesOf(target, value, { random, one, keyOfMap }) {
  if (target instanceof Date) return [() => target.setTime(random(100))];
  if (target instanceof Uint8Array) return [() => target[0]++];
  if (target instanceof Set) {
    return [
      () => target.add(value).size,
      () => target.add(value).has(value),
      () => target.delete(value),
      () => target.delete(one([...target])),
      () => (random(4) === 0 ? target.clear() : target.size),
    ];
  }
  if (target instanceof Map) {
    const key = keyOfMap();
    return [
      () => target.set(key, value).size,
      () => [target.delete(key), target.set(key, value).has(key)],
      () => target.delete(one([...target.keys()])),
      () => target.set(one([...target.keys()]), value).get(key),
      () => (random(4) === 0 ? target.clear() : [...target.keys()]),
    ];
  }
  if (Array.isArray(target)) {
    return [
      () => target.push(value),
      () => target.unshift(value),
      () => target.pop(),
      () => target.shift(),
      () => target.splice(random(3), random(3), value),
      () => target.reverse().length,
      () => target.sort((a, b) => sizeOf(a) - sizeOf(b)).length,
      () => Reflect.set(target, random(target.length + 2), value),
      () => Reflect.set(target, 'length', random(target.length + 2)),
    ];
  }
  const name = one(names);
  return [
    () => Reflect.set(target, name, value),
    () => Reflect.set(target, name, value) && Object.keys(target),
    () => [Reflect.deleteProperty(target, name), Reflect.set(target, name, value)],
    () => Reflect.deleteProperty(target, name) && name in target,
  ];
}

/** Returns a handler that makes many changes to the arrays at the top of the state, and moves items between them. */
export function listScriptOf(seed) {
  return (state) => {
    const random = randomOf(seed);
    const lists = [[], ...Object.values(state).filter(Array.isArray)];
    const items = () => Array.from({ length: random(3) }, () => (random(2) === 0 ? random(9) : { n: random(9) }));
    const changes = [
      (list) => list.shift(),
      (list) => list.pop(),
      (list) => list.unshift(...items()),
      (list) => list.push(...items(), ...items()),
      (list, at) => list.splice(at - random(3), random(4), ...items()),
      (list, at) => list.splice(at, 0, ...lists[random(lists.length)].splice(random(3), 2)),
      (list, at) => Reflect.set(list, at, items()),
      (list, at) => delete list[at],
      (list, at) => random(3) === 0 && Reflect.set(list, 'length', at),
      (list, at) => typeof list[at]?.n === 'number' && list[at].n++,
      (list, at) => [at in list, Object.keys(list), list.indexOf(list[at])],
      (list) => [...list],
    ];
    return Array.from({ length: 1 + random(10) }, () => {
      const list = lists[random(lists.length)];
      return changes[random(changes.length)](list, random(list.length + 2));
    });
  };
}
