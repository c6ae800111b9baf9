#!/bin/bash
# Tests that the configuration of a build is refused on machines that Conclave does not support,
# with a message that says why. Only the compiler is needed, because nothing is linked.
set -u
source=${CONCLAVE_SOURCE_DIR:-$(cd "$(dirname "$0")/../.." && pwd)}
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
tried=0

# refuses NAME COMPILER FLAGS
refuses() {
    if ! echo 'int main(void);' | "$2" "$3" -x c -c -o "$directory/probe.o" - 2> /dev/null; then
        echo "skipped: $2 does not compile for $1"
        return
    fi
    tried=$((tried + 1))
    cmake -S "$source" -B "$directory/$1" -DCMAKE_C_COMPILER="$2" -DCMAKE_C_FLAGS="$3" -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY \
        > "$directory/$1.log" 2>&1 && { echo "$1: configured"; exit 1; }
    tr -s ' \n' ' ' < "$directory/$1.log" | grep -q 'Conclave needs a 64-bit little-endian machine' ||
        { echo "$1: refused without the sentence:"; cat "$directory/$1.log"; exit 1; }
}

refuses i386 gcc -m32
refuses s390x clang-22 --target=s390x-linux-gnu
if [ "$tried" -eq 0 ]; then exit 77; fi
