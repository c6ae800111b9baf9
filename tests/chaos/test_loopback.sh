#!/bin/bash
# Runs the chaos test as it runs without root: five nodes on loopback are killed and paused while members vote.
set -euo pipefail

directory=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=tests/process/support/check.sh
. "$directory/../process/support/check.sh"

out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT
"$directory/run" --loopback --nodes 5 --minutes 0.4 --voters 40 --rate 30 --seed "${CONCLAVE_CHAOS_SEED:-7}" --recovery 60 --out "$out" \
    --only kill,pause,kill-all,partition,power-cut
check 'it counts the ballots' grep -qE '^[1-9][0-9]* ballots acknowledged, 0 lost, 0 doubled' "$out/report.txt"
check 'it has injected faults' grep -qE '^[1-9][0-9]* faults' "$out/report.txt"
check 'it names those that it left out' grep -qx 'faults left out, because they need root: partition power-cut' "$out/report.txt"
check 'the README shows this report' node "$directory/../process/support/shown.mjs" README.md chaos <"$out/report.txt"
for fault in $("$directory/run" --only none 2>&1 | sed -n 's/.*they are \(.*\);.*/\1/p' | tr -d ,); do
    check "the help names $fault" grep -qE " $fault( |,|$)" "$directory/usage.txt"
done

[ "$failures" -eq 0 ]
