import { X509Certificate } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { restoreMarker } from '../../../packages/core/src/offline/content.js';
import { parseLists } from '../../../packages/security/src/revocation/parse.js';
import { readPinned, releasesWith } from '../../compat/releases.mjs';

describe.each(releasesWith('files.json'))('release %s', (release) => {
  const pinned = readPinned(release, 'files.json');

  test("marks a restored store with the file that today's code looks for", () => {
    expect(restoreMarker).toBe(pinned.restoreMarker);
  });

  test('has revocation lists that still revoke the same certificates', () => {
    const { authority, revoked, valid, crl } = pinned.revocation;
    const [list] = parseLists(Buffer.from(crl));
    const isRevoked = (pem: string) => list.revokes(new X509Certificate(pem), new X509Certificate(authority));
    expect([revoked, valid].map(isRevoked)).toEqual([true, false]);
  });
});
