#!/bin/bash
# Tests the ways to deploy Conclave. Builds the Debian packages, checks their contents and runs their programs. Validates the systemd units, and
# starts them under a systemd. tests/containers has the tests of the Helm chart and the Compose file.
set -euo pipefail

build=${CONCLAVE_BIN_DIR:?give the build directory in CONCLAVE_BIN_DIR}
source_dir=${CONCLAVE_SOURCE_DIR:-$(cd "$(dirname "$0")/../.." && pwd)}
export CONCLAVE_SOURCE_DIR=$source_dir
if grep -qE '^CONCLAVE_(SANITIZE:STRING=.|COVERAGE:BOOL=ON)' "$build/CMakeCache.txt"; then
    echo "skipped: an instrumented build is not packed"
    exit 77
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0

fail() {
    printf 'FAIL: %s\n' "$*"
    failed=1
}

# --- The packages ---

somebody='Jo Doe <jo@example.org>'
cpack --config "$build/CPackConfig.cmake" -B "$work/packages" -D CPACK_PACKAGE_CONTACT="$somebody" \
    -D CPACK_DEBIAN_COMPRESSION_TYPE=none >"$work/cpack.log" 2>&1 || {
    cat "$work/cpack.log"
    exit 1
}
package=$(echo "$work"/packages/conclave_*.deb)
development=$(echo "$work"/packages/libconclave-dev_*.deb)
read -r version _ < <("$source_dir/tools/version")
[[ $(dpkg-deb -f "$package" Version) = "$version" ]] || fail "the package's version is not $version"

dpkg-deb -x "$package" "$work/unpacked"
dpkg-deb -e "$package" "$work/control"
dpkg-deb -x "$development" "$work/development"
multiarch=$(dpkg-architecture -qDEB_HOST_MULTIARCH)
for program in conclave conclaved conclave-web; do
    "$work/unpacked/usr/bin/$program" --version </dev/null | grep -qF "$version" || fail "$program does not run"
    # Every library that the program needs must be in a package that this one depends on. Check only libraries of this machine's ABI,
    # because packages for other ABIs, such as libc6-x32, have files of the same names.
    while read -r library; do
        owner=$(dpkg-query -S "*/$multiarch/$library" 2>/dev/null | sed -n '1s/:.*//p')
        if [[ -z $owner ]] || ! dpkg-deb -f "$package" Depends | grep -qwF -- "$owner"; then
            fail "$program needs $library of $owner, which is no dependency"
        fi
    done < <(objdump -p "$work/unpacked/usr/bin/$program" | awk '$1 == "NEEDED" && $2 !~ /^ld-linux/ { print $2 }')
done
# conclave loads some libraries only when it needs them (src/common/base/library.h). The package must need or recommend their packages.
relations=$(dpkg-deb -f "$package" Depends Recommends)
while read -r library; do
    case $library in
    lib25519.so.1) owner=lib25519-1 ;; # dpkg cannot tell, because Debian 12 has no such package
    *) owner=$(dpkg-query -S "*/$multiarch/$library" 2>/dev/null | sed -n '1s/:.*//p') ;;
    esac
    if [[ -z $owner ]] || ! grep -qwF -- "$owner" <<<"$relations"; then
        fail "conclave loads $library of $owner, which is neither needed nor recommended"
    fi
done < <(grep -rhoE 'library_load\("[^"]+' "$source_dir/src" --include='*.c' | sed 's/.*"//' &&
    grep -aoE 'libical\.so[.0-9]+' "$work/unpacked/usr/bin/conclave") # its name depends on the build
if [[ -d $source_dir/build/lib/conclave ]]; then
    diff -r "$source_dir/build/lib/conclave" "$work/unpacked/usr/lib/conclave" || fail "the package lacks Debian's lib25519, or its copyright"
elif grep -qx VERSION_CODENAME=trixie /etc/os-release; then
    dpkg-deb -f "$package" Depends | grep -qF lib25519-1 || fail "the package does not depend on lib25519"
fi
# Debian 12 has only an older libraft, so the package must not depend on it.
! dpkg-deb -f "$package" Depends | grep -qF libraft || fail "the package needs libraft, which a plain Debian 12 does not have"
unit=$work/unpacked/usr/lib/systemd/system/conclaved.service
for file in "$unit" "$work/unpacked/usr/lib/sysusers.d/conclave.conf" "$work/unpacked/usr/share/man/man8/conclaved.8.gz" \
    "$work/unpacked/usr/share/man/man1/conclave.1.gz" "$work/unpacked/usr/share/doc/conclave/copyright" \
    "$work/unpacked/usr/share/doc/conclave/examples/prometheus/rules.yml" "$work/unpacked/usr/bin/conclave-local" \
    "$work/unpacked/usr/share/zsh/vendor-completions/_conclave" \
    "$work/unpacked/usr/share/doc/conclave/docs/reference/PROTOCOL.md" "$work/development/usr/share/doc/libconclave-dev/examples/vote.c" \
    "$work/development/usr/include/conclave/client.h" "$work/development/usr/lib/pkgconfig/conclave.pc"; do
    [[ -s $file ]] || fail "there is no ${file#"$work"/}"
