# Three nodes on one machine. See deploy/README.md.
name: raft

x-image: &image
  build: { context: ../.., dockerfile: deploy/Dockerfile }
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]

x-node: &node
  <<: *image
  depends_on:
    certs: { condition: service_completed_successfully }
  restart: unless-stopped
  stop_grace_period: 15s
  healthcheck:
    test: [CMD, node, -e, "fetch('https://127.0.0.1:8080/consensus/readyz').then((r) => process.exit(r.ok ? 0 : 1))"]
    interval: 5s
    start_period: 60s

x-environment: &environment
  CLUSTER_SECRET: ${CLUSTER_SECRET:?set it in .env}
  RAFT_TOKEN: ${RAFT_TOKEN:?set it in .env}
  # For `raft` in a container, and for the health check.
  RAFT_CACERT: /run/raft/certs/ca.crt
  NODE_EXTRA_CA_CERTS: /run/raft/certs/ca.crt

services:
  # Makes the admin API's certificate, or renews it. The volume is mounted where the image's user may write.
  certs:
    <<: *image
    entrypoint:
      - sh
      - -ec
      - |
        test -f ca.crt || raft certs init --dir .
        test -f admin.crt && exec raft certs renew admin --dir .
        raft certs issue admin node-1 node-2 node-3 localhost 127.0.0.1 --dir .
    volumes: ["certs:/var/lib/raft"]
  node-1:
    <<: *node
    environment: { <<: *environment, NODE_ID: node-1 }
    volumes: ["node-1:/var/lib/raft", "./node.yaml:/etc/raft/node.yaml:ro", "certs:/run/raft/certs:ro"]
    ports: ["127.0.0.1:8201:8080"]
  node-2:
    <<: *node
    environment: { <<: *environment, NODE_ID: node-2 }
    volumes: ["node-2:/var/lib/raft", "./node.yaml:/etc/raft/node.yaml:ro", "certs:/run/raft/certs:ro"]
    ports: ["127.0.0.1:8202:8080"]
  node-3:
    <<: *node
    environment: { <<: *environment, NODE_ID: node-3 }
    volumes: ["node-3:/var/lib/raft", "./node.yaml:/etc/raft/node.yaml:ro", "certs:/run/raft/certs:ro"]
    ports: ["127.0.0.1:8203:8080"]

volumes:
  certs:
  node-1:
  node-2:
  node-3:
