#!/bin/bash
# Tests tests/parts.awk, which must give each long test to exactly one part.
set -euo pipefail

here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=tests/process/support/check.sh
. "$here/support/check.sh"

table='# a comment

other 1 asan    -   .*
mail  1 release all web/mail|smtp
web   2 release all web/.*
rest  1 release all .*'

has() { # PART TESTS
    local found
    found=$(printf '%s\n' web/a web/mail web/mailer smtp web/b new/web/c | awk -v part="$1" -f "$here/../parts.awk" <(echo "$table") - | xargs)
    [[ $found = "$2" ]]
}

refuses() { # ROW MESSAGE
    local output
    ! output=$(awk -f "$here/../parts.awk" <(printf '%s\n' "$table" "$1") 2>&1) && [[ $output = *"$2"* ]]
}

check 'the first row of the suite that matches a whole name gets the test' has mail 'web/mail smtp'
check 'the first of two parts gets the first and the third test' has web-1 'web/a web/b'
check 'the other gets the second' has web-2 web/mailer
check 'the last row gets all other tests' has rest new/web/c
check 'a suite must cover all its tests' refuses 'some 1 fuzz - web.*' 'the last row of the suite fuzz'
check 'names must differ' refuses 'web-2 1 fuzz - .*' 'line 7 repeats the name web-2'
check 'a row must have a part' refuses 'none 0 fuzz - .*' 'line 7 must be'

[ "$failures" -eq 0 ]
