import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createAuthority, issueCertificate } from '@raft/security';
import { commitOf } from '../../compat/releases.mjs';
import { ask } from './http.mjs';
import { core } from './pod.mjs';
import { Release } from './release.mjs';
import { enterMaintenance, follow } from './runbook.mjs';

/** The commit whose chart ran the example application by default. */
const firstChart = commitOf('0.1.0');

/** @param {Release} release @param {number} size */
async function scale(release, size) {
  await release.kubectl('scale', `statefulset/${release.name}`, `--replicas=${size}`);
  await release.settles(size);
}

/** Stands in for a provisioner: only a bound claim of a class that allows it can be expanded. @param {Release} release */
async function bindExpandableVolumes({ kubelet: { api }, pods }) {
  const storageClass = { metadata: { name: 'expandable' }, provisioner: 'test', allowVolumeExpansion: true };
  await api.call('POST', '/apis/storage.k8s.io/v1/storageclasses', storageClass);
  for (const { name } of pods) {
    const claim = `${core}/persistentvolumeclaims/data-${name}`;
    await api.call('PATCH', claim, { spec: { storageClassName: 'expandable' } });
    await api.call('PATCH', `${claim}/status`, { status: { phase: 'Bound' } });
  }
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
    const certificate = () => release.kubelet.secret(`${release.name}-tls`);
    const first = await certificate();
    await release.replacing(() => release.helm('upgrade', 'ipFamilyPolicy=RequireDualStack'));
    await release.settles(3);
    assert.ok(release.pods.every(({ isSecure }) => isSecure));
    assert.deepEqual(await certificate(), first);
    await release.helm('upgrade', 'tls.dnsNames={raft.example}');
    const renewed = await certificate();
    assert.equal(renewed['ca.crt'], first['ca.crt']);
    assert.ok(new X509Certificate(renewed['tls.crt'] ?? '').checkHost('raft.example'));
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

  /** The manual's commands for scaling, an upgrade and a lost volume. */
  async 'routine-commands'(release) {
    await follow(release, 'scale');
    await release.settles(3);
    // The manual upgrades to the chart's default tag.
    await release.replacing(() => release.helm('upgrade', 'image.tag=older'));
    await release.settles(3);
    await release.replacing(() => follow(release, 'upgrade'));
    await release.settles(3);
    await release.replacing(() => follow(release, 'lost volume'), release.pods.slice(1, 2));
    await release.settles(3);
  },

  /** Back to a backup, by the runbook. */
  async restore(release) {
    const kept = [...release.acknowledged];
    await follow(release, 'backup');
    const [first] = release.pods;
    assert.ok(first && (await release.admin(first, 'apply', { type: 'set', payload: { key: 'later', value: 1 } })));
    await enterMaintenance(release);
    await follow(release, 'restore');
    release.expectSuccessor(kept);
    await release.replacing(() => follow(release, 'start'));
    await release.settles(3);
    for (const pod of release.pods) {
      assert.equal((await release.admin(pod, 'read', { query: { type: 'get', key: 'later' } })).value, null);
    }
  },

  /** Two of three volumes are lost. */
  async recovery(release) {
    const kept = [...release.acknowledged];
    // It makes sure that the survivor has these writes.
    await release.settles(3);
    const [survivor, ...lost] = release.pods;
    const names = lost.map(({ name }) => name);
    await release.kubectl('delete', 'pvc', '--wait=false', ...names.map((name) => `data-${name}`));
    await release.replacing(() => release.kubectl('delete', 'pod', '--wait=false', ...names), lost);
    await release.until(
      'the empty pods run, and there is no quorum',
      () => release.pods.filter(({ isStarted }) => isStarted).length === 3 && survivor?.isReady === false,
    );
    await follow(release, 'stale backup');
    await enterMaintenance(release);
    await follow(release, 'compare');
    await follow(release, 'recover');
    release.expectSuccessor(kept);
    await release.replacing(() => follow(release, 'start'));
    await release.settles(3);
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

  /** The manual's commands set `replicas`, which rules out `kubectl scale` in any later scenario. */
  async 'larger-volumes'(release) {
    await scale(release, 3);
    await bindExpandableVolumes(release);
    await assert.rejects(release.helm('upgrade', 'persistence.size=100Gi'), /Forbidden|immutable/);
    const { pods } = release;
    await follow(release, 'larger volumes');
    await release.settles(3);
    assert.ok(
      release.pods.every((pod) => pods.includes(pod)),
      'a pod was replaced',
    );
    const size = '-o=jsonpath={.spec.volumeClaimTemplates[0].spec.resources.requests.storage}';
    assert.equal(await release.kubectl('get', 'statefulset', release.name, size), '100Gi');
  },

  /** A release of the first chart keeps its data and the example application, until it is told to run the plain server. Its plain HTTP needs a decision. */
  async 'from-example'({ kubelet }) {
    const { root, folder } = kubelet;
    execFileSync('sh', ['-ec', `git archive ${firstChart} deploy/helm | tar -xC '${folder}'`], { cwd: root });
    const release = new Release(kubelet, 'old');
    await release.helmWith({ verb: 'install', chart: join(folder, 'deploy/helm/raft') }, 'image.tag=released');
    await release.settles(3);
    const statuses = async () => {
      const target = { host: release.pods[0]?.ip ?? '', port: 8_000, path: `/kv/${release.acknowledged[0]}` };
      const responses = [await ask(target), await ask({ ...target, token: await release.token('admin-token') })];
      return responses.map(({ status }) => status);
    };
    await assert.rejects(release.helm('upgrade', 'image.tag=new'), /Set adminTls=true/);
    await release.replacing(() => release.helm('upgrade', 'image.tag=new', 'adminTls=false'));
    await release.settles(3);
    assert.deepEqual(await statuses(), [401, 200]);
    await assertStatus(release);
    await release.helmWith({ verb: 'upgrade' }, 'image.tag=new', 'adminTls=false');
    assert.equal(await release.kubectl('get', 'service', 'old', '-o=jsonpath={.spec.ports[*].name}'), 'app admin');
    await release.replacing(() => release.helm('upgrade', 'example=false', 'adminTls=true'));
    await release.settles(3);
    await assertStatus(release);
    assert.deepEqual(await statuses(), [0, 0]);
    await release.replacing(() => release.kubectl('scale', 'statefulset/old', '--replicas=0'));
  },

  /** Another release, formed over IPv6 in a dual-stack Service, with certificates and etcd's protocol. */
  async 'dual-stack'({ kubelet }) {
    const authority = await createAuthority();
    const { cert, key } = await issueCertificate({ authority, nodeId: 'six', hosts: ['*.six-peers.default.svc'] });
    const stringData = { 'tls.crt': cert, 'tls.key': key, 'ca.crt': authority.cert };
    await kubelet.api.call('POST', `${core}/secrets`, { metadata: { name: 'certificates' }, stringData });
    const release = new Release(kubelet, 'six');
    kubelet.prefersIpv6 = true;
    await release.helm(
      'install',
      'ipFamilyPolicy=RequireDualStack',
      'tls.enabled=true',
      'tls.existingSecret=certificates',
      'etcd.enabled=true',
    );
    await release.settles(3);
    await assertStatus(release);
    for (const { ip } of release.pods) {
      const socket = connect(2_379, ip);
      await once(socket, 'connect');
      socket.destroy();
    }
  },
};

/** Ends the release by the manual. Nothing of it remains. @param {Release} release */
export async function discard(release) {
  await release.replacing(() => follow(release, 'discard'));
  const selector = `app.kubernetes.io/instance=${release.name}`;
  assert.equal(await release.kubectl('get', 'pvc,configmap,statefulset', '-o=name', '-l', selector), '');
}

/** `raft status` works in a pod, without options. @param {Release} release */
export async function assertStatus({ pods: [pod], name }) {
  const { code, output = '' } = (await pod?.exec('raft', 'status')) ?? {};
  // Exit code 2, degraded, is what a busy machine gets.
  assert.ok((code === 0 || code === 2) && output.includes(`${name}-2`), output);
}
