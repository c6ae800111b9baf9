#!/bin/bash
# Tests conclaved's errors at the start, which have one line and an exit status each, and its signals. Needs conclave (for the genesis file)
# and conclaved in CONCLAVE_BIN_DIR.
set -euo pipefail

# shellcheck source=tests/process/support/check.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/check.sh"
# shellcheck source=tests/process/support/ports.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/ports.sh"

bin=${CONCLAVE_BIN_DIR:?where the programs are}
directory=$(mktemp -d)
free_base 0 1 2 3
pids=()
unset CONCLAVE_ENDPOINTS CONCLAVE_KEY NOTIFY_SOCKET

finish() {
    local pid
    for pid in "${pids[@]}"; do
        kill -9 "$pid" 2>/dev/null || true
    done
    rm -rf "$directory"
}
trap finish EXIT

# Runs conclaved to its end: its exit status in $status, standard error in $line.
run() {
    status=0
    line=$(timeout 120 "$bin/conclaved" "$@" 2>&1 >"$directory/out") || status=$?
}

said() { # STATUS PATTERN: one line, of this form, and this exit status
    # shellcheck disable=SC2053 # $2 is a pattern
    if [[ $status == "$1" && $line == $2 && $line != *$'\n'* ]]; then
        return 0
    fi
    printf '  exit %s: %s\n  wanted %s: %s\n' "$status" "$line" "$1" "$2"
    return 1
}

wait_for() { # SECONDS COMMAND...
    local end=$((SECONDS + $1))
    shift
    until "$@" 2>/dev/null; do
        [[ $SECONDS -lt $end ]] || return 1
        sleep 0.05
    done
}

start() { # NAME FLAG...: in the background, logging to NAME.log; its pid in $pid
    local name=$1
    shift
    "$bin/conclaved" --log-file "$directory/$name.log" "$@" 2>"$directory/$name.err" &
    pid=$!
    pids+=("$pid")
}

has_line() { # FILE TEXT
    grep -qF -- "$2" "$directory/$1"
}

started() { # NAME: the last start in its log was followed by "started"
    has_line "$1.log" 'msg="started"'
}

ended_with() { # PID STATUS
    local got=0
    wait "$1" 2>/dev/null || got=$?
    [[ $got == "$2" ]] || { printf '  exit %s, wanted %s\n' "$got" "$2"; return 1; }
}

make_cluster() { # NAME PEER_PORT CLIENT_PORT
    "$bin/conclave" init --name "$1" --chair alice --key "$directory/alice.key" --out "$directory/$1" \
        --reads public --node "1=127.0.0.1:$2,127.0.0.1:$3" >"$directory/init.out" 2>&1 ||
        { cat "$directory/init.out"; exit 1; }
}

make_cluster here "$base" $((base + 1))
make_cluster there $((base + 2)) $((base + 3))
data=$directory/data
genesis=$directory/here/genesis

# --- Errors at the start ---
run --node-id 1 --data-dir "$data" --check-config
check 'a right configuration is checked in silence' said 0 ''
check 'a check makes nothing' test ! -e "$data"
install -m 644 "$directory/here/node1.key" "$directory/open.key"
run --node-id 1 --data-dir "$data" --node-key "$directory/open.key" --check-config
check 'a node key that others may read' said 2 "conclaved: $directory/open.key: others than its owner may read or write it (chmod 600)*"
run --node-id 1 --data-dir "$data" --node-key "$directory/here/node1.key" --check-config
check 'a node key as it should be' said 0 ''
run --node-id 1 --data-dir "$data"
check 'no data and no genesis' said 2 "conclaved: $data holds no data: start a node of a new cluster with --bootstrap *"
run --node-id 2 --data-dir "$data" --bootstrap "$genesis"
check 'a node that is not in the genesis' said 2 "conclaved: --node-id: node id 2 is not in $genesis, whose nodes are 1"
# conclave init does not create such a genesis, so the test's own client does.
packages=$(cd "$(dirname "$0")" && pwd)/second-client
"$packages/../../../tools/dev/node-packages" "$packages"
mkdir "$directory/far"
node --input-type=module - "$packages/client.mjs" "$base" >"$directory/far/genesis" <<'SCRIPT'
const [client, base] = process.argv.slice(2);
const { newKey, signCommand } = await import(client);
const key = newKey();
const nodes = [[1, `192.0.2.1:${base}`, `127.0.0.1:${Number(base) + 1}`, Buffer.alloc(32, 1)]];
const body = { name: 'far', nodes, chair: { id: 'alice', key: key.publicKey }, created: BigInt(Date.now()) };
const command = signCommand({ cluster: Buffer.alloc(16), author: 'alice', seed: key.seed, kind: 'genesis', body });
console.log(`conclave-genesis-v1 ${Buffer.from(command).toString('base64url')}`);
SCRIPT
run --node-id 1 --data-dir "$directory/distant" --bootstrap "$directory/far/genesis"
check 'a genesis with an address that is not loopback' said 2 \
    "conclaved: $directory/far/genesis: node 1: \"192.0.2.1:$base\" is not a loopback address: *"
