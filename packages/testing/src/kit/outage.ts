/** Makes a server unavailable, and returns the function that ends the outage. */
export type Outage = () => (() => unknown) | Promise<() => unknown>;

/** Runs `work` during an outage. */
export async function during<T>(outage: Outage, work: () => Promise<T>): Promise<T> {
  const end = await outage();
  try {
    return await work();
  } finally {
    await end();
  }
}
