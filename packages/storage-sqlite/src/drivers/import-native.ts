/**
 * Imports an addon at run time, out of sight of bundlers: they fail on one that is not installed, and separate one that is
 * from its native binary.
 */
export function importNative<Module>(name: string): Promise<Module> {
  return import(/* webpackIgnore: true */ /* @vite-ignore */ name);
}
