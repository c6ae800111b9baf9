#!/bin/bash
# Runs the chaos test for one minute with three nodes and, at the same time, with five. In the long tier, the runs take two and five minutes. The
# schedule of faults is always the same, unless CONCLAVE_CHAOS_SEED sets another seed. To search for unknown bugs, run tests/chaos/run for a whole
# night. On a slow and busy machine, the cluster may need a minute to recover.
set -euo pipefail

minutes=(1 1)
[[ ${CONCLAVE_LONG_TESTS:-0} != 1 ]] || minutes=(2 5)
directory=$(dirname "${BASH_SOURCE[0]}")
"$directory/inside" true # without root, `run` would leave most faults out
output=$(mktemp)
trap 'rm -f "$output"' EXIT
"$directory/run" --nodes 3 --minutes "${minutes[0]}" --seed "${CONCLAVE_CHAOS_SEED:-7}" --recovery 60 >"$output" 2>&1 &
three=0
five=0
"$directory/run" --nodes 5 --minutes "${minutes[1]}" --seed "${CONCLAVE_CHAOS_SEED:-11}" --recovery 60 || five=$?
wait "$!" || three=$?
cat "$output"
for status in "$three" "$five"; do
    [[ $status -eq 0 || $status -eq 77 ]] || exit "$status"
done
exit $((three > five ? three : five)) # 77 if the machine cannot run the test
