import { mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsCredentials } from '@raft/core';
import {
  issueCertificate,
  renewCertificate,
  type TlsFiles,
  type TlsFilesOptions,
  tlsFiles,
  writeCertificateFiles,
} from '@raft/security';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../tooling/vitest/eventually.ts';
import { expectMode, needs } from '../../../tooling/vitest/platform.ts';
import { issuerFrom } from '../src/certificates/issuer.js';
import { nameFields } from '../src/certificates/name-fields.js';
import * as readFiles from '../src/certificates/read-files.js';
import { makeCertificate } from '../src/certificates/sign.js';
import { validityOf } from '../src/certificates/validity.js';
import { sharedAuthority, sharedNode } from './support/authority.js';
import { temporaryDirectory } from './support/directory.js';
import { recordingLogger } from './support/logger.js';

// Key generation can be slow.
vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

const day = 24 * 60 * 60 * 1000;
let first: TlsCredentials;
let second: TlsCredentials;
let expired: TlsCredentials;

beforeAll(async () => {
  const authority = await sharedAuthority();
  const notBefore = new Date(Date.now() - 9.5 * day);
  [first, second, expired] = await Promise.all([
    sharedNode(),
    renewCertificate({ authority, cert: (await sharedNode()).cert, days: 20 }),
    issueCertificate({ authority, nodeId: 'node-1', days: 2, notBefore }),
  ]);
});

const filesIn = (directory: string) => ({
  certFile: join(directory, 'tls.crt'),
  keyFile: join(directory, 'tls.key'),
  caFile: join(directory, 'ca.crt'),
});

const replace = { replace: true };

async function place(credentials: TlsCredentials = first): Promise<ReturnType<typeof filesIn>> {
  const files = filesIn(temporaryDirectory());
  await writeCertificateFiles(files, credentials);
  return files;
}

function opened(options: TlsFilesOptions): TlsFiles {
  const source = tlsFiles(options);
  onTestFinished(() => source.close());
  return source;
}

describe('certificate files', () => {
  it('are written with the key readable by its owner only', async () => {
    const files = await place();
    expectMode(files.keyFile, 0o600);
    expect(readFileSync(files.caFile, 'utf8')).toBe(first.ca);
  });

  it('are overwritten only with replace', async () => {
    const files = await place();
    await expect(writeCertificateFiles(files, second)).rejects.toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: expect.stringContaining(`${files.keyFile} already exists`),
    });
    expect(readFileSync(files.keyFile, 'utf8')).toBe(first.key);
    await writeCertificateFiles(files, second, replace);
    expect(readFileSync(files.keyFile, 'utf8')).toBe(second.key);
    expectMode(files.keyFile, 0o600);
  });
});

