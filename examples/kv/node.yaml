# The settings of node-1. For another member, a second file or RAFT_… variables override them.
http:
  host: 127.0.0.1
  port: 8090

consensus:
  node_id: node-1
  cluster_id: kv
  bind_addr: 127.0.0.1
  app_url: http://127.0.0.1:8090 # where followers forward writes while this member is the leader

  peers:
    - { id: node-1, address: 127.0.0.1, port: 8180 }
    - { id: node-2, address: 127.0.0.1, port: 8181 }
    - { id: node-3, address: 127.0.0.1, port: 8182 }

  transport:
    type: grpc
  security:
    enable_mtls: true
    cert_file: certs/node-1.crt
    key_file: certs/node-1.key
    ca_file: certs/ca.crt
  storage:
    type: level
    path: data/node-1
  admin_api:
    bind_addr: 127.0.0.1 # any other address needs enable_auth
    bind_port: 8080
  observability:
    metrics: { enabled: true }
    tracing: { enabled: true }
    logging: { level: info }
