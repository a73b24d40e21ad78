/**
 * The value that the first loaded copy of this package gave for `name`. A project may have several copies, which must agree
 * on state and identity. They can differ in version, so a name never changes its shape, and no format's code is shared.
 */
/* @__NO_SIDE_EFFECTS__ */
export function shared<T>(name: string, own: T): T {
  const key = Symbol.for(`@raft/base.${name}`);
  if (!(key in globalThis)) Object.defineProperty(globalThis, key, { value: own });
  return Reflect.get(globalThis, key);
}
