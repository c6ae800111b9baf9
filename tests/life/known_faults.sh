#!/bin/bash
# Tests the checks of conclave-life: they must find the known faults of state machine version 5 and of the templates that were released with it.
#
# A change of the players changes the histories. To find new seeds, run: conclave-life --version 5 --templates tests/life/released
set -euo pipefail

status=0
while read -r check template seed; do
    if ! "$CONCLAVE_BIN_DIR/conclave-life" --version 5 --templates "$CONCLAVE_SOURCE_DIR/tests/life/released" --template "$template" \
        --seed "$seed" --years 5 --expect "$check" | grep " $check "; then
        echo "$check was not found under $template with the seed $seed" >&2
        status=1
    fi
done <<'END'
appointment-overtaken club 11
amendment-lost club 7
successor-removed steering-council 73
winner-unseated club 7
winner-unseated club 176
winner-skipped kubernetes 32
winner-waits club 21
more-against project 32
text-unread project 5
small-minority governor 52
small-minority cncf 103
changed-by-hand governor 3
left-off-roll cncf 0
ballot-lost cncf 0
poll-unreadable club 11
vote-taken-by-hand kubernetes 45
rival-lost debian 91
absent-carries governor 481
absent-blocks rust 11
expelled-reads project 1
cannot-elect project 11
cannot-recover project 11
cannot-remove project 11
cannot-amend debian 4
no-recovery association 5
silence-blocks-removal team 1
subject-blocks-removal hive 23
never-ends team 0
END
exit "$status"
