import { fileURLToPath } from 'node:url';
import { Program } from '../../processes/program.mjs';
import { locate } from '../../services/install.mjs';
import { pythonEnvironment, Setting } from './setting.mjs';

/** OpenStack's client of the JSON gateway. @type {import('./setting.mjs').Part} */
export const etcd3gw = () =>
  Setting.run(['python', 'etcd3gw'], async ({ cluster }) => {
    const args = [fileURLToPath(new URL('use-etcd3gw.py', import.meta.url)), String(cluster.places[0]?.etcdPort)];
    const python = new Program(locate('python').file, args, { env: pythonEnvironment('etcd3gw'), timeout: 120_000 });
    await python.succeeds();
    return JSON.parse(python.stdout);
  });
