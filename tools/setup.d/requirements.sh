# shellcheck shell=bash
# Part of tools/setup: says what each purpose needs, and whether this system has it.

# Prints rows of the kind `package`, which only dpkg can check.
package_rows() { # PACKAGE...
    local package
    for package; do
        printf 'package %s - - %s\n' "$package" "$package"
    done
}

# Prints the rows of the file `requirements` for `build` or `core`, without their first column.
table_rows() { # FOR
    sed -n "s/^$1  *//p" "$TOP/tools/setup.d/requirements"
}

# Prints a row `KIND NAME FROM BELOW PACKAGE` for each requirement of a purpose.
requirements_of() { # PURPOSE
    table_rows build
    package_rows ca-certificates # for npm
    if [[ $1 != build && $1 != core ]]; then
        package_rows git dpkg-dev file python3-build python3-setuptools python3-wheel
    fi
    if [[ $1 != build && $1 != packages ]]; then
        table_rows core
        package_rows iptables # for the chaos test as root
    fi
    if [[ $1 = tests || $1 = long || $1 = checks ]]; then
        package_rows clang-22 libclang-rt-22-dev lld make valgrind lmdb-utils time mandoc tmux curl strace
        package_rows llvm-22 # its symbolizer: without names of functions, no suppression of a leak matches
        package_rows chromium chromium-headless-shell firefox-esr
        package_rows dbus-x11 # without it, the browsers bring the system's D-Bus, which is a service
        package_rows golang-go golang-golang-x-mod-dev python3-nacl python3-cffi python3-msgpack python3-pip python3-venv mypy
        package_rows busybox mmdebstrap openssh-client pebble python3-certbot ansible-core rclone
    fi
    if [[ $1 = checks || $1 = long ]]; then
        package_rows ccache clang-format clang-tidy-22 shellcheck ansible-lint yamllint black flake8
        package_rows golang-etcd-server-dev # for go vet in bench/baselines
        package_rows systemd                # not among the tests' packages, because it enables units; the tests of our units need it
    fi
    if [[ $1 = long ]]; then
        package_rows webkit2gtk-driver xvfb
        package_rows aardvark-dns catatonit golang-github-containers-common # for podman
    fi
}

is_at_least() { # VERSION OTHER
    [[ $(printf '%s\n' "$1" "$2" | sort -V | sed -n 1p) = "$2" ]]
}

is_in_range() { # VERSION FROM BELOW
    if [[ $2 != - ]] && ! is_at_least "$1" "$2"; then
        return 1
    fi
    [[ $3 = - ]] || ! is_at_least "$1" "$3"
}

program_version() { # NAME
    if [[ $1 = gcc ]]; then
        gcc -dumpfullversion # its --version may begin with the name of a machine, such as x86_64
    else
        "$1" --version | sed -n '1s/^[^0-9]*//p'
    fi
}

# Fails if this system lacks NAME. Otherwise prints its version, at least if there is a bound FROM to compare it with.
installed_version() { # KIND NAME FROM
    local module
    case $1 in
    library)
        for module in ${2//|/ }; do
            PKG_CONFIG_PATH=${PKG_CONFIG_PATH:+$PKG_CONFIG_PATH:}$RAFT_DIR/lib/pkgconfig pkg-config --modversion "$module" 2>/dev/null && return
        done
        return 1
        ;;
    program)
        PATH=$PATH:/usr/sbin:/sbin type -P "$2" >/dev/null || return 1
        [[ $3 = - ]] || program_version "$2"
        ;;
    header) gcc -E -include "$2" -x c /dev/null >/dev/null 2>&1 ;;
    file) [[ -e $2 ]] ;;
    package) ! has_apt || is_installed "$2" ;;
    esac
}

# Reads rows, and prints those that this system does not meet.
keep_unmet() {
    local kind name from below package version
    read_installed_packages
    while read -r kind name from below package; do
        if ! version=$(installed_version "$kind" "$name" "$from") || ! is_in_range "$version" "$from" "$below"; then
            printf '%s\n' "$kind $name $from $below $package"
        fi
    done
}

# Prints a line such as "the library libcurl, version 7.87 or later; apt has 7.81.0".
describe_unmet() { # ROW
    local kind name from below package version text
    read -r kind name from below package <<<"$1"
    text="the $kind ${name//|/ or }"
    [[ $from = - ]] || text+=", version $from or later"
    [[ $below = - ]] || text+=" but below $below"
    if version=$(installed_version "$kind" "$name" "$from"); then
        text+="; $version is installed"
        [[ $kind != program ]] || text+=" as $(type -P "$name")"
    elif has_apt && read -r _ version < <(find_offer "$package" - -); then
        text+="; apt has $version"
    elif [[ $kind != package ]]; then
        text+=" (in Debian: ${package%%|*})"
    fi
    printf '  %s\n' "$text"
}
