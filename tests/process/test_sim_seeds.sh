#!/bin/bash
# Runs the simulator with more seeds than test_sim, which has up to 60: with 4 seeds of three nodes and 4 of five, and in the long tier with
# 1,000 each. CONCLAVE_SIM_SEEDS sets another number.
set -euo pipefail

seeds=4
[[ ${CONCLAVE_LONG_TESTS:-0} != 1 ]] || seeds=1000

cd "${CONCLAVE_SOURCE_DIR:?the repository}"
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
failures=0
for nodes in 3 5; do
    if tools/dev/campaign --build "${CONCLAVE_BIN_DIR:?where the programs are}" --nodes "$nodes" --first 61 \
        --seeds "${CONCLAVE_SIM_SEEDS:-$seeds}" --out "$directory/$nodes"; then
        printf 'ok - %d nodes\n' "$nodes"
    else
        printf 'not ok - %d nodes\n' "$nodes"
        failures=$((failures + 1))
    fi
done
printf '%d passed, %d failed, 0 skipped\n' "$((2 - failures))" "$failures"
[[ $failures -eq 0 ]]
