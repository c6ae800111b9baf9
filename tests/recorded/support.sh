# shellcheck shell=bash
# Runs the programs with fixed clocks, for `run` and `make-cluster`. The second half has the
# functions that cases use.
#
# The caller sets `programs` (the folder of the programs) and runs in a temporary directory.

readonly NODE=127.0.0.1:28901 GATEWAY=127.0.0.1:28850

# Runs a command in namespaces of its own, so that all runs can use the same ports. The
# user's environment is left outside.
isolated() {
    env -i PATH="$PATH:/usr/sbin:/sbin" UBSAN_OPTIONS="${UBSAN_OPTIONS-}" \
        TSAN_OPTIONS="${TSAN_OPTIONS-}" ASAN_OPTIONS="${ASAN_OPTIONS-}:verify_asan_link_order=0" \
        unshare --user --map-root-user --net --mount \
        sh -c 'ip link set lo up && exec "$@"' - "$@"
}

build_preload() { # FILE
    cc -shared -fPIC -o "$1" "$(dirname "${BASH_SOURCE[0]}")/fixed.c" -ldl
}

set_environment() { # PRELOAD
    export programs preload=$1 HOME=$PWD TMPDIR=$PWD TZ=UTC LANG=C.UTF-8 TERM=xterm SHELL=$BASH
    export RECORDED_NOW=$PWD/.now CONCLAVE_ENDPOINTS=$NODE CONCLAVE_KEY=keys/chair.key
    export CONCLAVE_RECEIPTS=off CONCLAVE_LIB25519=off # not every machine has that library
    umask 022
    servers=()
    trap stop_servers EXIT
}

set_time() { # TIME
    date -d "$1" +%s 1<>"$RECORDED_NOW" # in place, because the node has mapped the file
}

wait_for() { # COMMAND...
    local deadline=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        if [ "$SECONDS" -ge "$deadline" ] || ! kill -0 "${servers[@]: -1}"; then
            echo "waited in vain for: $*" >&2
            tail -n 20 .*.log >&2
            exit 1
        fi
        sleep 0.02
    done
}

start_node() { # FLAG...
    LD_PRELOAD=$preload "$programs/conclaved" --node-id 1 --data-dir node1 --node-key node1.key \
        --member-commands 0 "$@" 2>.node.log &
    servers+=($!)
    wait_for conclave cluster show
    settle
}

start_gateway() { # FLAG...
    LD_PRELOAD=$preload "$programs/conclave-web" --listen $GATEWAY --endpoints $NODE --site https://vote.example.org \
        --address-requests 0 "$@" 2>.gateway.log &
    servers+=($!)
    wait_for curl -fs "http://$GATEWAY/api/v1/cluster"
}

