const shiftMs = 36 * 3_600_000;

/** A `Date` class with a shifted current time. Explicit dates and `instanceof` work as before. */
function shifted(present: DateConstructor): DateConstructor {
  const now = (): number => present.now() + shiftMs;
  return new Proxy(present, {
    construct: (target, given, as) => Reflect.construct(target, given.length === 0 ? [now()] : given, as),
    apply: () => String(new present(now())),
    get: (target, key) => (key === 'now' ? now : Reflect.get(target, key)),
  });
}

/** Runs a function with a shifted wall clock, as on another member. */
export function withShiftedClock<T>(run: () => Promise<T>): Promise<T>;
export function withShiftedClock<T>(run: () => T): T;
export function withShiftedClock<T>(run: () => T | Promise<T>): T | Promise<T> {
  const present = globalThis.Date;
  const back = (): void => {
    globalThis.Date = present;
  };
  globalThis.Date = shifted(present);
  let result: T | Promise<T>;
  try {
    result = run();
  } catch (error) {
    back();
    throw error;
  }
  if (result instanceof Promise) return result.finally(back);
  back();
  return result;
}
