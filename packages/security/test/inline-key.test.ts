import { generateKeyPairSync } from 'node:crypto';
import { inspect } from 'node:util';
import { tlsFiles } from '@raft/security';
import { expect, it } from 'vitest';

const pem = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'pkcs8', format: 'pem' });

it.each([
  ['PEM', pem],
  ['PEM in base64', btoa(pem)],
  ['DER in base64', pem.split('\n').slice(1, -2).join('')],
])('a key that is given as %s in place of its file is not quoted', async (_, keyFile) => {
  const error = await (async () => tlsFiles({ certFile: import.meta.filename, keyFile }))().catch((thrown) => thrown);
  expect(error.message).toContain('keyFile must be the path of a file');
  expect(inspect(error)).not.toContain(keyFile.slice(100, 120));
});