stop_servers() {
    [ ${#servers[@]} = 0 ] || kill "${servers[@]}"
    servers=()
    wait
}

is_signed() {
    local pattern='"size": "([0-9]+)",[^}]*"final": "([0-9]+)"'
    [[ $(conclave status --json) =~ $pattern ]] && [ "${BASH_REMATCH[1]}" = "${BASH_REMATCH[2]}" ]
}

# --- For cases -----------------------------------------------------------------------------------

# Runs the command line. Its time-outs never expire, unless the case sets RECORDED_TIMER=running.
# The seed depends on the arguments, so that two commands of a case have different nonces.
conclave() {
    RECORDED_SEED="${case_seed-} $CONCLAVE_KEY $*" RECORDED_TIMER=${RECORDED_TIMER-stopped} \
        timeout --foreground 120 env LD_PRELOAD="$preload" "$programs/conclave" "$@"
    local status=$?
    case ${1-} in member | group | constitution | decision | mcp) wait_for_timers ;; esac
    return $status
}

# A change of members or rules starts timers, and so do the effects of a decision. They must not
# race with the next command for their places in the log. The leader proposes a due timer as soon as
# it has applied the entry before. So none is left if the whole log is applied, and has not grown
# since the previous answer.
wait_for_timers() {
    local before now='' pattern='"(last|applied)": "([0-9]+)".*"(last|applied)": "([0-9]+)"'
    local deadline=$((SECONDS + 120))
    while before=$now && [[ $(conclave status --json </dev/null 2>&1) =~ $pattern ]]; do
        now=${BASH_REMATCH[2]}/${BASH_REMATCH[4]}
        if [ "$now" = "$before" ] && [ "${now%/*}" = "${now#*/}" ]; then break; fi
        if [ "$SECONDS" -ge "$deadline" ]; then echo 'the timers do not end' >&2 && break; fi
    done
}

# Withdraws the proposals in review. Each change of a member counts their reviews again, in timers
# that would race with the next change of the same command.
end_reviews() {
    local id
    for id in A-1 T-late T-review; do conclave proposal withdraw $id -q || return; done
}

as() { # MEMBER COMMAND...: runs the command with the member's key
    CONCLAVE_KEY=keys/$1.key "${@:2}"
}

serial() { # COMMAND...: runs an import that sends one command at a time, so that their order is fixed
    RECORDED_SERIAL=1 "$@"
}

terminal() { # COLUMNS COMMAND...: runs the command with its output on a terminal, in colour
    export -f conclave as wait_for_timers
    case_seed=${case_seed-} script -qec "stty -opost cols $1; $(printf '%q ' "${@:2}") </dev/null" \
        /dev/null </dev/null
}

was_asked() { # COUNT
    [ "$(grep -oF ']: ' .asked | wc -l)" -ge "$1" ]
}

# Runs the command on a terminal, and gives each answer once its question has been asked.
answering() { # ANSWER,... COMMAND...
    local answers i
    IFS=, read -ra answers <<<"$1"
    export -f conclave as wait_for_timers
    : >.asked
    {
        for i in "${!answers[@]}"; do wait_for was_asked $((i + 1)) && echo "${answers[i]}"; done
        wait_for test ! -e .asked
    } | {
        case_seed=${case_seed-} script -qefc "stty -opost -echo cols 100; $(printf '%q ' "${@:2}")" \
            /dev/null >.asked
        cat .asked && rm .asked
    }
}

forms() { # COMMAND...: runs the command for a pipe, on a narrow terminal, and with --json
    "$@"
    echo "--- exit $?; on a terminal"
    terminal 56 "$@" | brief 30
    echo "--- exit $?; with --json"
    "$@" --json | brief 4
}

# Prints the first lines of the input, and a checksum instead of the rest. `run --against` sets
# `whole`, to show all differences.
brief() { # [LINES]
    local lines shown=${1-10}
    mapfile lines
    if [ -n "${whole-}" ] || [ ${#lines[@]} -le "$shown" ]; then
        printf %s "${lines[@]}"
    else
        printf %s "${lines[@]:0:shown}"
        printf '[%d lines, cksum ' ${#lines[@]}
        printf %s "${lines[@]}" | cksum | { read -r sum _ && echo "$sum]"; }
    fi
}

settle() { # waits until a checkpoint covers the whole log
    wait_for is_signed
}

# Hides what a node measures: its uptime, disk, connections and latencies.
measured() {
    sed -E -e '/"latency": \[/,/^        \]/d' \
        -e 's/"latency":\[.*\]\]/"latency":N/' \
        -e 's/("(uptime_ms|free|connections|in_flight|[a-z0-9_]*_us)": ?)"?[0-9]+"?/\1N/g' \
        -e '/"disk": \{/,/\}/s/"[0-9]+"/N/' -e 's/("disk":\{"size":)"[0-9]+"/\1N/g' \
        -e '/leader/s/ +([0-9]+(ms|s|m) ?)+(\x1b\[0m)? *$/ UPTIME/'
}

# Hides what changes with the version in a backup's first line: the size of the file, if the input
# states it correctly, and the id of a cluster that is restored from it.
unversioned() { # BACKUP
    local text
    text=$(cat)
    sed -E "s/\b$(stat -c %s "$1")\b/SIZE/; s/^(id +)[0-9a-f]{32}$/\1ID/" <<<"$text"
}

fold_json() { # breaks compact JSON into lines
    sed -E 's/(\},|\],|\[)(\{|"[a-z_]+":)/\1\n\2/g; s/\\n/&\n/g'
}

# Sends one request to `conclave mcp`, and prints the answer. A tool's answer has its content twice:
# the copy as text is left out.
mcp() { # METHOD PARAMS [OPTION...]
    local hello='"protocolVersion":"2025-06-18","capabilities":{}' unattended=(--confirm never)
    [[ " ${*:3} " != *' --confirm '* ]] || unattended=()
    printf '{"jsonrpc":"2.0",%s}\n' \
        '"id":1,"method":"initialize","params":{'"$hello"',"clientInfo":{"name":"a","version":"1"}}' \
        '"method":"notifications/initialized"' '"id":2,"method":"'"$1"'","params":'"$2" |
        conclave mcp "${unattended[@]}" "${@:3}" |
        sed -E -e 1d -e '/"structuredContent"/s/"text":"\{([^"\\]|\\.)*"/"text":SAME/' | fold_json
}

tool() { # NAME [ARGUMENTS [OPTION...]]
    mcp tools/call '{"name":"'"$1"'","arguments":'"${2-"{}"}"'}' "${@:3}"
}

prompt() { # NAME ARGUMENTS
    mcp prompts/get '{"name":"'"$1"'","arguments":'"$2"'}'
}

seen() { # POLL: prints the code that proves that the agent has read the poll
    tool poll_get '{"id":"'"$1"'"}' | sed -nE 's/.*"seen":"([^"]*)".*/\1/p'
}

get() { # PATH [CURL OPTION...]: asks the gateway's API
    curl -s -w '\n%{http_code} %{content_type} %header{link}\n' "${@:2}" "http://$GATEWAY/api/v1/$1" |
        fold_json
}
