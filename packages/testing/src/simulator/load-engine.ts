import type { EngineModule, WireCodec } from './engine/core.js';
import type { Application } from './model.js';

/** The engine under test: `@raft/core`, or the module at the URL in `RAFT_SIM_CORE`. */
export async function loadEngine(url = process.env.RAFT_SIM_CORE): Promise<EngineModule> {
  return url === undefined ? import('@raft/core') : ((await import(url)) as EngineModule);
}

/** The wire codec, when it is installed. */
export async function loadWire(): Promise<WireCodec | null> {
  try {
    return (await import('@raft/wire')) as WireCodec;
  } catch {
    return null;
  }
}

interface ApplicationModule {
  readonly application?: Application;
  /** The kinds of faults that do not apply to it. */
  readonly without?: readonly string[];
}

export async function loadApplication(url: string | undefined): Promise<ApplicationModule> {
  if (url === undefined) return {};
  const module = (await import(url)) as ApplicationModule;
  if (module.application === undefined) throw new Error(`${url} must export an application`);
  return module;
}
