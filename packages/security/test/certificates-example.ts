import { createAuthority, issueCertificate, tlsFiles, writeCertificateFiles } from '@raft/security';

// Once, on a secure machine: a certificate authority, and a certificate for each node.
const authority = await createAuthority();
const files = { certFile: 'tls/node-1.crt', keyFile: 'tls/node-1.key', caFile: 'tls/ca.crt' };
await writeCertificateFiles(files, await issueCertificate({ authority, nodeId: 'node-1', hosts: ['127.0.0.1'] }));

// On the node, for tcpTransport({ tls: { credentials } }) or grpcTransport:
const credentials = tlsFiles(files);
for (const { subject, daysLeft } of credentials.expiry()) console.log(`${subject}: ${daysLeft} days left`);
