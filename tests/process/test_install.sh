#!/bin/bash
# Tests `cmake --install`. Every man page, completion and unit must be in the folder where a system looks for it. docs/examples/vote.c must
# build with pkg-config, find_package and FetchContent, and vote.
set -euo pipefail

build=${CONCLAVE_BIN_DIR:?give the build directory in CONCLAVE_BIN_DIR}
source_dir=${CONCLAVE_SOURCE_DIR:-$(cd "$(dirname "$0")/../.." && pwd)}
if grep -qE '^CONCLAVE_(SANITIZE:STRING=.|COVERAGE:BOOL=ON)' "$build/CMakeCache.txt"; then
    echo "skipped: an instrumented build is not installed"
    exit 77
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cmake --install "$build" --prefix "$work/first" >"$work/install.log" || {
    cat "$work/install.log"
    exit 1
}
mv "$work/first" "$work/moved" # only the systemd unit may depend on the installation directory
prefix=$work/moved
failed=0

fail() {
    printf 'FAIL: %s\n' "$*"
    failed=1
}

read -r version commit < <("$source_dir/tools/version")
for program in conclave conclaved conclave-web; do
    "$prefix/bin/$program" --help >/dev/null </dev/null || fail "$program --help ends with status $?"
    "$prefix/bin/$program" --version </dev/null | grep -qE "^$program $version .*\(commit $commit\)$" ||
        fail "$program --version does not say the version and the commit of tools/version"
done

for page in "$source_dir"/docs/man/*.[1-8] "$build/conclave.1"; do
    installed=$prefix/share/man/man${page##*.}/${page##*/}
    cmp -s "$page" "$installed" || fail "$installed is not $page"
done
for pair in bash:bash-completion/completions/conclave zsh:zsh/site-functions/_conclave fish:fish/vendor_completions.d/conclave.fish; do
    "$prefix/bin/conclave" completion "${pair%%:*}" | cmp -s - "$prefix/share/${pair#*:}" ||
        fail "share/${pair#*:} is not the output of conclave completion ${pair%%:*}"
done

# Prints the completions of the last word. Pass the words as bash splits a line, which it also does at : and = (COMP_WORDBREAKS).
completions() { # WORD...
    # shellcheck disable=SC2016 # for the inner shell
    bash -c '. "$0" && COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) && _conclave && echo "${COMPREPLY[*]}"' \
        "$prefix/share/bash-completion/completions/conclave" "$@"
}
[[ $(completions conclave --endpoint 127.0.0.1 : 7201 mem) = member ]] || fail "no completion after --endpoint HOST:PORT"
[[ $(completions conclave --endpoint = 127.0.0.1 : 7201 member adm) = admit ]] || fail "no completion after --endpoint=HOST:PORT"
[[ $(completions conclave constitution new --template '') = 'team club association project' ]] || fail "no completion of templates"
[[ -z $(completions conclave --key /et) ]] || fail "file names are not left to bash, which escapes them and adds / to directories"

for unit in conclaved:conclaved conclaved@:%i; do
    file=$prefix/lib/systemd/system/${unit%:*}.service
    grep -qxF "ExecStart=$work/first/bin/conclaved --config /etc/conclave/${unit#*:}.ini" "$file" ||
        fail "the unit does not start the installed program: $(grep -F ExecStart= "$file")"
    grep -qE '@[A-Z_]+@' "$file" && fail "$file has a placeholder left"
done
grep -qF "ExecStart=$work/first/bin/conclave-web --config" "$prefix/lib/systemd/system/conclave-web.service" ||
    fail "the unit does not start the installed web gateway"
[[ -f $prefix/lib/sysusers.d/conclave.conf ]] || fail "the unit's user is not declared"

strange=$(nm -g --defined-only "$(find "$prefix" -name libconclave.a)" | awk 'NF == 3 && $3 !~ /^conclave_/ { print $3 }')
[[ -z $strange ]] || fail "libconclave.a exports names that are not conclave_*: $strange"

# --- Build docs/examples/vote.c in each way ---

cp "$source_dir/docs/examples/vote.c" "$work/vote.c"
cat >"$work/CMakeLists.txt" <<'CMAKE'
cmake_minimum_required(VERSION 3.25)
project(example LANGUAGES C)
if(CONCLAVE_GIT)
    include(FetchContent)
    FetchContent_Declare(conclave GIT_REPOSITORY "${CONCLAVE_GIT}" GIT_TAG main)
    FetchContent_MakeAvailable(conclave)
else()
    find_package(conclave 0.1 REQUIRED)