check 'which has made nothing' test ! -e "$directory/distant"
run --node-id 1 --data-dir "$directory/distant" --bootstrap "$directory/far/genesis" \
    --listen-peer "127.0.0.1:$base" --check-config
check 'but a setting may say where it listens' said 0 ''
run --node-id 1 --data-dir "$data" --bootstrap "$directory/alice.key"
check 'a file that is no genesis' said 2 "conclaved: $directory/alice.key:1: expected \"conclave-genesis-v1\" *"
printf '[node]\nid = 1\n[lgo]\n' >"$directory/bad.ini"
run --config "$directory/bad.ini"
refused=$line
check 'a slip in the file' said 2 "conclaved: $directory/bad.ini:3: there is no section \[lgo\] (did you mean \"log\"?)"
run --config "$directory/bad.ini" --check-config
check 'the check says the same as the start' test "$status $line" = "2 $refused"
run --nonsense
check 'a flag that is not there' said 2 'conclaved: --nonsense: there is no such flag*'

# --- Running ---
http=127.0.0.1:$((base + 2))
start one --node-id 1 --data-dir "$data" --bootstrap "$genesis" --http-address "$http" --node-key "$directory/here/node1.key"
one=$pid
check 'starts' wait_for 120 started one
run --node-id 1 --data-dir "$data" --http-address "$http"
check 'a second process for the directory' said 1 "conclaved: $data is in use by another conclaved (pid $one)"
rm "$data/LOCK" "$data/log/owner.lock"
run --node-id 1 --data-dir "$data"
check 'also when its lock files were deleted' said 1 "conclaved: $data is in use by another conclaved (pid unknown)"
run --node-id 1 --data-dir "$directory/data2" --bootstrap "$genesis" --log-level warn
holder=" (by the process with pid $one)"
[[ $(id -u) == 0 ]] || holder='' # only root can find the process, because a node hides its open files from other processes of its user
check 'a port in use names its holder' said 1 "conclaved: 127.0.0.1:$base is in use$holder"
run --node-id 1 --data-dir "$directory/data2" --bootstrap "$directory/there/genesis"
check 'the genesis of another cluster' said 2 "conclaved: $directory/data2 holds data of the cluster *"

mv "$directory/one.log" "$directory/one.log.1"
kill -HUP "$one"
check 'SIGHUP opens the log file anew' wait_for 120 has_line one.log 'the log file was reopened'

mv "$data/log/data.mdb" "$data/log/elsewhere"
check 'a deleted data file is noticed' wait_for 120 has_line one.log 'the data files were deleted or replaced'
mv "$data/log/elsewhere" "$data/log/data.mdb"
check 'and that it is back' wait_for 120 has_line one.log 'the data files are in their place again'

export CONCLAVE_KEY=$directory/alice.key
conclave() { "$bin/conclave" --endpoint "127.0.0.1:$((base + 1))" "$@" >"$directory/conclave.out" 2>&1; }
check 'takes a command' conclave member update alice --name Alice
for _ in {1..100}; do # the node may still be writing this file after the last command
    rm -f "$data/checkpoint.new"
    ! mkdir "$data/checkpoint.new" 2>/dev/null || break
