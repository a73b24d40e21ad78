import { manifest } from './workspace.mjs';

/** Rejects a Node that is older than the root manifest's `engines` allow. */
export function requireNode() {
  const wanted = manifest.engines.node.replace(/^>=/, '');
  if (process.versions.node.localeCompare(wanted, 'en', { numeric: true }) < 0) {
    throw new Error(`Node ${wanted} or newer is needed, but this is Node ${process.versions.node}.`);
  }
}
