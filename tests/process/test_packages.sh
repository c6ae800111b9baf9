#!/bin/bash
# Tests that tools/packages gives every package the version of the programs. The Debian packages and the archive need a build of their own, so only
# the long tier makes them here. test_deploy.sh and tests/hosts test their contents.
set -euo pipefail

# shellcheck source=tests/process/support/check.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/check.sh"

top=$(cd "$(dirname "$0")/../.." && pwd)
[[ -e $top/.git ]] || { echo 'skipped: the source archive is made from a clone'; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
read -r _ version _ < <("${CONCLAVE_BIN_DIR:?give the build directory}/conclaved" --version)
has_line() { grep -qxF "$3" <<<"$(tar -xOf "$1" "$2")"; } # ARCHIVE FILE LINE

if [[ ${CONCLAVE_LONG_TESTS:-0} = 1 ]]; then
    "$top/tools/packages" --out .
    for name in conclave libconclave-dev; do
        check "$name has the version" test "$(dpkg-deb --field "$name"_*.deb Version)" = "$version"
    done
    tar -xf "conclave-$version-linux-$(uname -m).tar.gz" --one-top-level=unpacked --strip-components=1
    check 'the archive has it' grep -qF " $version " <<<"$(unpacked/bin/conclaved --version)"
else
    "$top/tools/packages" --out . source chart typescript python
fi
files=(*conclave*)
check 'the checksums are right' sha256sum --check --quiet SHA256SUMS
check 'every package has one' test "$(wc -l <SHA256SUMS)" = "${#files[@]}"
for key in version appVersion; do
    check "the chart has the $key" has_line "conclave-$version.tgz" conclave/Chart.yaml "$key: $version"
done
check 'the package for npm has it' has_line "conclave-client-$version.tgz" package/package.json "  \"version\": \"$version\","
check 'the wheel has it' test -s "conclave_client-$version-py3-none-any.whl"
tar -xf "conclave-$version.tar.gz"
check 'the source archive has it, and its commit' test "$("conclave-$version/tools/version")" = "$version $(git -C "$top" rev-parse --short=12 HEAD)"

[ "$failures" -eq 0 ]