done
check 'takes another one' conclave member update alice --name Alice
check 'a signature that cannot be stored names file and reason' \
    wait_for 20 has_line one.log "file=$data/checkpoint reason=\"Is a directory\""
rmdir "$data/checkpoint.new"
kill -TERM "$one"
check 'SIGTERM ends it with 0' ended_with "$one" 0
check 'and leaves the state clean' test "$(head -n 1 "$data/state/TRUST")" = clean
check 'nothing was said on standard error' test ! -s "$directory/one.err"

# Test SIGHUP during the start. The node reads its configuration from a pipe, and waits until the pipe is closed.
mkfifo "$directory/early.ini"
start early --config "$directory/early.ini"
exec 3>"$directory/early.ini"
kill -HUP "$pid"
(printf '[node]\nid = 1\ndata_dir = %s\n' "$data" >&3) || true
exec 3>&-
check 'SIGHUP does not end a node that reads its configuration' wait_for 120 started early
check 'and the log file is opened anew' has_line early.log 'the log file was reopened'
kill -TERM "$pid"
check 'which SIGTERM ends' ended_with "$pid" 0

"$bin/conclaved" --log-file "$directory/closed.log" --node-id 1 --data-dir "$data" <&- >&- 2>&- &
pid=$!
pids+=("$pid")
check 'starts with closed standard files' wait_for 120 started closed
if [[ -r /proc/$pid/fd ]]; then
    check 'whose numbers no other file gets' \
        test "$(readlink "/proc/$pid/fd/0" "/proc/$pid/fd/1" "/proc/$pid/fd/2" | sort -u)" = /dev/null
else
    printf 'skipped: the numbers of the standard files: only root may list the open files of a node\n'
fi
kill -TERM "$pid"
check 'and stops' ended_with "$pid" 0

as=(unshare --map-root-user --mount)
if "${as[@]}" mount -t tmpfs none /dev 2>/dev/null; then # needs a mount namespace, for an empty /dev
    check 'needs no /dev/null if they are open' \
        "${as[@]}" bash -c "mount -t tmpfs none /dev && exec '$bin/conclaved' --version"
fi

# --- Restarts: with the same genesis, after a kill, and after a crash of an earlier release ---
start two --node-id 1 --data-dir "$data" --bootstrap "$genesis"
check 'the same genesis again is harmless' wait_for 120 started two
check 'and is said' has_line two.log 'bootstrapped already with this genesis'
kill -9 "$pid"
check 'killed' ended_with "$pid" 137
start three --node-id 1 --data-dir "$data"
check 'starts after a kill' wait_for 120 started three
check 'without making the state anew' eval '! has_line three.log "rebuilt from the log"'
kill -INT "$pid"
check 'SIGINT ends it with 0' ended_with "$pid" 0
printf '00000000-0000-0000-0000-000000000000\n' >"$data/state/TRUST"
start four --node-id 1 --data-dir "$data"
check 'starts with a state that was not synced' wait_for 120 started four
check 'and says that the state is made anew' has_line four.log 'rebuilt from the log'
check 'and still has what was acknowledged' wait_for 120 conclave member show alice
check 'all of it' has_line conclave.out Alice
kill -TERM "$pid"
check 'stops' ended_with "$pid" 0

# --- A service with its own user, and files of root in its data directory ---
if [[ $(id -u) == 0 ]] && type -P setpriv >/dev/null; then
    service=54321
    chmod 755 "$directory"
    chown -R "$service" "$data"
    chown 0 "$data/log/journal"
    run_as_service() {
        status=0
        line=$(timeout 120 setpriv --reuid "$service" --regid "$service" --clear-groups \
            "$bin/conclaved" --node-id 1 --data-dir "$data" 2>&1 >"$directory/out") || status=$?
    }
    run_as_service
    check "a file of root's is named, with its owner and what to do" said 1 \
        "conclaved: $data/log/journal: Permission denied: it belongs to root (mode 0640), *\`chown -R $service $data\`"
    run copied stopped "$data"
    check 'root says that it is no copy' said 0 ''
    check 'and leaves no file of its own' test -z "$(find "$data" ! -user "$service")"
    touch "$directory/there.log"
    for file in there new; do # this data belongs to another node, so conclaved opens its log file and ends at once
        run --node-id 9 --data-dir "$data" --log-file "$directory/$file.log"
        check "it logs to $file.log" test -s "$directory/$file.log"
    done
    check 'a log file that a node of root made is the service'"'"'s' test "$(stat -c %u "$directory/new.log")" = "$service"
    check 'one that was there stays with root' test "$(stat -c %u "$directory/there.log")" = 0
    chown -R 0 "$data"
