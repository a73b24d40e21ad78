import { isAbsolute } from 'node:path';
import { storePath } from '@raft/base/internal';
import type { MemberSettings } from '../member/sources.js';

/** Rejects a relative `dir` under which the member would start empty. It does not matter to a store that is elsewhere. */
export async function checkRelativeDir(given: string, settings: MemberSettings): Promise<void> {
  if (settings.hasOwn?.storage) return;
  try {
    storePath(given, 'dir', typeof settings.config === 'string' ? [settings.config] : []);
  } catch (error) {
    // Loaded only now, because the application's thread otherwise starts without the configuration's code.
    const { configOf } = await import('../member/sources.js');
    const { type, path } = (await configOf(settings)).storage;
    const isElsewhere = type === 'postgres' || type === 'memory' || (isAbsolute(path) && path !== settings.dir);
    if (!isElsewhere) throw error;
  }
}
