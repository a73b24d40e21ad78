# On top of compose.yaml: the example application instead of the plain server. See deploy/README.md.
x-example: &example
  entrypoint: [node, /app/dist/node.js, /etc/raft/node.yaml]

services:
  node-1: { <<: *example, ports: ["127.0.0.1:8001:8000"] }
  node-2: { <<: *example, ports: ["127.0.0.1:8002:8000"] }
  node-3: { <<: *example, ports: ["127.0.0.1:8003:8000"] }
