# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Functions for the scripts in this folder: they find the source tree, install packages and build.
# A script in this folder sources it after `set -eu`.

tools=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
root=$(dirname -- "$tools")

# Without dpkg-dev, meson installs libraries to lib64, where Debian does not look for them.
# shellcheck disable=SC2034 # all are for the scripts that source this
BUILD_PACKAGES="gcc libc6-dev meson ninja-build pkg-config libyaml-dev libjansson-dev \
libxxhash-dev liblua5.1-0-dev libuv1-dev libhiredis-dev libsqlite3-dev zlib1g-dev \
esbuild libssl-dev libmicrohttpd-dev libcurl4-openssl-dev libarchive-dev libdw-dev \
libnghttp2-dev dpkg-dev"
PYTEST_PACKAGES="python3-pytest python3-pytest-xdist python3-pytest-timeout python3-yaml \
python3-jsonschema"
SHORT_TEST_PACKAGES="$PYTEST_PACKAGES libcmocka-dev redis-tools mount"
# shellcheck disable=SC2034
TEST_PACKAGES="$SHORT_TEST_PACKAGES clang patch binutils zsh fish tshark libraft-dev openssl \
systemd logrotate strace gdb lcov g++ cmake mandoc doxygen python3-redis libfaketime iproute2 \
e2fsprogs musl-tools curl procps python3-pip python3-coverage gcovr default-jdk-headless \
libguava-java libzstd-dev libacl1-dev liblzma-dev libbz2-dev"
# shellcheck disable=SC2034
FUZZ_PACKAGES="clang libclang-rt-dev"
# shellcheck disable=SC2034
TIDY_PACKAGES="clang-tidy cppcheck"
# shellcheck disable=SC2034
MUTATE_PACKAGES="libcmocka-dev python3-clang"
# shellcheck disable=SC2034
LINT_PACKAGES="flake8 mypy shellcheck lua-check python3-pytest python3-redis python3-typeshed"
# shellcheck disable=SC2034
SLOW_TEST_PACKAGES="skopeo umoci mariadb-server python3-pymysql \
python3-psycopg2 valgrind"
# An installation changes the host's libraries, and so the programs of a test that is running.
# shellcheck disable=SC2034
RELEASE_TEST_PACKAGES="maven build-essential debhelper git lintian mmdebstrap python3-venv zstd \
qemu-system-x86 qemu-system-arm qemu-user gcc-aarch64-linux-gnu libc6-dev-arm64-cross \
python3-lmdb python3-plyvel slurmctld slurmd slurm-client munge golang-go delve ruby"
# Packages are built with Debian's own toolchain, as debuild does: their dependencies, their license
# notices and their reproducibility rest on dpkg knowing every file that goes into them.
# shellcheck disable=SC2034
DEBIAN_PATH=/usr/sbin:/usr/bin:/sbin:/bin
UNAVAILABLE=69 # exit code if a package cannot be installed

say() {
    printf '%s\n' "$*" >&2
}

jobs() {
    nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 2
}

# Print the commit of each release, oldest first.
release_commits() {
    cut -d ' ' -f 2 "$tools/../tests/released/releases.txt"
}

# Print the path of a marker that stands for a check and all its inputs, which come on stdin. The
# caller creates it once the check has passed, and skips the check while it exists.
marker_for_input() (
    markers=${XDG_CACHE_HOME:-$HOME/.cache}/muster-lint
    mkdir -p "$markers"
    echo "$markers/$(sha256sum | cut -c 1-32)"
)

# Print a compiler's command. Meson only adds ccache to a compiler that it has chosen itself.
cached() {
    if command -v ccache >/dev/null; then echo "ccache $1"; else echo "$1"; fi
}

# Become the Python that Debian's packages are for, which may not be the first in PATH.
system_python() {
    [ ! -x /usr/bin/python3 ] || exec /usr/bin/python3 "$@"
    exec python3 "$@"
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
    if ! { flock 8 && as_root apt-get update -q && # concurrent updates would fail
        as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends \
            -o DPkg::Lock::Timeout=300 $missing 8<&-; } >"$log" 2>&1 </dev/null 8</etc/apt; then
        cat "$log" >&2
        rm -f "$log"
        say "could not install: $missing"
        exit $UNAVAILABLE
    fi
    rm -f "$log"
}

# Install the servers that longer tests run. Debian would start them as system services, now and
# at every boot; this prevents both. Services that were installed before are left alone.
servers_need() (
    set -- etcd-server haproxy postgresql redis-server
    command -v dpkg-query >/dev/null 2>&1 && [ -n "$(packages_missing "$@")" ] || exit 0
    flock 9 # tests that run at the same time share the policy file
    new=
    for service in etcd haproxy postgresql redis-server; do
        [ -e "/etc/init.d/$service" ] || new="$new $service"
    done
    policy=/usr/sbin/policy-rc.d
    if [ ! -e $policy ] && as_root true 2>/dev/null; then
        trap 'as_root rm -f $policy' EXIT
        trap 'exit 130' HUP INT TERM
        printf '#!/bin/sh\nexit 101\n' | as_root sh -c "cat >$policy && chmod 755 $policy"
    fi
    packages_need "$@"
    for service in $new; do
        as_root /usr/sbin/update-rc.d "$service" disable
    done
) 9<"$tools/lib.sh"

