import { startService } from '../../services/index.mjs';
import { adminRequest } from '../../services/servers/kube-apiserver.mjs';
import { Setting } from './setting.mjs';

const names = Array.from({ length: 100 }, (_, i) => `object-${String(i).padStart(3, '0')}`);
const pageSize = 10;
/** Between two pages. In all they replace more than the 64 MiB of values that the history keeps by default. */
const large = { writes: 10, bytes: 900_000 };

/** A paged list stays at its revision while large objects are written, with default settings. @type {import('./setting.mjs').Part} */
export const kubePaging = () =>
  Setting.run(['kube-apiserver'], async ({ urls }) => {
    // Without its cache, the server reads every page from the nodes.
    const flags = [`--etcd-servers=${urls}`, '--watch-cache=false'];
    const server = await startService('kube-apiserver', { args: () => flags });
    try {
      const [listed, other] = ['default', 'kube-public'].map((name) => `/api/v1/namespaces/${name}/configmaps`);
      const object = (/** @type {string} */ name, /** @type {string} */ text) => ({
        metadata: { name },
        data: { text },
      });
      for (const name of names) await adminRequest(server, 'POST', `${listed}`, object(name, 'first'));
      await adminRequest(server, 'POST', `${other}`, object('large', ''));
      const seen = [];
      let writes = 0;
      for (let token = ''; token !== undefined;) {
        const page = JSON.parse(await adminRequest(server, 'GET', `${listed}?limit=${pageSize}&continue=${token}`));
        for (const { metadata, data } of page.items) seen.push(`${metadata.name} ${data.text}`);
        token = page.metadata.continue;
        for (let i = 0; i < large.writes; i++)
          await adminRequest(server, 'PUT', `${other}/large`, object('large', String(++writes).padEnd(large.bytes)));
        await adminRequest(server, 'PUT', `${listed}/${names.at(-1)}`, object(`${names.at(-1)}`, `after ${writes}`));
      }
      return {
        version: JSON.parse(await adminRequest(server, 'GET', '/version')).gitVersion,
        listIsConsistent: String(seen) === String(names.map((name) => `${name} first`)),
        writtenMegabytes: (writes * large.bytes) / 1e6,
      };
    } finally {
      await server.stop();
    }
  });
