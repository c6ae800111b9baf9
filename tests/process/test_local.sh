#!/bin/bash
# Tests errors of cluster/local. If a port is in use, or a directory was removed while its nodes ran, it prints one line with the address
# and the pid. Needs conclave and conclaved in CONCLAVE_BIN_DIR.
set -euo pipefail

# shellcheck source=tests/process/support/ports.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/ports.sh"

: "${CONCLAVE_BIN_DIR:?where the programs are}"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
directory=$(mktemp -d)
free_base {,10,20}{1,2,3}
orphans=()
failures=0
unset CONCLAVE_ENDPOINTS CONCLAVE_KEY NOTIFY_SOCKET

finish() {
    local pid
    "$here/cluster/local" --dir "$directory/one" down >/dev/null 2>&1 || true
    "$here/cluster/local" --dir "$directory/two" down >/dev/null 2>&1 || true
    for pid in "${orphans[@]}"; do
        kill -9 "$pid" 2>/dev/null || true
    done
    rm -rf "$directory"
}
trap finish EXIT

check() { # WHAT, then a command that must succeed
    local what=$1
    shift
    if "$@"; then
        printf 'ok - %s\n' "$what"
    else
        printf 'not ok - %s\n  it said: %s\n' "$what" "$said"
        failures=$((failures + 1))
    fi
}

up() { # NAME FLAG...: its exit status in $status, standard error in $said
    status=0
    said=$("$here/cluster/local" up --dir "$directory/$1" --port "$base" "${@:2}" 2>&1 >/dev/null) || status=$?
}

# Returns 0 if the error names the HTTP port of a node, which the node opens first, and the process that uses it. Any node may fail first.
# A node hides its open files, so finding the process needs CAP_SYS_PTRACE. Root has that, except in a container.
holds_port() {
    local n holder
    for n in 1 2 3; do
        holder=" (by the process with pid ${orphans[n - 1]})"
        readlink "/proc/${orphans[n - 1]}/fd/0" >/dev/null || holder=''
        if [[ $status != 0 && $said == *"127.0.0.1:$((base + 200 + n)): it is in use$holder"* ]]; then
            return 0
        fi
    done
    return 1
}

export CONCLAVE_CA=$directory/other-cluster.pem
up one --nodes 3
check "up succeeds, whichever cluster the environment is for" test "$status" = 0
eval "$("$here/cluster/local" --dir "$directory/one" env)"
check "env makes conclave use this one" "$CONCLAVE_BIN_DIR/conclave" poll list

# Without these files, the directory is like one of an earlier release.
rm "$directory"/one/{reader.key,reader.announced,node1.log}
said=$("$here/cluster/local" --dir "$directory/one" up)
check "up tries to start node 1 only once" test "$(grep -cE '^node 1 (started|runs already)' <<<"$said")" = 1
rm "$directory"/one/{reader.key,node1.log}
check "a gateway starts in a directory without a reader key" "$here/cluster/local" --dir "$directory/one" restart gateway1
conclave() { "$CONCLAVE_BIN_DIR/conclave" "$@" >/dev/null; }
conclave cluster set --reads members
conclave key new ada --key "$directory/ada.key"
conclave member admit ada --public-key "$directory/ada.key" --role chair
conclave member revoke chair --key "$directory/ada.key"
check "it reads without the founder's key" conclave member list --key "$directory/ada.key" --endpoint "http://127.0.0.1:$((base + 250))"
install -D -m 600 "$directory/ada.key" "$directory/config/conclave/key"
said=$(env -u CONCLAVE_KEY XDG_CONFIG_HOME="$directory/config" "$CONCLAVE_BIN_DIR/conclave" notify --serve --state "$directory/mailer" 2>&1) || true
check "a mailer warns if it has only its user's key" grep -q 'key of its own' <<<"$said"
said=$(script --quiet --command "'$here/cluster/local' --dir '$directory/one' wipe" /dev/null <<<n)
check "wipe asks at a terminal" grep -q 'nothing was deleted' <<<"$said"
said=$("$here/cluster/local" --dir "$directory/one" wipe 2>&1 >/dev/null)
check "in a script it keeps a backup, and says where" conclave backup inspect "${said##* is in }/backup"
up one
unset CONCLAVE_ENDPOINTS CONCLAVE_KEY
kill -STOP "$(cat "$directory/one/node1.pid")"
check "stop ends a paused node" timeout 20 "$here/cluster/local" --dir "$directory/one" stop 1
up one
check "up again starts it, and is harmless for the others" test "$status" = 0
mapfile -t orphans < <(cat "$directory"/one/{node?,trustee?,web}.pid)

up two --nodes 3
check "a port in use is named, with the process that has it" holds_port

until rm -rf "$directory/one"; do :; done # the nodes may make a file meanwhile
up one --nodes 3
check "so it is after the directory was removed while the nodes ran" holds_port

[ "$failures" -eq 0 ]
