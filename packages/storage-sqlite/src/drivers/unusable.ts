/** A driver whose package is installed, and that cannot be used. The message has the cause and the next step. */
export class UnusableDriver extends Error {}

const saysBinaryIsMissing = /could not locate the bindings file|cannot find module '[^']*\.node'/i;

/** Explains why the native part of the installed package `name` did not load. Any other error is returned as it is. */
export function explained(name: string, error: unknown): unknown {
  const { message = '', code } = (error ?? {}) as { readonly message?: string; readonly code?: unknown };
  const isUnbuilt = saysBinaryIsMissing.test(message);
  if (!isUnbuilt && code !== 'ERR_DLOPEN_FAILED') return error;
  const state = isUnbuilt
    ? 'is installed but not built: its install script did not run, or failed'
    : `is installed, but was built for another Node version or platform than ${process.version} on ${process.platform}-${process.arch}`;
  const pnpm = isUnbuilt ? `pnpm approve-builds, and then pnpm rebuild ${name}` : `pnpm rebuild ${name}`;
  const nextStep = `With npm, run npm rebuild ${name} --ignore-scripts=false. With pnpm, run ${pnpm}`;
  return new UnusableDriver(`the SQLite driver ${name} ${state}. ${nextStep}`, { cause: error });
}
