import { createSocket } from 'node:dgram';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serveRecords, startService } from '../../services/index.mjs';
import { ipv4, ipv6, nameServers } from './network.mjs';

const raftPort = 7000;
const ttlSeconds = 5;
const headerBytes = 12;

/** A search domain that stands for one which is forwarded to another server. */
export const outerDomain = 'outer';

/** BIND without an upstream, behind a relay that can delay, drop or fail the hosts' queries. */
export class NameService {
  /** @type {'working' | 'silent' | 'failing'} */
  state = 'working';
  /** The hosts whose names get no response. @type {string[]} */
  silentFor = [];
  delayMs = 0;
  /** The further delay for names in `outerDomain`. */
  outerDelayMs = 0;
  #server;
  #network;

  /** @param {import('./network.mjs').Network} network */
  static async start(network) {
    const server = await startService('dns');
    // With an empty root zone, any other name is NXDOMAIN, as it is for a real resolver. BIND would refuse the query otherwise.
    writeFileSync(
      join(server.folder, 'root.zone'),
      '$TTL 1\n. SOA ns. admin. 1 60 60 60 1\n. NS ns.\nns. A 127.0.0.1\n',
    );
    appendFileSync(join(server.folder, 'named.conf'), '\nzone "." { type primary; file "root.zone"; };\n');
    return new NameService(server, network);
  }

  /** @param {import('../../services/index.mjs').Service} server @param {import('./network.mjs').Network} network */
  constructor(server, network) {
    this.#server = server;
    this.#network = network;
    this.#relay(createSocket('udp4').bind(53, ipv4(nameServers.working)));
    this.#relay(createSocket('udp6').bind(53, ipv6(nameServers.working)));
    // An open port, so that a query times out and is not refused.
    createSocket('udp4').bind(53, ipv4(nameServers.dead));
  }

  /**
   * Replaces all records: each host gets its name, and the service `members` has their A and SRV records.
   * @param {string[]} hosts
   */
  publish(hosts) {
    const records = hosts.flatMap((host) => [
      `_raft._tcp.members ${ttlSeconds} SRV 0 0 ${raftPort} ${host}`,
      ...this.#network
        .addressesOf(this.#network.numberOf(host))
        .flatMap((address) =>
          [host, 'members'].map((name) => `${name} ${ttlSeconds} ${address.includes(':') ? 'AAAA' : 'A'} ${address}`),
        ),
    ]);
    return serveRecords(this.#server, [...records, 'database A 192.0.2.1']);
  }

  /** @param {import('node:dgram').Socket} socket */
  #relay(socket) {
    socket.on('message', (query, from) => {
      // The callback drops the error of a host that has gone.
      const respond = (/** @type {Buffer} */ response) => socket.send(response, from.port, from.address, () => {});
      if (this.state === 'silent' || this.silentFor.includes(firstLabelOf(query))) return;
      if (this.state === 'failing') return respond(serverFailureOf(query));
      const delayMs = this.delayMs + (query.includes(`${outerDomain}\0`, headerBytes) ? this.outerDelayMs : 0);
      const upstream = createSocket('udp4');
      upstream.once('message', (response) => {
        upstream.close();
        setTimeout(respond, delayMs, response);
      });
      upstream.send(query, this.#server.port, '127.0.0.1');
    });
  }
}

/** The question follows the header, and each of its labels follows its length (RFC 1035 §4.1.2). @param {Buffer} query */
const firstLabelOf = (query) =>
  query.toString('latin1', headerBytes + 1, headerBytes + 1 + query.readUInt8(headerBytes));

/** The query with the flags of a response, and the code SERVFAIL (RFC 1035 §4.1.1). @param {Buffer} query */
function serverFailureOf(query) {
  const response = Buffer.from(query);
  response.writeUInt16BE(0x8182, 2);
  return response;
}
