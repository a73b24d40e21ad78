# The manual is docs/guides/kubernetes.md.

# null: 3 at the installation, and later whatever `kubectl scale` has set.
replicas: null

image:
  # Required. Build it with deploy/Dockerfile.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
# Default: the image's entry point.
command: []
args: [/etc/raft/node.yaml]
env: []

# true: run the example application instead of the plain server. null: false at the installation, and an upgrade keeps what runs.
example: null
# The port of an application, behind the Service that has the release's name. Default: 8000 for the example, else none.
appPort: null

# etcd's protocol, on port 2379 of both Services. It needs `tls`, and admits clients by their certificates.
etcd:
  enabled: false

# The Service for clients.
service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  annotations: {}

# Merged over the chart's configuration file. The keys of `consensus` are in docs/reference/configuration.md.
config:
  consensus:
    discovery:
      auto_rejoin: true
      remove_unlisted_after: 15s

# SingleStack, PreferDualStack or RequireDualStack.
ipFamilyPolicy: SingleStack
# Default: 0.0.0.0 for SingleStack, otherwise '::'. An IPv6-only cluster needs '::'.
listenAddress: ""

persistence:
  size: 8Gi
  # Default: the cluster's default class.
  storageClass: ""
  # What happens to a pod's volume after scaling down: Retain or Delete. With Delete, scaling too far loses data.
  whenScaled: Retain

# A Secret with the keys cluster-secret, admin-token and metrics-token. Default: the chart generates one.
# Required with tools that run `helm template`.
existingSecret: ""

# HTTPS for the admin API and its clients. false: tokens and data cross the network in plain text.
# null: true, but the upgrade of a release that serves plain HTTP must choose, because its clients need the authority first.
adminTls: null

# The certificate. With neither `issuerRef` nor `existingSecret`, the chart makes an authority of its own.
tls:
  # Mutual TLS between the nodes, beside their secret. It implies `adminTls`, and cannot be turned on pod by pod.
  enabled: false
  # A cert-manager issuer that provides ca.crt, such as { name: my-ca, kind: ClusterIssuer }.
  issuerRef: {}
  # Instead of an issuer: a Secret with tls.crt, tls.key and ca.crt, for *.RELEASE-peers.NAMESPACE.svc.
  # Tools that run `helm template` need one of the two.
  existingSecret: ""
  # Further names in the certificate, such as that of a load balancer.
  dnsNames: []

# `required`: never two pods on one machine. `preferred`: also runs on fewer machines than pods.
antiAffinity: preferred
# With topology.kubernetes.io/zone, `antiAffinity` applies to zones instead of machines: see docs/guides/kubernetes.md#zones.
topologyKey: kubernetes.io/hostname
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}
# On every object, and on the pods.
commonLabels: {}

# Volumes and their mounts, as in a pod: for a key, or for `backup.directory`.
extraVolumes: []
extraVolumeMounts: []

# true: the pods run no node, so that `raft restore` and `raft recover` can work on their volumes.
maintenance: false

# A pod needs 256 MiB and eight times the map's quota, and at least 768Mi. So 1Gi gives a quota of 96 MiB. Set `limits.memory` too:
# a member sizes itself by it, and without it by the machine's memory. Before you add or lower it, compare the map's size with the new quota.
# If you set no limit, but the running pods have one that equals their memory request, the limit follows the request when you keep or
# raise it. Lowering the request removes that limit.
resources:
  requests: { cpu: 250m, memory: 1Gi }
runAsUser: 1000

# Longer than `autopilot.stabilization_time`, so that a pod that returned as a learner votes before an update stops the next.
minReadySeconds: 15
# A pod keeps serving this long after its deletion, until the Service no longer routes to it.
preStopSeconds: 5
terminationGracePeriodSeconds: 30
# How long a node may take to load its data.
startupSeconds: 600

serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}

# Only the cluster's own pods may then connect to the Raft port.
networkPolicy:
  enabled: false
  # NetworkPolicy peers that may reach each port; an empty list admits none. Default: the pods of this namespace.
  # Port 8080, for operators and Prometheus.
  adminFrom:
    - podSelector: {}
  # Port 8080 too, for programs that use @raft/client.
  clientFrom: []
  etcdFrom:
    - podSelector: {}
  appFrom:
    - podSelector: {}
