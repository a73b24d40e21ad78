# The server: `raft start`. The example application is in the image too, as /app/dist/node.js.
# From the repository's root:
#
#   docker build -f deploy/Dockerfile -t raft:0.15.0 .

FROM node:26-bookworm AS build
WORKDIR /src
COPY . .
RUN deploy/build.sh /app

FROM node:26-bookworm-slim
COPY --from=build /app /app
RUN ln -s /app/node_modules/@raft/cli/dist/cli.js /usr/local/bin/raft && install -d -o 1000 -g 1000 /var/lib/raft
ENV NODE_ENV=production
# As under systemd, so that a relative storage.path may be created here.
ENV STATE_DIRECTORY=/var/lib/raft
WORKDIR /var/lib/raft
USER 1000:1000
EXPOSE 7000 8080
ENTRYPOINT ["raft", "start", "--config"]
CMD ["/etc/raft/node.yaml"]
