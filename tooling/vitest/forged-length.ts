/** A length that a small input claims. No other allocation has this size. */
export const forgedLength = 100_000_007;

const allocators = [
  [Array, 'from'],
  [Buffer, 'from'],
  [Buffer, 'alloc'],
  [Buffer, 'allocUnsafe'],
  [Buffer, 'allocUnsafeSlow'],
] as const;

/** Fails if `run` tries to allocate `forgedLength` items, even if it handles the error. The allocation is not made. */
export async function refuseForgedLengths(run: () => unknown): Promise<void> {
  let attempt: Error | undefined;
  const restorers = allocators.map(([owner, name]) => {
    const original = owner[name];
    owner[name] = function (this: unknown, ...args) {
      if ((name === 'from' ? args[0]?.length : args[0]) !== forgedLength) return original.apply(this, args);
      attempt = new Error(`${owner.name}.${name} was given a forged length`);
      throw attempt;
    };
    return () => Object.assign(owner, { [name]: original });
  });
  try {
    await run();
  } finally {
    for (const restore of restorers) restore();
  }
  if (attempt !== undefined) throw attempt;
}
