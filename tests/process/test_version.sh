#!/bin/bash
# Tests tools/version in a repository of its own, in its clones and in its archives.
set -euo pipefail

# shellcheck source=tests/process/support/check.sh
. "$(dirname "${BASH_SOURCE[0]}")/support/check.sh"

top=$(cd "$(dirname "$0")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export HOME=$work TZ=Asia/Tokyo GIT_{AUTHOR,COMMITTER}_{NAME,EMAIL}=test
series=$(sed -n 's/^series=//p' "$top/tools/version")

commit() { GIT_COMMITTER_DATE=$1 git commit --quiet --allow-empty --message "${2:-$1}"; } # TIME [SUBJECT]
prints() { [[ $("$1/tools/version") = "$2" ]]; }                                         # DIRECTORY LINE
has_time() { prints "$1" "$series.$2 $(git rev-parse --short=12 HEAD)"; }                # DIRECTORY DIGITS

mkdir -p "$work/origin/tools"
cd "$work/origin"
cp "$top/.gitattributes" .
# If these sources are from an archive, git has replaced its placeholder in the script.
sed "s/^archived=.*/archived='\$Format:%ct %H %f\$'/" "$top/tools/version" | install /dev/stdin tools/version
check 'sources without a commit say so' prints . "$series.0 unknown"

git init --quiet
git add .
commit 2027-01-01T00:59:59+01:00
check "the version has the commit's time in UTC" has_time . 20261231235959
commit 2027-01-01T00:59:59+01:00
check 'a commit in the same second is higher' has_time . 20270101000000
commit 2020-01-01T00:00:00Z
check 'so is a commit whose clock was behind' has_time . 20270101000001
git checkout --quiet -b side HEAD~2
commit 2026-01-01T00:00:00Z
GIT_COMMITTER_DATE=2026-01-01T00:00:00Z git merge --quiet --no-edit -
check 'a merge is higher than both parents' has_time . 20270101000002

check_everywhere() { # WHAT DIGITS
    rm -rf ../shallow ../archive
    git clone --quiet --depth 1 "file://$PWD" ../shallow
    git archive --prefix=archive/ HEAD | tar -x --touch -C ..
    for place in origin shallow archive; do
        check "$1 ($place)" has_time "../$place" "$2"
    done
}
commit 2040-01-01T00:00:00Z "version: $series.0"
check_everywhere 'the release has no time' 0
commit 2040-03-04T05:06:07Z "version: $series.0 isn't * \"this\""
check_everywhere 'the next commit has its time' 20400304050607
mkdir copy
cp -r tools copy
check "a copy in another project does not take that project's commit" prints copy "$series.0 unknown"

for file in cluster/helm/conclave/Chart.yaml tools/clients/typescript/package{,-lock}.json tools/clients/python/setup.py; do
    check "$file has the series" grep -qwF "$series.0" "$top/$file"
done

[ "$failures" -eq 0 ]
