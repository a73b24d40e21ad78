/**
 * Whether an optional method is given. A user's object may have `false` or `null` in its place, as from
 * `isLarge && trial`, or an unrelated field of that name.
 */
export function isMethod<F>(value: F): value is NonNullable<F> {
  return typeof value === 'function';
}

/**
 * The owner if it has the optional method, for a call such as `having(storage, 'compact')?.compact()`. In code that
 * runs for every command, use `isMethod`, which needs no look-up by name.
 */
export function having<T, K extends keyof T>(owner: T, name: K): Required<Pick<T, K>> | undefined {
  // The cast only says that the method is there.
  return isMethod(owner[name]) ? (owner as Required<Pick<T, K>>) : undefined;
}
