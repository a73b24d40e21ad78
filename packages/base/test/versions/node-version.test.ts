import { expect, it, vi } from 'vitest';
import { checkNodeVersion } from '../../src/versions/node-version.js';

function checkWith(versions: object): void {
  using _ = vi.spyOn(process, 'versions', 'get').mockReturnValue(versions as NodeJS.ProcessVersions);
  checkNodeVersion();
}

it.each(['9.11.2', '20.19.0', '25.9.0'])('rejects Node %s, and names the next step', (node) => {
  const message = `@raft needs Node.js 26 or newer, but this process runs Node.js ${node}. Upgrade Node.js: see docs/guides/upgrading.md`;
  expect(() => checkWith({ node })).toThrow(expect.objectContaining({ code: 'RAFT_UNSUPPORTED_VERSION', message }));
});

it.each([{ node: '26.0.0' }, { node: '100.0.0' }, { node: '24.3.0', bun: '1.3.0' }, { node: '24.2.0', deno: '2.5.0' }])(
  'accepts %j',
  (versions) => expect(() => checkWith(versions)).not.toThrow(),
);
