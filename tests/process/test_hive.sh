#!/bin/bash
# Runs cluster/hive with twelve members, of which a command plays one, and in the long tier also with a hundred. Then checks proof.mjs: it must
# report each way in which a doctored log differs from what the members were told.
set -euo pipefail

# shellcheck source=tests/process/support/ports.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/ports.sh"

: "${CONCLAVE_BIN_DIR:?where the programs are}"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
hive=$here/../../cluster/hive
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT

expect() { # EXPECTED FOUND WHAT
    [ "$1" = "$2" ] || { echo "$3: expected $1, found $2"; exit 1; }
}

# Runs the story, which ends with its own proof, and leaves its files in $out.
play() { # MEMBERS OPTION...
    out=$directory/$1
    CONCLAVE_HIVE_PORT=$base "$hive" --seed 7 --out "$out" --members "$@"
    expect 'node gateway node node+node' "$(jq -r '[.killings[].names | join("+") | gsub("[0-9]"; "")] | join(" ")' "$out/told.json")" 'killed'
    expect "$1" "$(jq '[.told[] | select(.args.poll == "A-001-vote") | .member] | unique | length' "$out/told.json")" 'voters on the amendment'
    expect "tokens $(cat "$out"/*.asked.jsonl | grep -c '"tools/call"') $(cat "$out"/*.tasks | tr -cd '\0' | wc -c)" \
        "$(jq -r '.costs | "\(.unit) \([.items[].calls] | add) \([.items[].runs] | add)"' "$out/told.json")" 'the unit, the calls and the runs'
}

free_base {,10,20}{1..5} 250 252
[ "${CONCLAVE_LONG_TESTS:-}" != 1 ] || play 100
play 12 --thinking 0 --member "node '$here/support/agent.mjs' '$HOME'"
expect 'Nobody has asked me.' \
    "$(jq -r '.commands[]? | select(.author == "mia" and .body.poll == "A-001-vote") | .body.answers[0].why' "$out/log.jsonl" | uniq)" "Mia's reason"

# Changes a file of the proof with a jq filter, and checks that proof.mjs reports the difference.
doctor() { # FILE FILTER EXPECTED
    local found status=0
    cp "$out/$1" "$out/kept"
    jq -c "$2" "$out/kept" >"$out/$1"
    found=$(node "$here/../../cluster/hive.d/proof.mjs" "$out") || status=$?
    mv "$out/kept" "$out/$1"
    expect 1 "$status" "exit status of the proof after $2"
    [[ "$found" == *"$3"* ]] || { echo "the proof says nothing about '$3': $found"; exit 1; }
}
of_iris='.commands[]? | select(.author == "iris" and .kind == "ballot.cast")'
doctor log.jsonl "del($of_iris)" 'vote_cast of iris: the log has no command'
doctor log.jsonl "if [$of_iris] != [] then .commands += [$of_iris | .request += \"0\"] else . end" 'took effect, but was never acknowledged'
doctor log.jsonl "($of_iris | .author) = \"chair\"" 'ballot.cast of chair came after the start'
doctor log.jsonl '(.commands[]? | select(.kind == "proposal.submit") | .body.body) = "Other words."' 'the log has another body'
doctor log.jsonl 'del(.commands[]?.body.hidden)' 'ballots on H-001 were sealed'
doctor log.jsonl '(select(.question == "A-001") | .tally.no[0]) = "0"' 'A-001: 1 members answered no, and 0 were counted'
doctor log.jsonl '(select(.tally.election) | .tally.election.seated) = ["bob"]' 'bob was seated without the most votes'
doctor verified.json 'del(.constitution.versions[-1])' 'the constitution in force is not that of A-001'
doctor verified.json '.receipts = "1"' 'verify has proven 1 of'
