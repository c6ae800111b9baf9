#!/bin/bash
# Kills the leader four times while it enacts proposals, or thirty times in the long tier.
set -euo pipefail

kills=4
[[ ${CONCLAVE_LONG_TESTS:-0} != 1 ]] || kills=30
exec "$(dirname "${BASH_SOURCE[0]}")/run" --nodes 3 --effects "$kills" --seed "${CONCLAVE_CHAOS_SEED:-7}"
