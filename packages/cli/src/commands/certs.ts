import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { invalidArgument } from '@raft/base/helpers';
import { makeDirectoryDurably } from '@raft/core/storage';
import {
  type CertificateAndKey,
  createAuthority,
  type GrantedRole,
  inspectCertificates,
  issueCertificate,
  issueClientCertificate,
  renewCertificate,
  roles,
  writeCertificateFiles,
} from '@raft/security';
import { readCertificateFile } from '@raft/security/internal';
import { type Command, Option } from 'commander';
import { keepReplaced } from '../certs/replaced.js';
import { revoke } from '../certs/revoke.js';
import { readKeyPair } from '../connection/key-pair.js';
import { ExitCode } from '../exit-codes.js';
import { checkWritable } from '../files.js';
import { quoted } from '../init/files.js';
import { Invocation } from '../invocation.js';
import type { Io } from '../io.js';
import { regularFile } from '../pipes.js';
import type { Shell } from '../shell.js';

interface Folder {
  readonly dir: string;
}

function fileNames(dir: string, name: string): { certFile: string; keyFile: string } {
  // The name becomes a file name, and must not lead out of the directory.
  if (!/^[\w.-]{1,128}$/.test(name)) {
    throw invalidArgument(`the name '${name}' must be 1 to 128 of A-Z a-z 0-9 . _ -; choose the directory with --dir`);
  }
  return { certFile: join(dir, `${name}.crt`), keyFile: join(dir, `${name}.key`) };
}

function readAuthority(dir: string, env: Io['env']): CertificateAndKey {
  const files = fileNames(dir, 'ca');
  if (existsSync(files.certFile)) return readKeyPair(files, env);
  throw invalidArgument(`${files.certFile} does not exist: run \`raft certs init\`, or pass --dir`);
}

async function checkNew(dir: string, name: string, hosts?: readonly string[]): Promise<void> {
  const present = Object.values(fileNames(dir, name)).find((path) => existsSync(path));
  if (present !== undefined) {
    const renew = ['raft certs renew', ...[name, ...(hosts ?? []), '--dir', dir].map(quoted)].join(' ');
    const effect = hosts === undefined ? 'extend it in its present role' : 'replace it';
    const next = name === 'ca' ? 'choose another --dir' : `choose another name, or ${effect} with \`${renew}\``;
    throw invalidArgument(`nothing was written: ${present} already exists; ${next}`);
  }
  await checkWritable(dir, { mayCreate: true });
}

/** A certificate that names another member could act as that member. */
function checkHosts(dir: string, name: string, cert: string, hosts: readonly string[]): void {
  const present = [name, ...(inspectCertificates(cert)[0]?.hosts ?? [])];
  const other = hosts.find((host) => !present.includes(host) && existsSync(join(dir, `${host}.crt`)));
  if (other === undefined) return;
  const problem = `${other} has a certificate of its own, so it cannot be a host of ${name}`;
  throw invalidArgument(`nothing was written: ${problem}; renew one certificate at a time`);
}

