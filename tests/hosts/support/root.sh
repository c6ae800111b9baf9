# shellcheck shell=bash
# Makes Debian root file systems for tests, and keeps them in ~/.cache/conclave. The mirror is that of this machine. So is the release,
# unless the caller sets `suite` afterwards.

# shellcheck source=/dev/null
codename=$(. /etc/os-release && echo "$VERSION_CODENAME")
suite=$codename

# Prints the address at which apt finds the main suite of this machine's release.
find_mirror() {
    # shellcheck disable=SC2016 # apt expands these, not the shell
    apt-get indextargets --format '$(ORIGIN)|$(CODENAME)|$(COMPONENT)|$(REPO_URI)' 'Created-By: Packages' |
        awk -F '|' -v codename="$codename" '$1 == "Debian" && $2 == codename && $3 == "main" && !found++ { print $4 }'
}

# mmdebstrap mounts /dev and /proc in the new root. In a mount namespace, these mounts end with it even if it is killed.
# It also names a new file descriptor in a command for dash, which accepts only 0 to 9. So inherited descriptors are closed first.
bootstrap() ( # ROOT MMDEBSTRAP_OPTION...
    for descriptor in {3..9}; do
        exec {descriptor}>&-
    done
    unshare --mount mmdebstrap --mode=root --aptopt='Acquire::Check-Valid-Until "false"' "${@:2}" "$suite" "$1" \
        "deb $(find_mirror) $suite main"
)

# Prints the directory of a root. Runs `MAKE DIRECTORY` first, unless the root was made by the same scripts from the same INPUTS.
cached_root() { # MAKE INPUTS
    local cache=${XDG_CACHE_HOME:-$HOME/.cache}/conclave root
    root=$cache/$suite-$({ cat "$0" "${BASH_SOURCE[0]}" && echo "$2"; } | sha256sum | cut -c 1-12)
    mkdir -p "$cache"
    exec 9>"$cache/lock"
    [[ -d $root ]] || flock 9 # another test may be making it
    if [[ ! -d $root ]]; then
        echo "making a root file system in $root" >&2
        rm -rf --one-file-system "$cache/unfinished"
        "$1" "$cache/unfinished" >"$cache/image.log" 2>&1 || {
            tail -n 30 "$cache/image.log" >&2
            exit 1
        }
        mv "$cache/unfinished" "$root"
    fi
    echo "$root"
}
