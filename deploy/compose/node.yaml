# Only the example application reads this section.
http:
  host: 0.0.0.0
consensus:
  node_id: ${NODE_ID}
  cluster_id: example
  bind_addr: 0.0.0.0
  bind_port: 7000
  peers: ["node-1:7000", "node-2:7000", "node-3:7000"]
  storage:
    path: /var/lib/raft/data
  security:
    cluster_secret: ${CLUSTER_SECRET}
  admin_api:
    bind_addr: 0.0.0.0
    advertise_url: https://${NODE_ID}:8080
    tls:
      cert_file: /run/raft/certs/admin.crt
      key_file: /run/raft/certs/admin.key
    enable_auth: true
    api_key: ${RAFT_TOKEN}
