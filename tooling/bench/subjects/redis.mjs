import { mkdirSync } from 'node:fs';
import { startService } from '../../services/index.mjs';

/** With these settings Redis syncs each write before it responds, as a member does. */
export const durable = ['--appendonly', 'yes', '--appendfsync', 'always'];

/** @param {string} dir @param {string[]} settings */
export function startRedis(dir, settings) {
  mkdirSync(dir, { recursive: true });
  return startService('redis', { args: () => ['--dir', dir, ...settings] });
}