describe('credentials from files', () => {
  it('are loaded synchronously, with their expiry', async () => {
    const source = opened(await place());
    expect(source.current).toEqual(first);
    expect(source.problem).toBeUndefined();
    expect(source.expiry()).toEqual([
      { subject: 'CN=node-1', notAfter: expect.any(Date), daysLeft: 364 },
      { subject: 'CN=Raft authority', notAfter: expect.any(Date), daysLeft: expect.any(Number) },
    ]);
  });

  it('are reloaded when the files are replaced, and notify listeners', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 10 });
    const told = vi.fn();
    source.onChange(told);
    await writeCertificateFiles(files, second, replace);
    await eventually(() => expect(source.current).toEqual(second));
    expect(told).toHaveBeenCalledTimes(1);
  });

  it('follow a link that is switched, as Kubernetes does with secrets', async ({ skip }) => {
    needs('symbolic links without a privilege')({ skip });
    const directory = temporaryDirectory();
    for (const [name, credentials] of Object.entries({ old: first, new: second })) {
      mkdirSync(join(directory, name));
      await writeCertificateFiles(filesIn(join(directory, name)), credentials);
    }
    symlinkSync('old', join(directory, '..data'));
    const source = opened({ ...filesIn(join(directory, '..data')), checkIntervalMs: 10 });
    symlinkSync('new', join(directory, 'next'));
    renameSync(join(directory, 'next'), join(directory, '..data'));
    await eventually(() => expect(source.current).toEqual(second));
  });

  it('stay in use while the new key does not match the certificate', async () => {
    const files = await place();
    const logger = recordingLogger();
    const source = opened({ ...files, checkIntervalMs: 10, logger });
    // Atomically: a partial file would give another error.
    writeFileSync(`${files.keyFile}.new`, second.key);
    renameSync(`${files.keyFile}.new`, files.keyFile);
    await eventually(() => expect(source.problem).toBeDefined());
    expect(source.problem).toMatchObject({
      code: 'RAFT_INVALID_CONFIG',
      message: `TLS credentials: the key in ${files.keyFile} does not belong to the certificate in ${files.certFile}`,
    });
    expect(source.current).toEqual(first);
    await writeCertificateFiles(files, second, replace);
    await eventually(() => expect(source.current).toEqual(second));
    expect(source.problem).toBeUndefined();
    expect(logger.lines).toEqual([
      expect.stringMatching(/^error: TLS credentials: the key in .* does not belong .* credentials stay in use$/),
      'info: TLS credentials were reloaded',
    ]);
  });

  it('have no problem any more once the earlier files are back', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 10 });
    await writeCertificateFiles(files, second, replace);
    await eventually(() => expect(source.current).toEqual(second));
    writeFileSync(files.keyFile, first.key);
    await eventually(() => expect(source.problem).toBeDefined());
    writeFileSync(files.keyFile, second.key);
    await eventually(() => expect(source.problem).toBeUndefined());
  });

  it.each([
    ['has taken', () => second],
    ['has rejected', () => ({ ...first, key: second.key })],
  ])('follow files that are put back just after a reload by hand %s others', async (_, others) => {
    const files = await place(expired);
    const source = opened({ ...files, checkIntervalMs: 200 });
    const put = ({ cert, key }: TlsCredentials): void => {
      writeFileSync(files.certFile, cert);
      writeFileSync(files.keyFile, key);
    };
    put(first);
    await eventually(() => expect(source.current).toEqual(first));
    put(others());
    await Promise.allSettled([source.reload()]);
    put(first);
    await eventually(() => expect([source.current, source.problem]).toEqual([first, undefined]));
  });

  it('are reloaded although a file is written again and again with the same content', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 20 });
    await writeCertificateFiles(files, second, replace);
    const timer = setInterval(() => writeFileSync(files.caFile, first.ca!), 1);
    await eventually(() => expect(source.current).toEqual(second)).finally(() => clearInterval(timer));
  });

  it('do not parse unchanged authorities again while the key is rejected', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 0 });
    const parse = vi.spyOn(readFiles, 'certificatesOfFile');
    onTestFinished(() => parse.mockRestore());
    writeFileSync(files.keyFile, second.key);
    await expect(source.reload()).rejects.toThrow('does not belong');
    expect(parse.mock.calls.map(([, path]) => path)).toEqual([files.certFile]);
  });

  it('stay in use when OpenSSL rejects the new key as too small', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 0 });
    const content = { subject: nameFields('node-1'), extensions: [], ...validityOf({}, 1) };
    const weak = await makeCertificate(content, 512, issuerFrom(await sharedAuthority()));
    await writeCertificateFiles(files, { ...first, ...weak }, replace);
    await expect(source.reload()).rejects.toThrow(`${files.certFile} and ${files.keyFile} cannot be used`);
    await expect(source.reload()).rejects.toThrow('key too small');
    expect(source.current).toEqual(first);
  });

  it('can be reloaded by hand', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 0 });
    expect(await source.reload()).toBe(false);
    await writeCertificateFiles(files, second, replace);
    expect(await source.reload()).toBe(true);
    expect(source.current).toEqual(second);
    writeFileSync(files.certFile, 'nothing');
    await expect(source.reload()).rejects.toThrow(`${files.certFile} contains no certificate`);
    expect(source.current).toEqual(second);
  });

  it('are not replaced by expired ones while they are valid', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 0 });
    await writeCertificateFiles(files, expired, replace);
    await expect(source.reload()).rejects.toThrow('the current one is still valid');
    expect(source.current).toEqual(first);
  });

  it('are logged if expired at start, and replaced by valid ones', async () => {
    const files = await place(expired);
    const logger = recordingLogger();
    const source = opened({ ...files, checkIntervalMs: 0, logger });
    expect(source.expiry()[0]?.daysLeft).toBe(-8);
    expect(logger.lines).toEqual([expect.stringContaining('error: the TLS certificate has expired')]);
    await writeCertificateFiles(files, first, replace);
    expect(await source.reload()).toBe(true);
  });

  it('notify every subscribed listener, even if one throws', async () => {
    const files = await place();
    const source = opened({ ...files, checkIntervalMs: 0 });
    const gone = vi.fn();
    const told = vi.fn();
    source.onChange(() => {
      throw new Error('no');
    });
    source.onChange(gone)();
    source.onChange(told);
    await writeCertificateFiles(files, second, replace);
    await source.reload();
    expect(gone).not.toHaveBeenCalled();
    expect(told).toHaveBeenCalledTimes(1);
  });

  it('are not reloaded after close, and never keep the process alive', async () => {
    const files = await place();
    const timers = (): number => process.getActiveResourcesInfo().filter((name) => name === 'Timeout').length;
    const before = timers();
    const open = opened({ ...files, checkIntervalMs: 10 });
    const closed = opened({ ...files, checkIntervalMs: 10 });
    expect(timers()).toBe(before);
    closed.close();
    await writeCertificateFiles(files, second, replace);
    await eventually(() => expect(open.current).toEqual(second));
    expect(closed.current).toEqual(first);
  });

  it('are rejected at start when a file is missing, with its path', async () => {
    const files = await place();
    expect(() => tlsFiles({ ...files, keyFile: '/nowhere/tls.key' })).toThrow('/nowhere/tls.key');
  });
});
