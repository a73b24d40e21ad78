// `raft certs renew` keeps the certificate that it replaces, without its key: it stays valid, so it must stay revocable.
import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectoryDurably, replaceDurably } from '@raft/core/storage';
import { inspectCertificates } from '@raft/security';

/** Hidden, because a visible folder would fail scripts that run `cp certs/* ...` after a renewal. */
const folderIn = (dir: string): string => join(dir, '.replaced');

export async function keepReplaced(dir: string, name: string, cert: string): Promise<void> {
  await makeDirectoryDurably(folderIn(dir));
  const serial = inspectCertificates(cert)[0]?.serialNumber;
  const file = join(folderIn(dir), `${name}.${serial}.crt`);
  replaceDurably(file, cert, `${file}.${randomUUID()}.tmp`);
}

/** The files of the certificates that `name` had before. */
export function replacedFiles(dir: string, name: string): string[] {
  const folder = folderIn(dir);
  const files = existsSync(folder) ? readdirSync(folder).sort() : [];
  return files.filter((file) => /^(.+)\.-?[0-9A-F]+\.crt$/.exec(file)?.[1] === name).map((file) => join(folder, file));
}