# Exit unless these toolchains are recent enough: toolchains_need [go] [node] [rustc]
# Only the longer tests need them. Debian's are too old, so they cannot be installed here.
toolchains_need() (
    for name in "$@"; do
        case $name in
            go) least=1.27 option=version ;;
            node) least=26 option=--version ;;
            rustc) least=1.100 option=--version ;;
        esac
        found=$("$name" "$option" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1)
        printf '%s\n' "$least" "$found" | sort -CV && continue
        say "these tests need $name $least or later on the PATH, which has ${found:-none}"
        exit $UNAVAILABLE
    done
)

# For `-m32`. gcc-multilib itself conflicts with the cross compiler of tools/test-arm64.
m32_packages() {
    [ "$(uname -m)" = x86_64 ] || return 0
    echo libc6-dev-i386 "lib32gcc-$(/usr/bin/gcc -dumpversion 2>/dev/null || echo 12)-dev"
}

# Install what the package.json in the current folder names. Only errors are shown.
npm_install() {
    npm install --loglevel=error --prefer-offline --no-package-lock --no-audit --no-fund \
        --ignore-scripts >/dev/null && return
    say "could not install the packages of $PWD/package.json"
    exit $UNAVAILABLE
}

# While a process runs, show how far it is: the last "[12/400]" in its log. A terminal gets one line
# that changes, a file or a pipe a new line every 15 s.
show_progress() {
    ticks=0
    while kill -0 "$1" 2>/dev/null; do
        ticks=$((ticks + 1))
        if [ -t 2 ] || [ $((ticks % 75)) -eq 0 ]; then
            step=$(tail -c 4096 "$2" | grep -o '^\[[0-9]*/[0-9]*\]' | tail -n 1) || step=
            if [ -t 2 ]; then
                printf '\r\033[Kbuilding %s' "$step" >&2
            elif [ -n "$step" ]; then
                say "building $step"
            fi
        fi
        sleep 0.2
    done
    [ ! -t 2 ] || printf '\r\033[K' >&2
}

# Run a step of a build. Its output is shown only if it fails, but for the compiler's warnings.
build_step() {
    log=$(mktemp)
    "$@" >"$log" 2>&1 </dev/null &
    show_progress $! "$log"
    if wait $!; then
        grep -A4 'warning:' "$log" >&2 || :
        steps=$(grep -c '^\[[0-9]*/[0-9]*\]' "$log") || :
        rm -f "$log"
    else
        cat "$log" >&2
        rm -f "$log"
        say "could not build $folder"
        exit 70
    fi
}

# Configure a build folder, if it is new, and build it, or only $targets in it. It says nothing if
# there is nothing to do: build_tree FOLDER [meson options…]
build_tree() {
    folder=$1
    shift
    began=$(date +%s)
    if [ ! -f "$folder/build.ninja" ]; then
        say "configuring $folder"
        # Debug information would take a fifth of the time of everybody's first build.
        [ "$folder" != "$root/build" ] || set -- -Ddebug=false "$@"
        build_step meson setup "$folder" "$root" "$@"
        say "building on $(jobs) processors; the first build takes some minutes"
    fi
    # shellcheck disable=SC2086 # a list of names without blanks
    build_step ninja -C "$folder" ${targets-}
    [ "$steps" -eq 0 ] || say "built in $(($(date +%s) - began)) s"
}

# Set $build to an up-to-date build folder. When Meson runs a script as a test, MUSTER_TEST_BUILD
# names its folder, which must not be rebuilt while other tests use it.
build_for_test() {
    build=${MUSTER_TEST_BUILD:-$root/build}
    [ -n "${MUSTER_TEST_BUILD-}" ] || build_tree "$build"
}

# Run Python tests of any tier against $build: run_pytest DIRECTORY [ARGUMENT…]
# DIRECTORY is under tests/. An argument is one of pytest, or has the form MODULE[.CLASS[.TEST]].
run_pytest() (
    cd "$root/tests/$1" || exit
    shift
    for word in "$@"; do
        shift
        module=${word%%.*}
        case $word in
            *.py | *::*) ;;
            *) [ ! -f "$module.py" ] ||
                word=$module.py$(echo "${word#"$module"}" | sed 's/\./::/g') ;;
        esac
        set -- "$@" "$word"
    done
    # shellcheck disable=SC2086 # a list of names without blanks
    packages_need $PYTEST_PACKAGES
    MUSTER_TEST_BUILD=$build system_python -m pytest -m '' "$@"
)
