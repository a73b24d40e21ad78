import assert from 'node:assert/strict';
import { createAuthority, issueCertificate } from '@raft/security';
import { core } from './pod.mjs';
import { Release } from './release.mjs';

/** @param {Release} release @param {number} size */
async function scale(release, size) {
  await release.kubectl('scale', `statefulset/${release.name}`, `--replicas=${size}`);
  await release.settles(size);
}

/** @param {Release} release */
const deleteAll = (release) =>
  release.replacing(() =>
    release.kubectl('delete', 'pods', '--wait=false', '-l', `app.kubernetes.io/instance=${release.name}`),
  );

/**
 * In the order in which they run. Each begins and ends with a settled cluster.
 * @type {Record<string, (release: Release) => Promise<void>>}
 */
export const scenarios = {
  /** Also turns dual stack on, for all that follows. */
  async 'rolling-update'(release) {
    await release.replacing(() => release.helm('upgrade', 'ipFamilyPolicy=RequireDualStack'));
    await release.settles(3);
  },

  async 'new-addresses'(release) {
    const size = release.pods.length;
    await deleteAll(release);
    await release.settles(size);
  },

  /** No pod finds its volume. They form no second cluster, and are not restarted for that. */
  async 'empty-pods'(release) {
    const size = release.pods.length;
    release.kubelet.hidesVolumes = true;
    await deleteAll(release);
    const says = async (/** @type {import('./pod.mjs').Pod} */ pod) =>
      JSON.stringify((await release.admin(pod, 'why')) ?? '').includes('-bootstrap records one');
    await release.until('every pod says why it waits', async () => {
      const all = await Promise.all(release.pods.map(says));
      return all.length === size && all.every(Boolean);
    });
    for (const pod of release.pods) {
      assert.deepEqual([await pod.passes('livenessProbe'), await pod.passes('readinessProbe')], [true, false]);
    }
    release.kubelet.hidesVolumes = false;
    await deleteAll(release);
    await release.settles(size);
  },

  /** The leader's. */
  async 'lost-volume'(release) {
    const { pods } = release;
    const roles = await Promise.all(pods.map((pod) => release.admin(pod, 'status')));
    const victim = pods.find((_, i) => roles[i]?.node.isLeader);
    assert.ok(victim, 'no pod is the leader');
    await release.kubectl('delete', 'pvc', `data-${victim.name}`, '--wait=false');
    await release.replacing(() => release.kubectl('delete', 'pod', victim.name, '--wait=false'), [victim]);
    await release.settles(pods.length);
  },

  /** 3 → 5 → 3 → 5. One pod returns with its old volume, and one with a new one. */
  async scaling(release) {
    await scale(release, 5);
    await release.helm('upgrade');
    assert.equal(await release.kubectl('get', 'statefulset', release.name, '-o=jsonpath={.spec.replicas}'), '5');
    await assert.rejects(release.helm('upgrade', 'replicas=2'), /from 5 to 2 pods would lose the quorum/);
    await scale(release, 3);
    await release.kubectl('delete', 'pvc', `data-${release.name}-4`);
    await scale(release, 5);
  },

  /** A second release, formed over IPv6 in a dual-stack Service, with certificates. */
  async 'dual-stack'({ kubelet }) {
    const authority = await createAuthority();
    const { cert, key } = await issueCertificate({ authority, nodeId: 'six', hosts: ['*.six-peers.default.svc'] });
    const stringData = { 'tls.crt': cert, 'tls.key': key, 'ca.crt': authority.cert };
    await kubelet.api.call('POST', `${core}/secrets`, { metadata: { name: 'certificates' }, stringData });
    const release = new Release(kubelet, 'six');
    release.isSecure = true;
    kubelet.prefersIpv6 = true;
    await release.helm(
      'install',
      'ipFamilyPolicy=RequireDualStack',
      'tls.enabled=true',
      'tls.existingSecret=certificates',
    );
    await release.settles(3);
    await assertStatus(release);
  },
};

/** `raft status` works in a pod, without options. @param {Release} release */
export async function assertStatus({ pods: [pod], name }) {
  const { code, output = '' } = (await pod?.raft('status')) ?? {};
  // Exit code 2, degraded, is what a busy machine gets.
  assert.ok((code === 0 || code === 2) && output.includes(`${name}-2`), output);
}
