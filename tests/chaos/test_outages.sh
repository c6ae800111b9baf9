#!/bin/bash
# Takes a majority away three times until after the deadline of a vote, or twenty times in the long tier.
set -euo pipefail

outages=3
[[ ${CONCLAVE_LONG_TESTS:-0} != 1 ]] || outages=20
exec "$(dirname "${BASH_SOURCE[0]}")/run" --loopback --nodes 3 --outages "$outages" --seed "${CONCLAVE_CHAOS_SEED:-7}"
