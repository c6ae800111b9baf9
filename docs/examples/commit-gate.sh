#!/bin/sh
# Ties a vote to one git commit. Run it in the repository, with the commit checked out. docs/guides/PROGRAMS.md explains it.
#
#   commit-gate.sh propose [OPTION...]   submits the proposal to deploy this commit; options of `conclave proposal submit`
#   commit-gate.sh check [OPTION...]     exits with 0 only if that proposal is in force; options of `conclave decision check`
#
# GATE_PROPOSAL is the proposal's id (default: made from the commit). GATE_TRACK is the track that it must take (default: release; empty: any).
# GATE_ANCHOR is a receipt that you trust (default: anchor.tlog-proof beside this script, if it exists).
# CONCLAVE_CACHE may name a directory that makes later checks fast. Whoever can write it can forge an approval.
set -eu
export CONCLAVE_CACHE="${CONCLAVE_CACHE:-off}"

commit=$(git rev-parse --verify HEAD)
id=${GATE_PROPOSAL:-deploy-$(printf %.12s "$commit")}
track=${GATE_TRACK-release}
anchor=$(dirname "$0")/anchor.tlog-proof
[ -e "$anchor" ] || anchor=
anchor=${GATE_ANCHOR:-$anchor}
text="Deploy the commit $commit."

verb=${1:-}
[ $# -eq 0 ] || shift
case $verb in
propose)
    exec conclave proposal submit --title "Deploy $(printf %.12s "$commit")" --body "$text" "$@" -- "$id"
    ;;
check)
    changes=$(git status --porcelain)
    if [ -n "$changes" ]; then
        echo "commit-gate.sh: the files differ from the commit $commit" >&2
        exit 1
    fi
    # Any member can submit a proposal with this id, so the text and the track decide. Without the "--", the id --help would exit with 0.
    exec conclave decision check --fresh ${track:+--track "$track"} --sha256 "$(printf %s "$text" | sha256sum | cut -c 1-64)" \
        --cluster "${CONCLAVE_CLUSTER:?set it to the id of your cluster}" ${anchor:+--anchor "$anchor"} "$@" -- "$id"
    ;;
*)
    echo "usage: commit-gate.sh propose|check [OPTION...]" >&2
    exit 2
    ;;
esac
