/** The routes that docs/guides/install.md closes to Yarn. If one of them starts to work, the page is outdated. */
import { match, ok, rejects } from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { freePorts } from '../../processes/ports.mjs';
import { Project } from './project.mjs';

/** @param {import('./small-sets.mjs').AnyRoute} route */
export async function yarnRefusals({ site }) {
  // Yarn does ask for our names here, so it gets a registry of its own.
  /** @type {string[]} */
  const asked = [];
  const server = createServer(({ url = '' }, response) => {
    asked.push(decodeURIComponent(url));
    response.writeHead(404).end('{}');
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const project = new Project({ ...site, registry: `http://127.0.0.1:${port}/` }, 'refusals-yarn');
  await project.prepareFor('yarn');
  await rejects(project.pack('transport-tcp'), /Use npm or pnpm/);
  await rejects(project.run(`yarn add ${site.vendor}/raft-transport-tcp-*.tgz`));
  ok(asked.includes('/@raft/wire'), `Yarn asked for ${asked}`);
  await project.run(`yarn config set approvedGitRepositories --json '["**"]'`);
  // Yarn takes no git URL of a folder.
  const [gitPort] = await freePorts(1);
  const git = project.start(
    `git daemon --verbose --export-all --listen=127.0.0.1 --port=${gitPort} --base-path=.`,
    site.folder,
  );
  await git.prints(/Ready/);
  const output = await project.run(`! yarn add raft@git://127.0.0.1:${gitPort}/repo`).finally(() => git.kill());
  match(output, /Unsupported workflow/);
}
