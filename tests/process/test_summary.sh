#!/bin/bash
# Tests tests/summary.awk, with which tests/run counts the passed, failed and skipped tests, and lists the reasons for skipping.
set -euo pipefail

# shellcheck source=tests/process/support/check.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/check.sh"

directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT

# A report in the format of ctest 3.25, with the output of cmocka 1.1.5 and 1.1.7, of node --test and of scripts.
cat >"$directory/junit.xml" <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="Linux-gcc"
	tests="10"
	>
	<testcase name="test_one" classname="test_one" time="0.1" status="run">
		<system-out>[==========] tests: Running 3 test(s).
[  SKIPPED ] test_of_the_moon
[  PASSED  ] 2 test(s).
[  SKIPPED ] tests: 1 test(s), listed below:
[  SKIPPED ] test_of_the_moon
</system-out>
	</testcase>
	<testcase name="test_two" classname="test_two" time="0.1" status="fail">
		<failure message=""/>
		<system-out>[  PASSED  ] 4 test(s).
[  FAILED  ] 2 test(s), listed below:
[  FAILED  ] test_of_the_sun
[  FAILED  ] test_of_the_stars
</system-out>
	</testcase>
	<testcase name="test_dead" classname="test_dead" time="0.1" status="fail">
		<failure message=""/>
		<system-out></system-out>
	</testcase>
	<testcase name="process/test_node" classname="process/test_node" time="0.1" status="run">
		<system-out>TAP version 13
    ok 1 - the &quot;real&quot; minutes # SKIP they are not here
    ok 2 - the others
# pass 5
# fail 0
# skipped 1
</system-out>
	</testcase>
	<testcase name="process/test_new_node" classname="process/test_new_node" time="0.1" status="run">
		<system-out>▶ the minutes
  ﹣ the real minute 0001 (7.471764ms) # they are not here
ℹ pass 3
ℹ fail 0
ℹ skipped 1
</system-out>
	</testcase>
	<testcase name="process/test_script" classname="process/test_script" time="0.1" status="run">
		<system-out>ok - this
skipped: a part that needs root &amp; more
</system-out>
	</testcase>
	<testcase name="process/test_counting" classname="process/test_counting" time="0.1" status="run">
		<system-out>7 passed, 0 failed, 2 skipped
</system-out>
	</testcase>
	<testcase name="chaos/test_chaos" classname="chaos/test_chaos" time="0.1" status="notrun">
		<skipped message="SKIP_RETURN_CODE=77"/>
		<system-out>tests/chaos: skipped: there is no /dev/fuse on this machine
</system-out>
	</testcase>
	<testcase name="process/test_terse" classname="process/test_terse" time="0.1" status="notrun">
		<skipped message="SKIP_RETURN_CODE=77"/>
		<system-out>not today
</system-out>
	</testcase>
	<testcase name="process/test_silent" classname="process/test_silent" time="0.1" status="notrun">
		<skipped message="SKIP_RETURN_CODE=77"/>
		<system-out></system-out>
	</testcase>
</testsuite>
XML
# Passed: 2, 4, 5, 3, the script, 7. Failed: two of test_two, test_dead. Skipped: 1, 1, 1, 2 and three tests as a whole.
cat >"$directory/wanted" <<'TEXT'
22 3 8
test_one: test_of_the_moon
process/test_node: the "real" minutes: they are not here
process/test_new_node: the real minute 0001: they are not here
process/test_script: a part that needs root & more
chaos/test_chaos: there is no /dev/fuse on this machine
process/test_terse: not today
process/test_silent: it does not say why
TEXT
awk -f "${CONCLAVE_SOURCE_DIR:?the repository}/tests/summary.awk" "$directory/junit.xml" >"$directory/printed"
check 'tests are counted, and what was skipped is said' diff "$directory/wanted" "$directory/printed"

[[ $failures = 0 ]]
