/** Which option each key becomes. */
type Names<K extends PropertyKey> = Readonly<Partial<Record<K, string>>>;

/** The type of `values` under their new names. Optional keys stay optional. */
export type Renamed<V extends object, T extends Names<keyof V>> = {
  [K in keyof V as K extends keyof T ? T[K] & string : never]: Exclude<V[K], undefined>;
};

/** The values of a group under the names that `table` gives them; keys that are not set, or not in the table, are left out. */
export function renamed<V extends object, const T extends Names<keyof V>>(values: V, table: T): Renamed<V, T> {
  const entries = Object.entries(table).flatMap(([key, option]) => {
    const value: unknown = Reflect.get(values, key);
    return value === undefined ? [] : [[option, value]];
  });
  // The entries and the type come from the same table.
  return Object.fromEntries(entries) as Renamed<V, T>;
}
