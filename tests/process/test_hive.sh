#!/bin/bash
# Runs cluster/hive with a command that plays one of its members. All acknowledged commands must be in the log, although nodes are killed while they
# process commands. Then checks proof.mjs: it must report a missing ballot, comment or command, and a changed ballot.
set -euo pipefail

# shellcheck source=tests/process/support/ports.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/ports.sh"

: "${CONCLAVE_BIN_DIR:?where the programs are}"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
hive=$here/../../cluster/hive
directory=$(mktemp -d)
out=$directory/out
trap 'rm -rf "$directory"' EXIT

expect() { # EXPECTED FOUND WHAT
    [ "$1" = "$2" ] || { echo "$3: expected $1, found $2"; exit 1; }
}

free_base {,10,20}{1..5}
CONCLAVE_HIVE_PORT=$base "$hive" --seed 7 --out "$out" --member "node '$here/support/agent.mjs'" | tee "$directory/story.txt"
tr -s ' \n' ' ' <"$directory/story.txt" | grep -q 'iris and kim gave the same answer to 16 of 16 questions' ||
    { echo 'conclave insight did not find that kim follows iris'; exit 1; }
tr -s ' \n' ' ' <"$directory/story.txt" |
    grep -q 'blind round had yes 8; no 4. The final count has yes 10; no 2. bob and kim changed to the answer that led' ||
    { echo 'conclave insight did not find who followed the blind round'; exit 1; }

sed '/^2\. Survey$/,$d' "$directory/story.txt" | grep -e '--- node' && { echo 'a node was killed before the survey'; exit 1; }

expect 'survey discussion review vote' "$(jq -r '[.killings[].phase] | join(" ")' "$out/told.json")" 'the phases in which nodes were killed'
expect 12 "$(jq '[.told[] | select(.tool == "vote_cast") | .member] | unique | length' "$out/told.json")" 'voters'
expect 'Nobody has answered my question.' "$(jq -r '.items[] | select(.member == "mia") | .answers[0].why' "$out/ballots.json")" "Mia's reason"

# Changes a list of the cluster's data with a jq filter, and checks that proof.mjs reports the difference.
doctor() { # LIST FILTER EXPECTED
    local found status=0
    cp "$out/$1.json" "$out/kept"
    jq "$2" "$out/kept" >"$out/$1.json"
    found=$(node "$here/../../cluster/hive.d/proof.mjs" "$out") || status=$?
    mv "$out/kept" "$out/$1.json"
    expect 1 "$status" "exit status of the checker, without something in $1"
    [[ "$found" == *"$3"* ]] || { echo "the checker says nothing about '$3': $found"; exit 1; }
}
doctor ballots 'del(.items[] | select(.member == "gwen"))' '0 ballots of gwen in H-001-vote'
doctor ballots '(.items[] | select(.member == "gwen") | .answers[0].a) = "no"' 'the ballot of gwen in H-001-vote has another answer'
doctor comments 'del(.items[0])' 'is there 0 times'
doctor log 'del(.items[] | select(.commands[0].author? == "iris" and .commands[0].kind == "ballot.cast"))' 'vote_cast of iris: the log has no command'