endif()
add_executable(vote vote.c)
target_link_libraries(vote PRIVATE conclave::conclave)
CMAKE

by_cmake() { # NAME SETTING...: with the default generator of cmake, because Conclave's own build uses ninja
    if ! cmake -S "$work" -B "$work/$1" -G 'Unix Makefiles' "${@:2}" >"$work/$1.log" 2>&1 ||
        ! cmake --build "$work/$1" --parallel 2 >>"$work/$1.log" 2>&1; then
        cat "$work/$1.log"
        fail "the example does not build by $1"
    fi
}

pc_dir=$(dirname "$(find "$prefix" -name conclave.pc)")
read -ra flags <<<"$(PKG_CONFIG_PATH=$pc_dir pkg-config --cflags --libs conclave)"
mkdir "$work/pkg-config"
"${CC:-gcc}" -std=c23 -Wall -Wextra -Werror -o "$work/pkg-config/vote" "$work/vote.c" "${flags[@]}" ||
    fail "the example does not build with: ${flags[*]}"
by_cmake find_package -D CMAKE_PREFIX_PATH="$prefix"

# Make a repository of the working tree, for FetchContent to clone.
git init -q -b main "$work/repository"
git -C "$source_dir" ls-files -z --cached --others --exclude-standard CMakeLists.txt include src tools/cmake tools/setup.d tools/version |
    (cd "$source_dir" && xargs -0 cp --parents -t "$work/repository")
git -C "$work/repository" add --all
git -C "$work/repository" -c user.name=test -c user.email=test@localhost commit -q -m all
launcher=()
! command -v ccache >/dev/null || launcher=(-D CMAKE_C_COMPILER_LAUNCHER=ccache)
CCACHE_BASEDIR=$work CCACHE_NOHASHDIR=1 by_cmake FetchContent -D CONCLAVE_GIT="file://$work/repository" "${launcher[@]}"
[[ ! -e $(find "$work/FetchContent" -name conclaved) ]] || fail "FetchContent builds the nodes too"

# --- Run vote on a cluster of the installed programs ---

# shellcheck source=tests/process/support/ports.sh
. "$source_dir/tests/process/support/ports.sh"
free_base {,10,20}{1,2,3}
unset CONCLAVE_BIN_DIR CONCLAVE_LOCAL_DIR CONCLAVE_ENDPOINTS CONCLAVE_KEY CONCLAVE_CA NOTIFY_SOCKET XDG_STATE_HOME
export HOME=$work/home
mkdir "$HOME"
trap '"$prefix/bin/conclave-local" wipe --yes >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
"$prefix/bin/conclave-local" --port "$base" up --tls >"$work/up.log" 2>&1 || {
    cat "$work/up.log"
    fail "conclave-local does not start a cluster"
    exit 1
}
[[ -d $HOME/.local/state/conclave-local/node1 ]] || fail "conclave-local does not keep its cluster in the home directory"
eval "$("$prefix/bin/conclave-local" env)"
[[ ! -d $source_dir/build/lib/conclave || $(conclave status) = *'lib25519 on nodes 1, 2, 3'* ]] || fail "the installed nodes lack lib25519"
conclave key new ada --key "$work/ada.key" --passphrase --passphrase-fd 3 --json 3<<<'correct horse' >"$work/ada.json"
conclave member admit ada --public-key "$(jq -r .public_key "$work/ada.json")" --quiet
conclave poll open lunch --title Lunch --question 'pizza,title=Pizza?' --for 1h --quiet
conclave cluster set --reads members --quiet

vote() { # HOW KEY CHOICE: status and output in $status and $said
    status=0
    said=$(CONCLAVE_PASSPHRASE='correct horse' "$work/$1/vote" "${CONCLAVE_ENDPOINTS%%,*}" "$2" lunch pizza "$3" 2>&1) || status=$?
}
vote pkg-config "$CONCLAVE_KEY" yes
[[ $status = 0 && $said = 'yes 1, no 0: 1/1 > 1/2: yes' ]] || fail "by pkg-config: $status, $said"
vote find_package "$work/ada.key" no
[[ $status = 0 && $said = 'yes 1, no 1: 1/2 > 1/2: no' ]] || fail "by find_package: $status, $said"
vote FetchContent "$work/ada.key" yes
[[ $status = 0 && $said = 'yes 2, no 0: 2/2 > 1/2: yes' ]] || fail "by FetchContent: $status, $said"
vote FetchContent "$work/ada.key" perhaps
[[ $status = 6 && $said = *'(bad_answer)' ]] || fail "a wrong answer: $status, $said"

exit "$failed"
