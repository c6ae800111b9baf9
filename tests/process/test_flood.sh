#!/usr/bin/env bash
# Runs `bench/run flood` for a short time: honest voters beside 1,250 harmful connections. The limit
# is generous, because the machine may be busy.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=tests/process/support/ports.sh
. "$here/tests/process/support/ports.sh"
free_base {,10,20}{1,2,3}
exec "$here/bench/run" flood --seconds 5 --port "$base" --bound-ms 2000