done
[[ $(cat "$work/control/conffiles") = $'/etc/conclave/conclaved.ini\n/etc/conclave/web.ini' ]] || fail "a configuration is no conffile"
# Every user edits this file. If a new package changed it as well, dpkg would ask which version to keep, and fail without a terminal.
[[ $(md5sum <"$work/unpacked/etc/conclave/conclaved.ini") = '4bacafc3eed3a1031fc647d07abda451  -' ]] ||
    fail "the packed configuration is not that of release 0.1.0, so an upgrade stops to ask about it"
for script in postinst prerm postrm; do
    if ! [[ -x $work/control/$script ]] || ! sh -n "$work/control/$script"; then
        fail "$script is no script"
    fi
done
# The file must be a valid configuration after its comments were followed.
sed -e 's/^;id = 1/id = 1/' -e "s|^data_dir = .*|data_dir = $work/data|" -e 's/^;address/address/' \
    "$work/unpacked/etc/conclave/conclaved.ini" >"$work/conclaved.ini"
"$work/unpacked/usr/bin/conclaved" --config "$work/conclaved.ini" --check-config || fail "the packed configuration is refused"

"$work/unpacked/usr/bin/conclave-web" --config "$work/unpacked/etc/conclave/web.ini" --check-config ||
    fail "the packed configuration of the web gateway is refused"

[[ $(dpkg-deb -f "$package" Maintainer) = "$somebody" ]] || fail "the package's maintainer is not who was named"

# The maintainer is found as Debian's tools do, or else as git does.
# shellcheck disable=SC2016 # for cmake
printf '%s\n' "include($source_dir/tools/cmake/PackageContact.cmake)" 'conclave_package_contact(CONTACT)' 'file(WRITE $ENV{OUT} "${CONTACT}")' >"$work/contact.cmake"
contact() { # WANTED NAME=VALUE...: in an environment of these alone
    env -i PATH="$PATH" HOME="$work" OUT="$work/contact" "${@:2}" cmake -P "$work/contact.cmake" >"$work/contact.log" 2>&1
    [[ $(cat "$work/contact") = "$1" ]] || fail "with ${*:2} the maintainer is $(cat "$work/contact"), not $1"
}
git=(GIT_CONFIG_COUNT=2 GIT_CONFIG_KEY_0=user.name GIT_CONFIG_VALUE_0='Git Doe' GIT_CONFIG_KEY_1=user.email GIT_CONFIG_VALUE_1=git@example.org)
contact 'Jo Doe <jo@example.org>' DEBFULLNAME='Jo Doe' DEBEMAIL=jo@example.org NAME=No EMAIL=no@example.org "${git[@]}"
contact 'Jo Doe <jo@example.org>' DEBEMAIL='Jo Doe <jo@example.org>' "${git[@]}"
contact 'Jo Doe <jo@example.org>' NAME='Jo Doe' EMAIL=jo@example.org "${git[@]}"
contact 'Git Doe <git@example.org>' "${git[@]}"

status=0
"$source_dir/tests/process/support/install-package" "$package" || status=$?
case $status in
0 | 77) ;; # with 77, it has printed why it is skipped
*) fail "the package is not installed, started, removed and purged as it should be" ;;
esac

# --- The systemd units ---

if command -v systemd-analyze >/dev/null; then
    mkdir -p "$work/unit"
    units=()
    for file in "${unit%/*}"/*; do
        name=${file##*/}
        sed "s|/usr/bin/conclave|$work/unpacked/usr/bin/conclave|" "$file" >"$work/unit/$name"
        units+=("$work/unit/${name/@/@one}")
    done
    systemd-analyze verify --man=no "${units[@]}" >"$work/verify.log" 2>&1 ||
        fail "systemd-analyze: $(cat "$work/verify.log")"
    [[ ! -s $work/verify.log ]] || fail "systemd-analyze has something to say: $(cat "$work/verify.log")"
    for name in conclaved conclave-node@one conclave-web conclave-mail conclave-backup conclave-trustee; do
        systemd-analyze security --offline=true --threshold=30 "$work/unit/$name.service" >"$work/security.log" 2>&1 || # an exposure of at most 3.0
            fail "systemd-analyze security: $(tail -n 1 "$work/security.log")"
    done
else
    echo "skipped: the units are not verified: that needs systemd"
fi

exit "$failed"