else
    printf 'skipped: files of another user: this needs root and setpriv\n'
fi

# --- An old copy of the log: the state has newer entries, and must not be deleted ---
cp "$data/log/data.mdb" "$directory/copy.mdb"
cp "$data/state/data.mdb" "$directory/state.mdb"
start five --node-id 1 --data-dir "$data"
check 'starts once more' wait_for 120 started five
check 'takes another command' conclave member update alice --name Alicia --json
kill -9 "$pid"
check 'killed again' ended_with "$pid" 137
cp "$directory/state.mdb" "$data/state/data.mdb" # as if no flush had ended before the kill
run recover --dry-run "$data"
decided=$(sed -n 's/^decided *up to entry \([0-9]*\).*/\1/p' "$directory/out")
acknowledged=$(sed -n 's/.*"index": *"\([0-9]*\)".*/\1/p' "$directory/conclave.out")
check 'recover knows that the command was decided' test "$decided" -ge "$acknowledged"

# A copy of the node has another entry at that index, from a later term.
cp -a "$data" "$directory/fork"
cp "$directory/copy.mdb" "$directory/fork/log/data.mdb"
rm -r "$directory/fork/state"
for name in six seven; do
    run copied stopped "$directory/fork"
    start "$name" --node-id 1 --data-dir "$directory/fork"
    check "the copy starts ($name)" wait_for 120 started "$name"
    [[ $name = six ]] || check 'and takes a command' conclave member update alice --name Alison
    kill "$pid"
    check "and stops ($name)" ended_with "$pid" 0
done
cp -a "$data" "$directory/ahead"
rm -f "$directory"/ahead/checkpoint* # so that only the applied entry is evidence
run recover --dry-run "$directory/fork" "$directory/ahead"
check 'recover notices that another survivor applied another entry' said 1 '*its log is another than a further survivor has applied*'
rm -r "$directory/fork/state"
cp -a "$data/state" "$directory/fork/state"
run recover --dry-run "$directory/fork"
check 'recover notices that another entry was applied' said 1 '*its log is another than it has applied*'

cp "$directory/copy.mdb" "$data/log/data.mdb"

# Two survivors have this log. The first is chosen, but only the second knows that there was more.
cp "$directory/copy.mdb" "$directory/ahead/log/data.mdb"
cp -a "$directory/ahead" "$directory/lagging"
rm -r "$directory/lagging/state"
run recover --out "$directory/short.backup" "$directory/lagging" "$directory/ahead"
check 'recover knows the loss from any survivor' said 2 '*another survivor had applied entry *--accept-loss'

rm "$directory/ahead/state/data.mdb"
mkdir "$directory/ahead/state/data.mdb" # reading fails, as with a bad sector
run recover --dry-run "$directory/ahead"
check 'recover says what to do about an unreadable state' said 1 '*state/data.mdb cannot be made: *move it away)'
rmdir "$directory/ahead/state/data.mdb"
run recover --out "$directory/short.backup" "$directory/ahead"
check 'and still knows the loss without it' said 2 '*this node had applied entry *'

for try in first second; do
    run --node-id 1 --data-dir "$data" --log-file "$directory/$try.log"
    check "an older log is refused, $try try" said 1 "conclaved: $data: *"
    check "and why is said, $try try" has_line "$try.log" 'the log is shorter than the state'
done

printf '%d failed\n' "$failures"
[[ $failures == 0 ]]
