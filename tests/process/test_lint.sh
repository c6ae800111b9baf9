#!/bin/bash
# Tests that tools/dev/lint reports every kind of fault with its file and line, and finds no fault in a clean tree.
set -euo pipefail
export LC_ALL=C # bash warns if the locale is not installed, which ssh may have passed on

source_dir=${CONCLAVE_SOURCE_DIR:-$(cd "$(dirname "$0")/../.." && pwd)}
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
failed=0
checks=0

# put FILE LINE...: a source file that opens with a comment, so the first LINE is line 2.
put() {
    mkdir -p "$tree/$(dirname "$1")"
    {
        printf '/* A file for the test of the linter. */\n'
        printf '%s\n' "${@:2}"
    } >"$tree/$1"
}

# expect WHAT PATTERN: one line of the output matches.
expect() {
    checks=$((checks + 1))
    if ! grep -qE "$2" <<<"$output"; then
        printf 'FAIL: %s: nothing matches: %s\n' "$1" "$2"
        failed=$((failed + 1))
    fi
}

run() {
    status=0
    output=$("$source_dir/tools/dev/lint" "$tree" 2>&1) || status=$?
}

# A tree in which everything is allowed, with near misses of each rule.
put include/conclave/limits.h 'enum { LIMIT = 1 };'
put src/common/base/slice.h '#include <conclave/limits.h>'
put src/common/kv/kv.h '#include "common/base/slice.h"'
put src/common/kv/kv_lmdb.h '#include "common/kv/kv.h"'
put src/common/kv/kv_lmdb.c '#include <lmdb.h>' '#include "common/kv/kv_lmdb.h"'
put src/governance/machine.h '#include "common/kv/kv.h"' '#include "governance/machine.h"'
put src/governance/poll/poll.h
put src/governance/workflow/review/review.c '#include "governance/poll/poll.h"'
put src/common/net/net_tcp.c '#include <uv.h>' '#include "common/base/slice.h"'
put src/node/consensus/raft/driver.c '#include <raft.h>' '#include "governance/machine.h"'
put src/node/daemon/main.c '#include <uv.h>' '#include "common/kv/kv_lmdb.h"' '#include "node/consensus/raft/driver.h"'
put src/node/consensus/raft/driver.h
put src/common/base/text.c \
    'int n = snprintf(buffer, sizeof buffer, "%d", 1); // not sprintf()' \
    'const char *text = "strcpy(a, b) /* strtok(a, b)";' \
    'char quote = '\''"'\''; int strtokens(void); /* alloca(1)' \
    'gets(line) */ int hundred;' \
    "// $(printf 'é%.0s' {1..97})"
put tools/conclave/main.c '#include "table.h"' '#include "common/base/slice.h"'
put tools/conclave/table.h
put src/common/net/loop.c '#include <sys/eventfd.h>' 'static int fd = eventfd(0, 0);'
put tools/conclave/shell/frame/cli.h
put tools/conclave/services/mcp/agent.h '#include "shell/frame/cli.h"'
put tools/conclave/commands/commands.h '#include "services/mcp/agent.h"'
put tools/conclave/import/minutes/minutes.h
put tools/conclave/commands/host/units.c 'static char *path = "/proc"; /* eventfd() */'
put tests/unit/test_slice.c '#include "support/helper.h"' '#include "tests/support/helper.h"'
put tests/support/helper.h 'void helper_without_a_user(void);'
put src/common/base/used.h 'int used(void);' '#define FORM(name) FORM_##name' '#define FORM_PASTED 1' 'void public_function(void);'
put tools/conclave/user.c 'int main(void)' '{ return used() + FORM(PASTED); }'
put include/conclave/public.h 'void public_function(void);'
run
checks=$((checks + 1))
if [[ $status -ne 0 || -n $output ]]; then
    printf 'FAIL: the clean tree: status %d, output:\n%s\n' "$status" "$output"
    failed=$((failed + 1))
