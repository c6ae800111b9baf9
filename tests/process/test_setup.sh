#!/bin/bash
# Tests how tools/setup and CMake judge other systems. These are imitations: a library's version is changed in a copy of its pkg-config file,
# and apt is missing from the PATH, or is a script. Nothing is installed. tests/hosts/test_systems_* use real systems.
# shellcheck disable=SC2317 # the functions are called through check
set -u
top=${CONCLAVE_SOURCE_DIR:-$(cd "$(dirname "$0")/../.." && pwd)}
# shellcheck source=tests/process/support/check.sh
. "$top/tests/process/support/check.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset CONCLAVE_SKIP_SETUP
export PKG_CONFIG_PATH=$work/modules${PKG_CONFIG_PATH:+:$PKG_CONFIG_PATH}
mkdir "$work"/{bin,modules}
for program in bash env dirname mktemp rm tail sed sort uniq awk grep gcc objcopy cmake ninja pkg-config node npm jq; do
    ln -s "$(type -P "$program")" "$work/bin"
done

pretend() { # MODULE=VERSION...
    local pair
    rm -f "$work"/modules/*
    for pair; do
        printf 'Name: other\nDescription: other\nVersion: %s\n' "${pair#*=}" >"$work/modules/${pair%=*}.pc"
    done
}

script() { # PROGRAM BODY
    printf '#!/bin/bash\n%s\n' "$2" >"$work/bin/$1"
    chmod +x "$work/bin/$1"
}

ends_with() { # STATUS COMMAND...
    "${@:2}" >"$work/output" 2>&1
    [[ $? -eq $1 ]] || ! cat "$work/output"
}

said() { # TEXT
    [[ $(tr -s ' \n' ' ' <"$work/output") = *"$1"* ]] || ! cat "$work/output"
}

setup() {
    PATH=$work/bin "$top/tools/setup" "$@"
}

check 'without apt, setup goes on if everything is there' ends_with 0 setup --build
pretend lmdb=1.0.0 raft=0.22.0
rm "$work/bin/ninja"
check 'without apt, setup stops if something is missing' ends_with 1 setup --build
check 'it names a program' said 'the program ninja'
check 'it names a library that is too new' said 'lmdb, version 0.9.24 or later but below 0.9.70; 1.0.0 is installed'
check 'it names a library that is too old' said 'raft, version 0.22.1 or later but below 0.22.2; 0.22.0 is installed'
check 'it offers an image' grep -q '^  docker build --target tools ' "$work/output"
check 'it offers a container' grep -qx "  docker run .* && cluster/demo'" "$work/output"
check 'the tests stop too' ends_with 1 setup --core
check 'their container runs the tests' grep -qx "  docker run .* && tests/run'" "$work/output"

# The versions are those of Ubuntu 22.04.
pretend libcurl=7.81.0
rm "$work/bin/cmake"
script apt-get "echo \"\${!#}\" >>'$work/apt-calls'"
script apt-cache 'printf "%s:\n  Candidate: %s\n" ninja-build 1.10.1-1 cmake 3.22.1-1ubuntu1 libcurl4-openssl-dev 7.81.0-1ubuntu1'
script dpkg-query 'echo " ca-certificates=installed"'
# shellcheck disable=SC2016 # the script expands this
script sudo 'while [[ $1 = -* ]]; do shift; done; "$@"'
check 'setup stops if the packages of apt are too old' ends_with 1 setup --build
check 'it names only what apt cannot bring' said \
    'lacks: the program cmake, version 4.4 or later; apt has 3.22.1 the library libcurl, version 7.87 or later; 7.81.0 is installed If'
check 'it says where CMake comes from' grep -q '^  programs=.*tools/toolchain' "$work/output"
check 'it has installed nothing' test "$(<"$work/apt-calls")" = update

rm "$work/bin/gcc"
script gcc 'echo 15.2.0'
check 'setup stops if gcc is too old' ends_with 1 setup --build
check 'it names both versions' said 'the program gcc, version 16 or later; 15.2.0 is installed'

cat >"$work/CMakeLists.txt" <<END
cmake_minimum_required(VERSION 4.4)
project(probe C)
set(CONCLAVE_PROGRAMS ON)
set(CONCLAVE_SERVERS ON)
include("$top/tools/cmake/Compiler.cmake")
include("$top/tools/cmake/Dependencies.cmake")
get_directory_property(OPTIONS COMPILE_OPTIONS)
message(STATUS "options: \${OPTIONS}")
END
configure=(cmake -S "$work" -B "$work/build" -G Ninja)
for pair in lmdb=1.0.0 lmdb=0.9.90 libxxhash=0.7.3 libsodium=1.0.17 openssl=1.1.1 libcurl=7.81.0 raft=0.22.0 raft=0.22.2; do
    pretend "$pair"
    check "CMake refuses $pair" ends_with 1 "${configure[@]}"
    check 'it names the library and its version' said "The library ${pair/=/ } cannot be used"
done
pretend
check 'the same directory is configured once the libraries are right' ends_with 0 env -u CONCLAVE_WERROR "${configure[@]}" -U CONCLAVE_WERROR
check "warnings do not stop a user's build" test "$(grep -c -e -Werror "$work/output")" = 0
check 'CI configures it again' ends_with 0 env CONCLAVE_WERROR=ON "${configure[@]}"
check 'warnings stop that build' said ';-Werror;'

echo 'int crypto_sign_verify_detached(void) { return 0; }' | gcc -shared -fPIC -x c -o "$work/lenient.so" -
check 'CMake refuses a libsodium with another rule' ends_with 1 env "LD_PRELOAD=$work/lenient.so" "${configure[@]}"
check 'it names the signature' said 'valid only with the cofactor'

# This libraft claims the right version, but its raft_init stores two defaults where 0.22.0 does. A node runs the same check.
real_raft() { # OPTION
    PKG_CONFIG_PATH+=:$top/build/raft/lib/pkgconfig pkg-config "$1" raft
}
read -ra raft_options < <(real_raft --cflags)
gcc -c -fPIC "${raft_options[@]}" -x c -o "$work/old_raft.o" - <<'END'
#include <raft.h>
#include <string.h>
__typeof__(raft_init) __real_raft_init;
int __wrap_raft_init(struct raft *raft, struct raft_io *io, struct raft_fsm *fsm, raft_id id, const char *address)
{
    const unsigned threshold_and_trailing[] = {1024, 2048};
    int status = __real_raft_init(raft, io, fsm, id, address);
    memcpy(&raft->snapshot, threshold_and_trailing, sizeof threshold_and_trailing);
    return status;
}
END
raft_libraries=$(real_raft --libs)
pretend raft=0.22.1
printf 'Cflags: %s\nLibs: -Wl,--wrap=raft_init,%s %s\n' "${raft_options[*]}" "$work/old_raft.o" "$raft_libraries" >>"$work/modules/raft.pc"
check 'CMake refuses an older libraft under the right name' ends_with 1 "${configure[@]}"
check 'it names the version' said 'libraft is not the release 0.22.1, because it is 0.22.0 or older'
[[ $failures -eq 0 ]]
