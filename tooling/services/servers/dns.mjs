import { Resolver } from 'node:dns/promises';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** The domain that the server answers for. */
export const zone = 'raft.test';

const zoneFile = `${zone}.zone`;

/**
 * @param {number} serial
 * @param {readonly string[]} records
 */
function zoneText(serial, records) {
  const head = `$ORIGIN ${zone}.\n$TTL 1\n@ SOA ns admin ${serial} 60 60 60 1\n@ NS ns\nns A 127.0.0.1\n`;
  return `${head}${records.join('\n')}\n`;
}

/** @param {number} port */
async function servedSerial(port) {
  const resolver = new Resolver({ timeout: 1_000, tries: 1 });
  resolver.setServers([`127.0.0.1:${port}`]);
  try {
    return (await resolver.resolveSoa(zone)).serial;
  } catch {
    return undefined;
  }
}

/** BIND, with authority for `raft.test` and no others. @type {import('../catalog.mjs').Server} */
export const dns = {
  ports: 1,
  url: ({ ports: [port] }) => `127.0.0.1:${port}`,
  files: ({ ports: [port] }) => ({
    [zoneFile]: zoneText(1, []),
    'named.conf': `
      options {
        directory "."; pid-file none; session-keyfile none; lock-file none; managed-keys-directory ".";
        listen-on port ${port} { 127.0.0.1; }; listen-on-v6 { none; };
        // Each of these would contact other servers.
        recursion no; dnssec-validation no; notify no;
      };
      controls {};
      zone "${zone}" { type primary; file "${zoneFile}"; };`,
  }),
  args: () => ['-f', '-c', 'named.conf'],
  isReady: async ({ ports: [port] }) => (await servedSerial(port ?? 0)) !== undefined,
};

/**
 * Replaces the records of `raft.test`, and waits until they are served. Lines of a zone file, their names relative to the
 * zone: `_raft._tcp 1 SRV 0 0 7000 node-1`, `node-1 1 A 127.0.0.1`. Without a time to live: one second.
 * @param {import('../instance.mjs').Service} service
 * @param {readonly string[]} records
 */
export async function serveRecords(service, records) {
  const serial = ((await servedSerial(service.port)) ?? 0) + 1;
  const deadline = Date.now() + 60_000;
  for (let look = 0; (await servedSerial(service.port)) !== serial; look++) {
    if (Date.now() > deadline) throw new Error(`the DNS server does not take the new records:\n${service.log()}`);
    // BIND detects a new zone file by its mtime in seconds, so one reload may not be enough.
    if (look % 25 === 0) {
      writeFileSync(join(service.folder, zoneFile), zoneText(serial, records));
      service.signal('SIGHUP');
    }
    await sleep(20);
  }
}
