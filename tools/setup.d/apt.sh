# shellcheck shell=bash
# Part of tools/setup: asks apt what it offers, and installs packages. apt's sources and settings stay as they are.

offers='' # a line for each package of the last read_offers: its name and its upstream version
installed_packages=''
lists_refreshed=0

has_apt() {
    type -P apt-get dpkg-query >/dev/null
}

read_installed_packages() {
    has_apt || return 0
    installed_packages=$(dpkg-query -W -f ' ${Package}=${db:Status-Status}')
}

is_installed() { # PACKAGE
    [[ $installed_packages = *" $1=installed"* ]]
}

# Succeeds if apt_as_root works. sudo asks for its password here. Without a terminal it fails instead, so an unattended run never waits.
is_privileged() {
    [[ $EUID -ne 0 ]] || return 0
    type -P sudo >/dev/null || return 1
    sudo -n true 2>/dev/null || sudo -v
}

apt_as_root() { # ARGUMENT...
    local -a sudo=()
    [[ $EUID -eq 0 ]] || sudo=(sudo -n --)
    quietly "${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 "$@"
}

refresh_lists() {
    [[ $lists_refreshed -eq 0 ]] || return 0
    lists_refreshed=1
    apt_as_root update || say "apt could not refresh all of its lists (see above); going on with what it has"
}

# Gets apt's package lists if there are none, as in a new container.
ensure_lists() {
    if [[ -z $(apt-get indextargets 'Created-By: Packages') ]] && is_privileged; then
        refresh_lists
    fi
}

# Asks apt which versions it would install. One call serves many packages, because apt can take seconds to start.
read_offers() { # PACKAGE[|PACKAGE]...
    local -a names
    IFS=' |' read -ra names <<<"$*"
    offers=$(apt-cache policy "${names[@]}" | awk '
        /^[^ ]/ { name = $1; sub(/:$/, "", name) }
        $1 == "Candidate:" && $2 != "(none)" { sub(/^[0-9]+:/, "", $2); sub(/[-+~].*/, "", $2); print name, $2 }')
}

# Prints the name and the version of the first alternative that apt offers in a usable version. Fails if there is none.
find_offer() { # PACKAGE[|PACKAGE] FROM BELOW
    local name offer
    for name in ${1//|/ }; do
        if offer=$(grep -m 1 "^$name " <<<"$offers") && is_in_range "${offer#* }" "$2" "$3"; then
            printf '%s\n' "$offer"
            return 0
        fi
    done
    return 1
}

# Returns 1, with a message, if the packages cannot be installed.
install_packages() { # PACKAGE...
    [[ $# -gt 0 ]] || return 0
    if ! is_privileged; then
        say "these packages are missing, and installing them needs root or sudo: $* (as root: $INVOCATION)"
        return 1
    fi
    say "installing $# packages: $*"
    refresh_lists
    if ! apt_as_root install --no-install-recommends "$@"; then
        say "apt could not install them (see above)"
        return 1
    fi
    hash -r
}
