import type { EngineModule, WireCodec } from './engine/core.js';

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
