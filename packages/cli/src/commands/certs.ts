import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { RaftError } from '@raft/core';
import {
  type CertificateAndKey,
  createAuthority,
  inspectCertificates,
  issueCertificate,
  renewCertificate,
  writeCertificateFiles,
} from '@raft/security';
import type { Command } from 'commander';
import { ExitCode } from '../exit-codes.js';
import { checkWritable } from '../files.js';
import { Invocation, isDry } from '../invocation.js';
import type { Shell } from '../shell.js';

interface Folder {
  readonly dir: string;
}

const fileNames = (dir: string, name: string): { certFile: string; keyFile: string } => {
  return { certFile: join(dir, `${name}.crt`), keyFile: join(dir, `${name}.key`) };
};

async function read(dir: string, name: string): Promise<CertificateAndKey> {
  const { certFile, keyFile } = fileNames(dir, name);
  return { cert: await readFile(certFile, 'utf8'), key: await readFile(keyFile, 'utf8') };
}

async function checkNew(dir: string, name: string): Promise<void> {
  const present = Object.values(fileNames(dir, name)).find((path) => existsSync(path));
  if (present !== undefined)
    throw new RaftError('RAFT_VALIDATION', `nothing was written: ${present} already exists; choose another --dir`);
  await checkWritable(dir, { mayCreate: true });
}

/** Commands for the certificates of a cluster: they work on files. */
export function addCertificateCommands(program: Command, { io, act }: Shell): void {
  const certs = program.command('certs').description('certificates for TLS between nodes');
  const withDir = (command: Command): Command => command.option('--dir <folder>', 'the certificate directory', 'certs');
  withDir(certs.command('init'))
    .description('create a certificate authority: ca.crt and ca.key')
    .action(
      act(async ({ dir }: Folder, command: Command) => {
        await checkNew(dir, 'ca');
        if (isDry(command, io, `create a certificate authority in ${dir}`)) return ExitCode.healthy;
        await writeCertificateFiles(fileNames(dir, 'ca'), await createAuthority());
        io.out(`${dir}/ca.crt and ${dir}/ca.key: copy ca.crt to every node, and keep ca.key secret\n`);
        return ExitCode.healthy;
      }),
    );
  withDir(certs.command('issue'))
    .argument('<node-id>')
    .argument('[hosts...]', 'host names and IP addresses of the node')
    .description('issue the certificate of a node')
    .action(
      act(async (nodeId: string, hosts: string[], { dir }: Folder, command: Command) => {
        const issued = await issueCertificate({ authority: await read(dir, 'ca'), nodeId, hosts });
        await checkNew(dir, nodeId);
        if (isDry(command, io, `issue the certificate of ${nodeId} in ${dir}`)) return ExitCode.healthy;
        await writeCertificateFiles(fileNames(dir, nodeId), issued);
        io.out(`${dir}/${nodeId}.crt and ${dir}/${nodeId}.key\n`);
        return ExitCode.healthy;
      }),
    );
  withDir(certs.command('renew'))
    .argument('<node-id>')
    .description('renew the certificate of a node; a running node reloads it')
    .action(
      act(async (nodeId: string, { dir }: Folder, command: Command) => {
        const [authority, current] = await Promise.all([read(dir, 'ca'), read(dir, nodeId)]);
        const renewed = await renewCertificate({ authority, ...current });
        await checkWritable(dir);
        if (isDry(command, io, `renew the certificate of ${nodeId} in ${dir}`)) return ExitCode.healthy;
        await writeCertificateFiles(fileNames(dir, nodeId), renewed, { replace: true });
        io.out(`${dir}/${nodeId}.crt was renewed\n`);
        return ExitCode.healthy;
      }),
    );
  certs
    .command('inspect')
    .argument('<file>')
    .description('show the subject and validity of a certificate')
    .action(
      act(async (file: string, _, command: Command) => {
        const found = inspectCertificates(await readFile(file, 'utf8'));
        Invocation.of(command, io).print.rows('certificates', found, {
          columns: { subject: ({ subject }) => subject, 'days left': ({ daysLeft }) => Math.floor(daysLeft) },
          wide: { issuer: ({ issuer }) => issuer },
        });
        return found.every(({ daysLeft }) => daysLeft > 14) ? ExitCode.healthy : ExitCode.degraded;
      }),
    );
}
