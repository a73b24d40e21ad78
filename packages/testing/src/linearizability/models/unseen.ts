import { canonical } from '../canonical.js';

/** Returns a function that keeps observed values and maps all others to the first unobserved value that it gets. */
export function mergeUnseen<V>(seen: Iterable<unknown>): (value: V) => V {
  const known = new Set(Array.from(seen, canonical));
  let unseen: { readonly value: V } | undefined;
  return (value) => {
    if (known.has(canonical(value))) return value;
    unseen ??= { value };
    return unseen.value;
  };
}
