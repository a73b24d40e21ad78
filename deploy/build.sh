#!/bin/sh
# Builds the server and the example application into a new directory that needs only Node.js 26 or newer:
#
#   deploy/build.sh DIRECTORY
#
# The `raft` command is DIRECTORY/node_modules/@raft/cli/dist/cli.js, and the example DIRECTORY/dist/node.js.
set -eu
target=$(realpath -m "${1:?usage: deploy/build.sh DIRECTORY}")
if [ -e "$target" ]; then
  echo "$target exists already: choose a new directory" >&2
  exit 1
fi
cd "$(dirname "$0")/.."

npm run --silent build
npm run --silent pnpm -- --filter @raft/cluster deploy --legacy --prod "$target"

# Not needed at run time.
cd "$target"
rm -rf src test
find . -type f \( -name '*.map' -o -name '*.d.ts' -o -name '*.d.mts' -o -name '*.d.cts' -o -name '*.tsbuildinfo' \) -delete
find . -xtype l -delete
chmod +x node_modules/@raft/cli/dist/cli.js
