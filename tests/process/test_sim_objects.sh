#!/bin/bash
# Tests that conclave-sim runs the same code as conclaved: every object of the product in the
# simulator is also in the daemon, from the same archive. The exceptions are the auditor with its
# allocator and its heap of deadlines, which only checks the log, and the code of trustees, which
# must be that of `conclave`. The objects are read from the linker's maps of the programs.
set -euo pipefail

# shellcheck source=tests/process/support/check.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/check.sh"
export LC_ALL=C

cd "${CONCLAVE_BIN_DIR:?where the programs are}"
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT

# Prints `archive member` for each object of src/ in a program, from the program's linker map.
objects() {
    grep -oE 'libconclave_[a-z]+\.a\([^)]+\)' "$1" | sort -u | grep -vE '^libconclave_(sim|audit)\.a|\((paged|resident|deadlines)\.c\.o' |
        sed 's/(/ /; s/)//'
}

not_older() { # PROGRAM: than the archives that it was linked from
    local archive
    while read -r archive _; do
        [[ ! $archive -nt $1 ]] || { printf '%s is older than %s: build both\n' "$1" "$archive"; return 1; }
    done
}

objects conclaved.map >"$directory/daemon"
objects conclave-sim.map >"$directory/simulator"
check 'conclaved is what its archives make' not_older conclaved <"$directory/daemon"
check 'conclave-sim is what its archives make' not_older conclave-sim <"$directory/simulator"

objects conclave.map | grep -E '^libconclave_(trustee|hidden)\.a ' >"$directory/trustee"
comm -13 <(sort -u "$directory/daemon" "$directory/trustee") <(sort "$directory/simulator") | tee "$directory/own"
check 'the simulator links no other objects' diff "$directory/own" /dev/null

comm -12 <(sort "$directory/daemon") <(sort "$directory/simulator") >"$directory/same"
printf '%d objects are the same in both\n' "$(wc -l <"$directory/same")"
for member in driver.c.o replica.c.o inbound.c.o apply.c.o read.c.o machine.c.o ballot_apply.c.o tally.c.o submit.c.o session.c.o handshake.c.o \
    frame.c.o peers_in.c.o log_record.c.o; do
    check "both link $member" grep -q " $member\$" "$directory/same"
done

printf '%d passed, %d failed, 0 skipped\n' "$((17 - failures))" "$failures"
[[ $failures -eq 0 ]]
