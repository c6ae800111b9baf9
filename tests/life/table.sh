#!/bin/bash
# Joins two outputs of conclave-life into the table of docs/internals/HACKING.md. The same checks must have made both:
#
#   git clone --shared --no-checkout . build/before && git -C build/before checkout 2346b8da2
#   cp -r --parents tests/life tests/cmake/Generator.cmake build/before
#   (cd build/before && cmake --preset release && ninja -C build/release conclave-life)
#   build/before/build/release/conclave-life --version 5 >build/before.txt
#   build/release/conclave-life >build/after.txt
#   tests/life/table.sh build/before.txt build/after.txt
set -euo pipefail

awk -F '|' '
    BEGIN { print "|template|1|2|3|4|5|\n|-|-|-|-|-|-|" }
    !/^\|[a-z-]+\|[0-9]/ { next }
    { gsub(/ of [0-9]+/, "") }
    FILENAME == ARGV[1] { rows[$2, $3] = $0; next }
    {
        if (split(rows[$2, $3], before) == 0) {
            print ARGV[1] " lacks " $3 " years of " $2 >"/dev/stderr"
            exit 1
        }
        printf "|`%s`|", $2
        for (i = 4; i <= 8; i++) printf "%s→%s|", before[i], $i
        print ""
    }' "${1:?the output of before}" "${2:?the output of after}"
