import { createHash } from 'node:crypto';

/** The rest of a quoted key in the session store's default folder, unless it names a folder itself. */
const inSessionFolder = /(?<=sessions\/)(?:[^"\\]|\\.)+(?<!\/)(?=")/g;
/** An id as express-session makes it, 24 random bytes in base64url, under any prefix. Hexadecimal text is not one. */
const sessionId = /(?<![A-Za-z\d])(?=[\w-]{0,31}[A-Z])(?=[\w-]{0,31}[a-z])[\w-]{32}(?=["/])/g;

const hashOf = (id: string): string => `#${createHash('sha256').update(id).digest('hex').slice(0, 12)}`;

/** Replaces the ids of web sessions in the keys that `text` quotes by short hashes, because such an id is a credential. */
export function withoutSessionIds(text: string): string {
  return text.replace(inSessionFolder, hashOf).replace(sessionId, hashOf);
}
