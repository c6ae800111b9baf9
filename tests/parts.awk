# Reads the table tests/parts, for tests/run.
#
#   awk -f tests/parts.awk tests/parts                  prints a line `PART SUITE TARGET` for each part
#   awk -v part=PART -f tests/parts.awk tests/parts -   reads the names of all tests in the part's suite, and prints those of the part

function fail(message) {
    print ARGV[1] ": " message >"/dev/stderr"
    failed = 1
    exit 2
}

function part_name(row, shard) {
    if (count[row] == 1) return name[row]
    return name[row] "-" shard
}

function read_row(    shard, each) {
    if (NF != 5 || $2 !~ /^[1-9][0-9]*$/) fail("line " FNR " must be NAME COUNT SUITE TARGET TESTS, with a COUNT above 0")
    rows++
    name[rows] = $1
    count[rows] = $2
    suite[rows] = $3
    tests[rows] = "^(" $5 ")$"
    last_tests[$3] = $5
    for (shard = 1; shard <= $2; shard++) {
        each = part_name(rows, shard)
        if (each in suite_of) fail("line " FNR " repeats the name " each)
        suite_of[each] = $3
        if (part == "") print each, $3, $4
    }
}

# Gives a test to the next part of the first row that matches.
function deal(test,    row) {
    for (row = 1; row <= rows; row++) {
        if (suite[row] != suite_of[part] || test !~ tests[row]) continue
        if (part_name(row, dealt[row] % count[row] + 1) == part) print test
        dealt[row]++
        return
    }
}

/^(#|$)/ { next }
NR == FNR { read_row() }
NR != FNR { deal($0) }

END {
    if (failed) exit 2
    for (key in last_tests) {
        if (last_tests[key] != ".*") fail("the last row of the suite " key " must have the tests .*, or some would never run")
    }
}
