# SPDX-License-Identifier: Apache-2.0
# Functions for the scripts in this folder: they find the source tree, install packages and build.
# A script in this folder sources it after `set -eu`.

tools=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
root=$(dirname -- "$tools")

# shellcheck disable=SC2034 # all are for the scripts that source this
BUILD_PACKAGES="gcc libc6-dev meson ninja-build pkg-config libyaml-dev libjansson-dev \
libxxhash-dev liblua5.1-0-dev libuv1-dev libhiredis-dev libsqlite3-dev zlib1g-dev \
esbuild libssl-dev"
# shellcheck disable=SC2034
TEST_PACKAGES="libcmocka-dev clang patch python3 redis-tools binutils zsh fish tshark \
openssl systemd logrotate strace"
# shellcheck disable=SC2034
FUZZ_PACKAGES="clang libclang-rt-14-dev"
# shellcheck disable=SC2034
TIDY_PACKAGES="clang-tidy cppcheck"
UNAVAILABLE=69 # exit code if a package cannot be installed

say() {
    printf '%s\n' "$*" >&2
}

jobs() {
    nproc 2>/dev/null || echo 2
}

# Print those of the given packages that are not installed, separated by blanks.
packages_missing() {
    missing=
    for package in "$@"; do
        state=$(dpkg-query -W -f='${db:Status-Abbrev}' "$package" 2>/dev/null) || state=
        case $state in
            ?i*) ;;
            *) missing="$missing $package" ;;
        esac
    done
    printf '%s' "${missing# }"
}

# Run a command as root, with sudo if necessary.
as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    else
        sudo -n "$@"
    fi
}

# Install those of the given packages that are missing. Without dpkg it does nothing, and meson
# reports missing libraries.
packages_need() {
    command -v dpkg-query >/dev/null 2>&1 || return 0
    missing=$(packages_missing "$@")
    [ -n "$missing" ] || return 0
    if [ "$(id -u)" -ne 0 ] && ! sudo -n true 2>/dev/null; then
        say "missing packages, and neither root nor sudo without a password to install them:"
        say "    apt-get update && apt-get install $missing"
        exit $UNAVAILABLE
    fi
    say "installing: $missing"
    log=$(mktemp)
    # shellcheck disable=SC2086 # a list of names without blanks
    if ! { as_root apt-get update -q &&
        as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends \
            -o DPkg::Lock::Timeout=300 $missing; } >"$log" 2>&1 </dev/null; then
        cat "$log" >&2
        rm -f "$log"
        say "could not install: $missing"
        exit $UNAVAILABLE
    fi
    rm -f "$log"
}

# While a process runs, show at a terminal how far it is: the last "[12/400]" in its log.
show_progress() {
    while [ -t 2 ] && kill -0 "$1" 2>/dev/null; do
        step=$(tail -c 4096 "$2" | grep -o '^\[[0-9]*/[0-9]*\]' | tail -n 1) || step=
        printf '\r\033[Kbuilding %s' "$step" >&2
        sleep 0.2
    done
    [ ! -t 2 ] || printf '\r\033[K' >&2
}

# Configure a build folder, if it is new, and build it, or only $targets in it. It prints the output
# only if the build fails: build_tree FOLDER [meson options…]
build_tree() {
    folder=$1
    shift
    log=$(mktemp)
    # shellcheck disable=SC2086 # a list of names without blanks
    {
        { [ -f "$folder/build.ninja" ] || meson setup "$folder" "$root" "$@"; } &&
            ninja -C "$folder" ${targets-}
    } >"$log" 2>&1 </dev/null &
    show_progress $! "$log"
    if wait $!; then
        # Show warnings of the compiler even if the build succeeds.
        grep -A4 'warning:' "$log" >&2 || :
        rm -f "$log"
    else
        cat "$log" >&2
        rm -f "$log"
        say "could not build $folder"
        exit 70
    fi
}
