# What pages of the manual can use in `<!-- setup: … -->`. It runs in a network namespace of its own.
set -eo pipefail
exec 2>&1
trap 'echo "failed: $BASH_COMMAND"' ERR
ip link set lo up
for host in 1 2 3 4 5; do ip address add "10.0.0.$host/32" dev lo; done

# npx would find the same program, after half a second.
npx() { "$@"; }

# Repeats a command until it succeeds.
eventually() {
  for _ in $(seq 240); do
    "$@" >/dev/null 2>&1 && return
    sleep 0.25
  done
  "$@"
}

# The same, with the command's output.
when_ready() { eventually "$@" && "$@"; }

# Runs a member of joinCluster on `data`, with its admin API on port 8080. The argument is JavaScript that can use `kv`
# and `recipes`. `$member` is its process id.
start_member() {
  cat >fixture.mjs <<END
import { writeFileSync } from 'node:fs';
import * as recipes from '@raft/coordination';
import { joinCluster } from '@raft/node';
const { kv, stop } = await joinCluster({ dir: 'data', adminPort: 8080 });
process.once('SIGTERM', () => stop());
$1
writeFileSync('fixture.ready', '');
END
  rm -f fixture.ready
  node fixture.mjs &
  member=$!
  eventually test -e fixture.ready
}
