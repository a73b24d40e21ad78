import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../processes/ports.mjs';
import { catalog } from './catalog.mjs';
import { Service } from './instance.mjs';

/**
 * A server of its own for the caller, in a new folder and on free ports, ready to answer.
 * @param {import('./catalog.mjs').ServiceName} name
 * @param {import('./instance.mjs').ServiceOptions} [options]
 * @returns {Promise<Service>}
 */
export async function launch(name, options = {}) {
  for (let attempt = 1; ; attempt++) {
    const folder = await mkdtemp(join(tmpdir(), `raft-${name}-`));
    const service = new Service(name, { folder, ports: await freePorts(catalog[name].server.ports) }, options);
    try {
      await service.prepare();
      await service.start();
      return service;
    } catch (error) {
      await service.stop();
      // Another process may have taken a port since it was found free.
      if (attempt === 3) throw error;
    }
  }
}
