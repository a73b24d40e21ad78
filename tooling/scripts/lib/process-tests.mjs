/** The suites of the storage kit that kill or trace a child process. */
const childProcessSuites = /(: killed while it writes|: system calls| > other processes) > /;
const all = /^/;

/**
 * The tests of real processes, by file and full name. They wait in real time for servers or nodes that they start, so a busy
 * machine can fail them; CI reruns these and no others. A test that only runs a command to its end does not belong here.
 * @type {Readonly<Record<string, RegExp>>}
 */
export const processTests = {
  'apps/cluster/test/certificates.test.ts': all,
  'apps/cluster/test/demo.test.ts': all,
  'apps/cluster/test/formation.test.ts': all,
  'apps/cluster/test/kill.test.ts': all,
  'apps/cluster/test/observability/observability.test.ts': all,
  'apps/cluster/test/start.test.ts': all,
  'apps/dashboard/test/console.test.ts': all,
  'packages/cli/test/dev.test.ts': all,
  'packages/cli/test/etcd.test.ts': all,
  'packages/cli/test/program.test.ts': all,
  'packages/config/test/discovery.test.ts': /^discovery\.type: (consul|etcd) > /,
  'packages/config/test/discovery-tls.test.ts': all,
  'packages/config/test/postgres.test.ts': /^storage\.type: postgres > /,
  'packages/discovery-consul/test/consul.test.ts': /^with a real /,
  'packages/discovery-dns/test/dns.test.ts': /^with a real /,
  'packages/discovery-etcd/test/etcd.test.ts': /^with a real /,
  'packages/discovery-k8s/test/k8s.test.ts': /^with a real /,
  'packages/etcd-api/test/clients.test.ts': all,
  'packages/etcd-api/test/differential.test.ts': all,
  'packages/security/test/encryption/conformance.test.ts': childProcessSuites,
  'packages/storage-level/test/conformance.test.ts': childProcessSuites,
  'packages/storage-lmdb/test/conformance.test.ts': childProcessSuites,
  'packages/storage-postgres/test/conformance.test.ts': all,
  'packages/storage-postgres/test/durability.test.ts': all,
  'packages/storage-postgres/test/faults.test.ts': all,
  'packages/storage-sqlite/test/conformance.test.ts': childProcessSuites,
  'tooling/test/bench/run.test.ts': all,
  'tooling/test/deploy/rolling-deploy.test.ts': all,
  'tooling/test/services.test.ts': all,
  'tooling/test/slow-disk/stores.test.ts': all,
};

/** @param {{ file: string, name: string }} test */
export const isProcessTest = ({ file, name }) => processTests[file]?.test(name) === true;
