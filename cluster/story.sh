# shellcheck shell=bash
# Functions for cluster/demo, cluster/charter and cluster/hive, which source this file. They print headings and commands, check results, and
# manage a cluster in a temporary directory, which is removed at the end. The caller sets `here` to the root of the sources, and `keep` to 1 if
# the cluster should stay.

if [ -t 1 ] && [ -z "${NO_COLOR:-}" ]; then
    bold=$'\e[1m' dim=$'\e[2m' green=$'\e[32m' red=$'\e[31m' blue=$'\e[34m' plain=$'\e[0m' terminal=1
else
    # shellcheck disable=SC2034 # `dim` is for the scripts that source this file
    bold='' dim='' green='' red='' blue='' plain='' terminal=0
fi
columns=$(tput cols 2>/dev/null || echo 80)
chapter=0

heading() {
    chapter=$((chapter + 1))
    printf '\n%s%d. %s%s\n' "$bold" "$chapter" "$*" "$plain"
}
say() { fold -s -w $((columns - 3)) <<<"$*" | sed 's/^/   /; s/ *$//'; }
show() { # prints the command and its output
    printf '%s$ %s%s\n' "$blue" "$(printable "$@")" "$plain"
    shown "$@"
}
shown() { # runs the command, with its output indented
    # Coloured output ends with the line "\e[0m", which is not indented.
    CLICOLOR_FORCE=$terminal COLUMNS=$((columns - 3)) "$@" 2>&1 | sed -u '/^\x1b\[0m$/!s/^./   &/'
}
quoted() { # WORD: quotes it for the shell if necessary
    if [[ "$1" =~ ^[A-Za-z0-9_./:=,@%+-]+$ ]]; then printf '%s' "$1"; else printf "'%s'" "${1//\'/\'\\\'\'}"; fi
}
printable() { # prints a command line for the shell, and breaks a long one before an option
    local words=("${@/#"$here/"/}") line='' part used=12 i=0 # the name before the $ has up to 12 columns
    while [ "$i" -lt ${#words[@]} ]; do
        part=$(quoted "${words[i]}")
        i=$((i + 1))
        if [[ "$part" = --* && "$i" -lt ${#words[@]} && "${words[i]}" != --* ]]; then
            part+=" $(quoted "${words[i]}")"
            i=$((i + 1))
        fi
        if [ $((used + ${#part} + 3)) -gt "$columns" ] && [ "$used" -gt 12 ]; then
            line+=$'\\\n      '
            used=6
        fi
        line+="$part "
        used=$((used + ${#part} + 1))
    done
    printf '%s' "${line% }"
}
progress() { # DONE ALL WHAT
    [ "$terminal" = 1 ] || return 0
    local width=40 filled=$(($1 * 40 / $2))
    printf '\r   [%-*s] %d of %d %s\e[K' "$width" "$(printf '%*s' "$filled" '' | tr ' ' '#')" "$1" "$2" "$3"
    [ "$1" -lt "$2" ] || printf '\n'
}
check() { # WHAT EXPECTED FOUND
    if [ "$2" = "$3" ]; then
        printf '   %sok%s  %s: %s\n' "$green" "$plain" "$1" "$3"
    else
        printf '   %sWRONG%s  %s: expected %s, found %s\n' "$red" "$plain" "$1" "$2" "$3"
        exit 1
    fi
}

json() { conclave "$@" --json; }
leader() { # prints the number of the leading node, and waits until there is one
    local node='' deadline=$((SECONDS + 60))
    while [ -z "$node" ]; do
        [ "$SECONDS" -lt "$deadline" ] || { echo "After 60 seconds no node led the cluster." >&2; return 1; }
        node=$(json status | jq -r '[.nodes[] | select(.up and .status.state == "leader")][0].node // empty') || sleep 0.1
    done
    echo "$node"
}

# Replaces a text in constitution.yaml by `sed -E`. Fails if the template no longer has that text.
edit_constitution() { # PATTERN REPLACEMENT
    grep -Eq -e "$1" constitution.yaml || { echo "The template has nothing like '$1'." >&2; exit 1; }
    sed -E -i "s|$1|$2|" constitution.yaml
}

# Shortens the template's waits. Nobody can close a vote by hand, so votes end as soon as no further ballot can change their outcome. That
# requires final ballots.
shorten_constitution() {
    edit_constitution 'at_least: 1d' 'at_least: 1s'
    edit_constitution 'close_when: missing < 1(, early_close: \{min_open: 1d\})?\}' 'revote: final, early_close: {min_open: 0s}}'
}

story_begin() { # NAME PORT: makes the directory of the cluster `NAME`
    directory=$(mktemp -d "${TMPDIR:-/tmp}/conclave-$1.XXXX")
    export CONCLAVE_RECEIPTS=$directory/receipts
    export CONCLAVE_LOCAL_DIR=$directory/cluster CONCLAVE_LOCAL_PORT=$2
    trap story_end EXIT
    trap 'exit 130' INT TERM
}

story_end() {
    local status=$?
    # shellcheck disable=SC2154 # set by the script that sources this file
    if [ "$keep" = 1 ] && [ "$status" = 0 ]; then
        return
    fi
    [ ! -f "$CONCLAVE_LOCAL_DIR/nodes" ] || "$here/cluster/local" down >/dev/null 2>&1 || true
    cd /
    rm -rf "$directory"
}

build() {
    heading "Build"
    cd "$here" || exit
    show "$here/tools/setup" --build
    printf '%s$ tools/build%s\n' "$blue" "$plain"
    tools/build # not through `show`, because its progress needs the terminal
    export CONCLAVE_BIN_DIR=$here/build/release
}

tell_kept() { # MEMBER COMMAND...: explains how to use the running cluster, in a browser as MEMBER and with these commands
    local member=$1 site=http://localhost:$((CONCLAVE_LOCAL_PORT + 250)) officer voter
    shift
    officer=$(conclave key link --site "$site")
    voter=$(conclave key link --site "$site" --key "$directory/keys/$member.key")
    cat <<TEXT

The cluster is still running in $directory. Each of these links signs a browser in, once:

  as the first officer  $officer
  as $(printf '%-18s' "$member") $voter

To use it in this terminal:

  export CONCLAVE_LOCAL_DIR=$CONCLAVE_LOCAL_DIR
  eval "\$($here/cluster/local env)"
$(printf '  %s\n' "$@")
  $here/cluster/local wipe --yes && rm -r $directory     # stops the nodes and removes everything

TEXT
}
