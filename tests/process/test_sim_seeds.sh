#!/bin/bash
# test_sim_seeds.sh [NODES [SHARD]]: runs the simulator with the seeds after those of test_sim, which has up to 60. A shard has 2 seeds, and in the
# long tier 500. CONCLAVE_SIM_SEEDS sets another number. tests/cmake/Shards.cmake lists the shards.
set -euo pipefail

nodes=${1:-3}
shard=${2:-1}
seeds=2
[[ ${CONCLAVE_LONG_TESTS:-0} != 1 ]] || seeds=500
seeds=${CONCLAVE_SIM_SEEDS:-$seeds}

cd "${CONCLAVE_SOURCE_DIR:?the repository}"
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
tools/dev/campaign --build "${CONCLAVE_BIN_DIR:?where the programs are}" --nodes "$nodes" --first $((61 + (shard - 1) * seeds)) --seeds "$seeds" \
    --out "$directory"
