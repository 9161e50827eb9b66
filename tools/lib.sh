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
# Debian's Python and its pytest are programs under test. Our own packages are in
# tests/requirements.txt.
SHORT_TEST_PACKAGES="python3-pytest python3-yaml libcmocka-dev redis-tools mount binutils"
# shellcheck disable=SC2034
TEST_PACKAGES="$SHORT_TEST_PACKAGES clang-22 patch zsh fish tshark libraft-dev openssl \
systemd logrotate strace gdb lcov g++ make mandoc doxygen python3-redis libfaketime iproute2 \
e2fsprogs musl-tools curl procps python3-pip python3-coverage gcovr default-jdk-headless \
libguava-java libzstd-dev libacl1-dev liblzma-dev libbz2-dev patchelf"
# shellcheck disable=SC2034
BROWSER_PACKAGES="chromium firefox-esr mkdocs"
# shellcheck disable=SC2034
FUZZ_PACKAGES="clang-22 libclang-rt-22-dev"
# shellcheck disable=SC2034
TIDY_PACKAGES="clang-tidy-22"
# shellcheck disable=SC2034
MUTATE_PACKAGES="libcmocka-dev python3-clang-22"
# shellcheck disable=SC2034
LINT_PACKAGES="shellcheck lua-check"
# shellcheck disable=SC2034
SLOW_TEST_PACKAGES="skopeo umoci mariadb-server python3-pymysql \
python3-psycopg2 valgrind"
# An installation changes the host's libraries, and so the programs of a test that is running.
# shellcheck disable=SC2034
RELEASE_TEST_PACKAGES="maven build-essential debhelper git lintian mmdebstrap python3-venv zstd \
qemu-system-x86 qemu-system-arm qemu-user gcc-aarch64-linux-gnu libc6-dev-arm64-cross \
python3-lmdb python3-plyvel slurmctld slurmd slurm-client munge golang-go delve ruby"
# Apart from the compiler, packages are built with Debian's own tools, as debuild does: their
# dependencies, license notices and reproducibility rest on dpkg knowing the files that go in.
# shellcheck disable=SC2034
DEBIAN_PATH=/usr/sbin:/usr/bin:/sbin:/bin
# Debian 12 has none of these versions. A machine that lacks one gets it from conda-forge.
GCC_VERSION=16.2.0
BINUTILS_VERSION=2.46.1
PYTHON_VERSION=3.15.1
CMAKE_VERSION=4.4.4
# Exported, because tests replace XDG_CACHE_HOME.
export MUSTER_TOOLCHAIN="${MUSTER_TOOLCHAIN:-${XDG_CACHE_HOME:-$HOME/.cache}/muster-toolchain}"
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
# at every boot; this prevents both. Services that were installed before are left alone. Arguments
# are more packages, each named like its service.
# shellcheck disable=SC2120
servers_need() (
    services="etcd haproxy postgresql redis-server $*"
    set -- etcd-server haproxy postgresql redis-server "$@"
    command -v dpkg-query >/dev/null 2>&1 && [ -n "$(packages_missing "$@")" ] || exit 0
    flock 9 # tests that run at the same time share the policy file
    new=
    for service in $services; do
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

# Whether a command prints at least this version, which it leaves in $found:
# has_version LEAST COMMAND…
has_version() {
    least=$1
    shift
    found=$("$@" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | head -n 1) || found=
    printf '%s\n' "$least" "$found" | sort -CV
}

# Set $installed to a directory in $MUSTER_TOOLCHAIN. Unless it is complete, a function first fills
# it: install_once NAME FUNCTION
install_once() {
    installed=$MUSTER_TOOLCHAIN/$1
    [ ! -e "$installed/complete" ] || return 0
    mkdir -p "$MUSTER_TOOLCHAIN"
    {
        flock 7
        if [ ! -e "$installed/complete" ]; then
            rm -rf "$installed"
            "$2"
            touch "$installed/complete"
        fi
    } 7>"$installed.lock"
}

# Install packages of conda-forge in $installed: from_conda_forge TITLE [OPTION…] PACKAGE…
from_conda_forge() {
    title=$1
    shift
    if ! command -v micromamba >/dev/null; then
        say "muster needs $title, which is not on the PATH. Install it, or install micromamba," \
            "with which this script fetches it. See docs/reference/installation.md#compilers"
        exit $UNAVAILABLE
    fi
    packages_need ca-certificates
    say "installing $title from conda-forge in $installed"
    micromamba create -qy -r "$MUSTER_TOOLCHAIN/mamba" -p "$installed" --override-channels \
        -c conda-forge "$@" >&2 </dev/null && return
    say "could not install $title"
    exit $UNAVAILABLE
}

# Write the command $installed/commands/NAME. Only that directory goes on the PATH, so the rest of
# an installation hides no program of the system: add_command NAME PROGRAM [OPTIONS]
add_command() {
    mkdir -p "$installed/commands"
    printf '#!/bin/sh\nexec "%s" %s "$@"\n' "$2" "${3-}" >"$installed/commands/$1"
    chmod +x "$installed/commands/$1"
}

# Without conda-forge's own sysroot, so that programs use the system's headers and libraries.
install_gcc() {
    platform=linux-$(uname -m | sed s/x86_64/64/)
    set -- "binutils_impl_$platform=$BINUTILS_VERSION" "ld_impl_$platform=$BINUTILS_VERSION"
    for package in "gcc_impl_$platform" "gxx_impl_$platform" "libgcc-devel_$platform" \
        "libstdcxx-devel_$platform" libgcc libstdcxx libgomp libsanitizer; do
        set -- "$@" "$package=$GCC_VERSION"
    done
    from_conda_forge "GCC 16" --no-deps "$@"
    programs=$installed/bin/$(uname -m)-conda-linux-gnu
    # Every program would get an RPATH into this directory. Only sanitizers and C++ need one.
    sed -i 's/%{!static:-rpath /%{fsanitize=*:-rpath /' "$installed"/lib/gcc/*/*/specs
    for program in cc gcc; do add_command $program "$programs-$program" --sysroot=/; done
    for program in c++ g++; do
        add_command $program "$programs-$program" "--sysroot=/ '-Wl,-rpath,$installed/lib'"
    done
    for program in gcov gcc-ar; do add_command $program "$programs-$program"; done
}

# Make GCC 16 the compiler, unless CC names one or `cc` is recent enough.
gcc_need() {
    [ -z "${CC-}" ] || return 0
    macros=$(cc -dM -E - </dev/null 2>/dev/null) || macros=
    ! echo "$macros" | grep -qE '__GNUC__ (1[6-9]|[2-9].)|__clang_major__ (2[2-9]|[3-9].)' ||
        return 0
    if ! compiler=$(command -v gcc-16); then
        install_once "gcc-$GCC_VERSION" install_gcc
        PATH=$installed/commands:$PATH
        compiler=$installed/commands/cc
    fi
    CC=$(cached "$compiler") # a full path, so that a plain `ninja` finds it too
    export CC
}

# Set CC to a command that also works with $DEBIAN_PATH.
package_compiler_need() {
    gcc_need
    command=
    for word in ${CC:-$(cached cc)}; do
        [ "$word" = ccache ] || word=$(command -v -- "$word" || printf %s "$word")
        command=${command:+$command }$word
    done
    export CC="$command"
}

install_python() {
    from_conda_forge "Python 3.15" "python=$PYTHON_VERSION"
}

install_python_packages() {
    base_python=python3.15
    if ! $base_python -c 'import ensurepip' 2>/dev/null; then
        base_python=$(install_once "python-$PYTHON_VERSION" install_python &&
            echo "$installed/bin/python3.15")
    fi
    say "installing the packages of tests/requirements.txt in $installed"
    if ! { "$base_python" -m venv "$installed" &&
        "$installed/bin/python" -m pip install -q -r "$root/tests/requirements.txt" >&2; }; then
        say "could not install the packages of tests/requirements.txt"
        exit $UNAVAILABLE
    fi
    # For tools/mutate. The bindings must have the version of Debian's libclang.
    ln -s /usr/lib/python3/dist-packages/clang "$installed/lib/python3.15/site-packages"
    add_command python3.15 "$installed/bin/python"
}

# Make `python3.15`, which runs our scripts and tests, a Python with tests/requirements.txt.
python_need() {
    install_once "venv-$(sha256sum <"$root/tests/requirements.txt" | cut -c 1-12)" \
        install_python_packages
    PATH=$installed/commands:$PATH
}

# Become that Python.
our_python() {
    python_need
    exec python3.15 "$@"
}

install_cmake() {
    from_conda_forge "CMake 4.4" "cmake=$CMAKE_VERSION"
    for program in cmake ctest; do add_command $program "$installed/bin/$program"; done
}

# Put CMake 4.4 or later on the PATH.
cmake_need() {
    ! has_version 4.4 cmake --version || return 0
    install_once "cmake-$CMAKE_VERSION" install_cmake
    PATH=$installed/commands:$PATH
}

# Exit unless these toolchains are recent enough: toolchains_need [go] [node] [rustc]
# Only the longer tests need them. Debian's are too old, so they cannot be installed here.
toolchains_need() (
    for name in "$@"; do
        case $name in
            go) least=1.27 option=version ;;
            node) least=26 option=--version ;;
            rustc) least=1.100 option=--version ;;
        esac
        ! has_version "$least" "$name" "$option" || continue
        say "these tests need $name $least or later on the PATH, which has ${found:-none}"
        exit $UNAVAILABLE
    done
)

# For `-m32`, with which clang uses Debian's libgcc. gcc-multilib itself conflicts with the cross
# tools of tools/test-arm64.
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
    gcc_need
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
    gcc_need
    python_need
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
    MUSTER_TEST_BUILD=$build our_python -m pytest -m '' "$@"
)