fi

# One fault of each kind.
put src/governance/tally/count.c '#include "common/kv/kv.h"'
put src/governance/store.c '#include "common/kv/kv_lmdb.h"'
put src/governance/member/upward.c '#include "governance/poll/poll.h"'
put src/governance/poll/to_top.c '#include "governance/machine.h"'
put src/governance/unplaced/topic.c
put src/common/base/upward.c '' '  #  include "governance/machine.h"'
put include/conclave/client.h '#include "common/base/slice.h"'
put tools/conclave/deep.c '#include "common/kv/kv_lmdb.h"'
put tools/conclave/shell/frame/upward.c '#include "services/mcp/agent.h"'
put tools/conclave/commands/voting/upward.c '#include "commands/commands.h"'
put tools/conclave/import/upward.c '#include "minutes/minutes.h"'
put tools/conclave/shared/unplaced/a.c
put src/node/rpc/loop.c '#include <uv.h>'
put src/governance/database.c '#include <lmdb.h>'
put src/common/net/core.c '#include <raft.h>'
put src/common/auth/plain.c '#include "slice.h"'
put src/common/auth/dots.c '#include "../base/slice.h"'
put src/common/auth/gone.c '#include "common/base/gone.h"'
put src/common/auth/public.c '#include "conclave/limits.h"'
put src/common/auth/calls.c 'strcpy(a, b);' 'x = sprintf (a, "%d", 1);' 'strtok(a, ",");' 'p = alloca(1);'
put src/common/net/address.c '#include <linux/fs.h>' 'x = SOCK_CLOEXEC;' 'eventfd_write(x, 1);' 'open("/proc/self/exe");'
put src/common/base/unused.h 'int for_tests(void); /* for_tests() */' '#define DEAD_BYTES 1' 'static inline int dead_inline(void)'
put tests/unit/test_unused.c 'int n = for_tests();'
put src/node/newlayer/a.c
put src/sixth/a.c
put src/node/daemon/front.c '#include "client/view/view.h"'
put src/client/view/view.h
put src/common/schema/schema.h
put src/governance/command.h '#include "common/schema/schema.h"'
put src/proof/audit/count.c '#include "governance/command.h"'
put tests/sim/sim_model.c '#include "common/schema/schema.h"'
put src/common/base/wide.c "$(printf 'x%.0s' {1..101})"
put src/common/base/tab.c $'\tint x;'
put src/common/base/later.c '/* TO''DO: later */' 'int x; // FIX''ME'
mapfile -t many < <(seq -f 'int x%g;' 700)
put src/common/base/long.c "${many[@]}"
printf 'int x;\n' >"$tree/src/common/base/silent.c"
mkdir -p "$tree/tests/client"
printf '{ "resolved": "https://registry.example/x.tgz" }\n' >"$tree/tests/client/package-lock.json"
run
expect 'layer to a layer not in its row' '^src/governance/tally/count\.c:2: .*common/kv/kv\.h.*it may include common/base'
expect 'only one header of a layer allowed' '^src/governance/store\.c:2: .*common/kv/kv_lmdb\.h'
expect 'a later folder of an order' '^src/governance/member/upward\.c:2: .*governance/poll/poll\.h, which comes later in ORDERS'
expect 'files without a folder come last' '^src/governance/poll/to_top\.c:2: .*governance/machine\.h, which comes later in ORDERS'
expect 'folder without a place in an order' '^src/governance/unplaced/topic\.c:1: .*no place in the order of src/governance'
expect 'base upward, odd spacing' '^src/common/base/upward\.c:3: .*governance/machine\.h.*no other folder of src/'
expect 'public header on private' '^include/conclave/client\.h:2: .*common/base/slice\.h'
expect 'command line on a lower layer' '^tools/conclave/deep\.c:2: .*common/kv/kv_lmdb\.h'
expect 'a later layer of the command line' '^tools/conclave/shell/frame/upward\.c:2: tools/conclave/shell/frame may not include .*mcp/agent\.h'
expect 'a group on the table of commands' '^tools/conclave/commands/voting/upward\.c:2: .*comes later'
expect 'a later folder by a relative path' '^tools/conclave/import/upward\.c:2: .*comes later'
expect 'a folder without a place' '^tools/conclave/shared/unplaced/a\.c:1: .*no place in the order'
expect 'uv.h in api' '^src/node/rpc/loop\.c:2: <uv\.h> may appear only in src/common/net src/node/daemon'
expect 'lmdb.h in governance' '^src/governance/database\.c:2: <lmdb\.h> may appear only in src/common/kv src/node/log'
expect 'raft.h in net' '^src/common/net/core\.c:2: <raft\.h> may appear only in src/node/consensus'
expect 'header without folder' '^src/common/auth/plain\.c:2: .*has no folder'
expect 'header through dots' '^src/common/auth/dots\.c:2: .*goes through dots'
expect 'header that does not exist' '^src/common/auth/gone\.c:2: .*is not a file'
expect 'public header in quotes' '^src/common/auth/public\.c:2: .*write <conclave/limits\.h>'
expect 'strcpy' '^src/common/auth/calls\.c:2: strcpy\(\) is forbidden'
expect 'sprintf' '^src/common/auth/calls\.c:3: sprintf\(\) is forbidden'
expect 'strtok' '^src/common/auth/calls\.c:4: strtok\(\) is forbidden'
expect 'alloca' '^src/common/auth/calls\.c:5: alloca\(\) is forbidden'
expect 'a header of Linux' '^src/common/net/address\.c:2: <linux/fs\.h> is not on all systems'
expect 'a constant of Linux' '^src/common/net/address\.c:3: SOCK_CLOEXEC is not'
expect 'a function of Linux' '^src/common/net/address\.c:4: eventfd_write is not'
expect 'a file of Linux' '^src/common/net/address\.c:5: /proc or /sys is not'
expect 'a function that only a test uses' '^src/common/base/unused\.h:2: no program uses for_tests'
expect 'an unused macro' '^src/common/base/unused\.h:3: no program uses DEAD_BYTES'
expect 'an unused inline function' '^src/common/base/unused\.h:4: no program uses dead_inline'
expect 'folder without a row' '^src/node/newlayer/a\.c:1: .*no row'
expect 'a sixth folder' '^src/sixth/a\.c:1: .*not one of the five'
expect 'node on client, whatever its row says' '^src/node/daemon/front\.c:2: src/node/ may not include'
expect 'an independent check on a description' '^tests/sim/sim_model\.c:2: .*brings in src/common/schema'
expect 'the same through another header' '^src/proof/audit/count\.c:2: .*governance/command\.h. brings in src/common/schema'
expect 'line length' '^src/common/base/wide\.c:2: the line has 101 columns'
expect 'tab' '^src/common/base/tab\.c:2: a tab'
expect 'promise' '^src/common/base/later\.c:2: the word TO''DO'
expect 'another promise' '^src/common/base/later\.c:3: the word FIX''ME'
expect 'file length' '^src/common/base/long\.c:701: the file has 701 lines'
expect 'no opening comment' '^src/common/base/silent\.c:1: .*does not open with a comment'
expect 'registry in a lock file' '^tests/client/package-lock\.json:1: an address of a package registry'
expect 'count of faults: none but these' 'tools/dev/lint: 42 faults'
checks=$((checks + 1))
if [[ $status -ne 1 ]]; then
    printf 'FAIL: exit status %d for a tree with faults, expected 1\n' "$status"
    failed=$((failed + 1))
fi

printf 'test_lint: %d checks, %d failed\n' "$checks" "$failed"
if [[ $failed -gt 0 ]]; then
    printf '%s\n' "$output"
    exit 1
fi