/** Commands for certificate files. They need no cluster. */
export function addCertificateCommands(program: Command, { io, act }: Shell): void {
  const certs = program.command('certs').description('certificates for nodes and clients');
  const withDir = (command: Command): Command => command.option('--dir <folder>', 'the certificate directory', 'certs');
  withDir(certs.command('init'))
    .description('create a certificate authority: ca.crt and ca.key')
    .action(
      act(async ({ dir }: Folder, command: Command) => {
        const invocation = Invocation.of(command, io);
        await checkNew(dir, 'ca');
        if (invocation.isDry(`create a certificate authority in ${dir}`)) return ExitCode.healthy;
        const files = fileNames(dir, 'ca');
        // A directory that exists has its owner's own rules.
        if ((await makeDirectoryDurably(dir)) !== undefined) {
          await writeFile(join(dir, '.gitignore'), '*.key\n', { flush: true });
        }
        await writeCertificateFiles(files, await createAuthority());
        const text = `${dir}/ca.crt and ${dir}/ca.key: copy ca.crt to every node, and keep ca.key secret`;
        invocation.print.one('authority', files, text);
        return ExitCode.healthy;
      }),
    );
  withDir(certs.command('issue'))
    .argument('<name>', 'the id of a node, or the name of a client')
    .argument('[hosts...]', 'host names and IP addresses of the node')
    .addOption(
      new Option(
        '--role <role>',
        'issue a client certificate with this role; with user, for the user of that name',
      ).choices([...roles, 'user', 'monitor']),
    )
    .description('issue the certificate of a node, or with --role of a client')
    .action(
      act(async (name: string, hosts: string[], { dir, role }: Folder & { role?: GrantedRole }, command: Command) => {
        const invocation = Invocation.of(command, io);
        if (role !== undefined && hosts.length > 0) {
          throw invalidArgument('a client certificate has no hosts: leave them out, or leave out --role');
        }
        const files = fileNames(dir, name);
        const authority = readAuthority(dir, io.env);
        const issued = await (role === undefined
          ? issueCertificate({ authority, nodeId: name, hosts })
          : issueClientCertificate({ authority, name, role }));
        await checkNew(dir, name, role === undefined ? hosts : undefined);
        if (invocation.isDry(`issue the certificate of ${name} in ${dir}`)) return ExitCode.healthy;
        await writeCertificateFiles(files, issued);
        const details = { ...files, ...inspectCertificates(issued.cert)[0] };
        invocation.print.one('certificate', details, `${dir}/${name}.crt and ${dir}/${name}.key`);
        return ExitCode.healthy;
      }),
    );
  withDir(certs.command('renew'))
    .argument('<name>', 'the id of a node, or the name of a client')
    .argument('[hosts...]', 'host names and IP addresses that replace those of the node')
    .description('renew the certificate of a node or client; a running node reloads it')
    .action(
      act(async (name: string, hosts: string[], { dir }: Folder, command: Command) => {
        const invocation = Invocation.of(command, io);
        const files = fileNames(dir, name);
        const authority = readAuthority(dir, io.env);
        const cert = await readCertificateFile(files.certFile);
        checkHosts(dir, name, cert, hosts);
        const renewed = await renewCertificate({ authority, cert, ...(hosts.length > 0 && { hosts }) });
        await checkWritable(dir);
        if (invocation.isDry(`renew the certificate of ${name} in ${dir}`)) return ExitCode.healthy;
        await keepReplaced(dir, name, cert);
        await writeCertificateFiles(files, renewed, { replace: true });
        const details = { ...files, ...inspectCertificates(renewed.cert)[0] };
        const [before, after] = [cert, renewed.cert].map((pem) => inspectCertificates(pem)[0]?.hosts.join(', '));
        const change = hosts.length === 0 ? '' : ` for ${after}, in place of ${before}`;
        invocation.print.one('certificate', details, `${dir}/${name}.crt was renewed${change}`);
        return ExitCode.healthy;
      }),
    );
  withDir(certs.command('revoke'))
    .argument(
      '[certificates...]',
      'certificate files, or names, which include what renew has replaced; none: only write the list',
    )
    .description("add certificates to ca.crl, the list for every node's security.crl_file")
    .action(
      act(async (targets: string[], { dir }: Folder, command: Command) => {
        await revoke(targets, { dir, ...readAuthority(dir, io.env) }, Invocation.of(command, io));
        return ExitCode.healthy;
      }),
    );
  certs
    .command('inspect')
    .argument('<file>', '- is standard input')
    .description('show the names and validity of the certificates in a file')
    .action(
      act(async (file: string, _, command: Command) => {
        await using input = await regularFile(file, io);
        const found = inspectCertificates(await readCertificateFile(input.path));
        Invocation.of(command, io).print.rows('certificates', found, {
          columns: {
            subject: ({ subject }) => subject || null,
            'days left': ({ daysLeft }) => daysLeft,
            names: ({ hosts, uris = [] }) => [...hosts, ...uris].join(',') || null,
          },
          wide: {
            role: ({ role, user, isMonitor }) => (isMonitor ? 'monitor' : user === undefined ? role : 'user'),
            issuer: ({ issuer }) => issuer,
          },
        });
        const early = found.filter(({ notBefore }) => notBefore.getTime() > Date.now());
        for (const { subject, notBefore } of early) {
          const next = 'check the clocks of this machine and of the one that issued it';
          io.noteLine(`${subject || 'a certificate'} is not valid before ${notBefore.toISOString()}: ${next}`);
        }
        return early.length === 0 && found.every(({ daysLeft }) => daysLeft > 14)
          ? ExitCode.healthy
          : ExitCode.degraded;
      }),
    );
}
