# Three nodes on one machine. See deploy/README.md.
name: raft

x-node: &node
  build: { context: ../.., dockerfile: deploy/Dockerfile }
  restart: unless-stopped
  stop_grace_period: 15s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  healthcheck:
    test: [CMD, node, -e, "fetch('http://127.0.0.1:8080/consensus/readyz').then((r) => process.exit(r.ok ? 0 : 1))"]
    interval: 5s
    start_period: 60s

x-secrets: &secrets
  CLUSTER_SECRET: ${CLUSTER_SECRET:?set it in .env}
  RAFT_TOKEN: ${RAFT_TOKEN:?set it in .env}

services:
  node-1:
    <<: *node
    environment: { <<: *secrets, NODE_ID: node-1 }
    volumes: ["node-1:/var/lib/raft", "./node.yaml:/etc/raft/node.yaml:ro"]
    ports: ["127.0.0.1:8201:8080"]
  node-2:
    <<: *node
    environment: { <<: *secrets, NODE_ID: node-2 }
    volumes: ["node-2:/var/lib/raft", "./node.yaml:/etc/raft/node.yaml:ro"]
    ports: ["127.0.0.1:8202:8080"]
  node-3:
    <<: *node
    environment: { <<: *secrets, NODE_ID: node-3 }
    volumes: ["node-3:/var/lib/raft", "./node.yaml:/etc/raft/node.yaml:ro"]
    ports: ["127.0.0.1:8203:8080"]

volumes:
  node-1:
  node-2:
  node-3:
