# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
# Functions for the scripts that try muster away from this checkout: in other projects, and in bare
# roots of Debian. Such a script sources it after lib.sh.
#
# All happens in $work, which is deleted at the end. If MUSTER_TRIALS names a folder, that is $work
# and stays, and a root is unpacked from the archive that the last time left there.
# shellcheck disable=SC2154 # lib.sh sets $root

passed=0
failed=0
if [ -n "${MUSTER_TRIALS-}" ]; then
    mkdir -p "$MUSTER_TRIALS"
    work=$(cd "$MUSTER_TRIALS" && pwd -P)
else
    work=$(mktemp -d)
    chmod 755 "$work"
    trap 'rm -rf "$work" 2>/dev/null || as_root rm -rf --one-file-system "$work"' EXIT
    trap 'exit 130' INT TERM
fi

# Run a command or function under `set -e`, and count it. Prints a line with the time that it took,
# and its output if it failed: trial NAME COMMAND…
trial() {
    name=$1
    shift
    trial_log=$work/$(printf %s "$name" | tr -cs 'a-zA-Z0-9.' -).log
    began=$(date +%s)
    set +e
    (
        set -e
        "$@"
        times # the last line: what the children took in user and in system mode
    ) >"$trial_log" 2>&1 </dev/null
    status=$?
    set -e
    if [ "$status" -eq 0 ]; then
        passed=$((passed + 1))
        used=$(tail -n 1 "$trial_log" | awk -F '[ms ]+' '{printf "%d", 60 * ($1 + $3) + $2 + $4}')
        echo "passed  $name ($(($(date +%s) - began)) s; $used s of processor time)"
    else
        failed=$((failed + 1))
        tail -n 150 "$trial_log"
        echo "FAILED  $name (exit $status)"
    fi
}

# Print the counts. Under `set -e` it ends the script if a trial has failed: end_trials TITLE
end_trials() {
    echo "$1: $passed passed, $failed failed"
    [ "$failed" -eq 0 ]
}

# End a trial, with a reason.
fail() {
    say "$*"
    exit 1
}

# Copy the sources as they are now, without git's files and build folders: copy_sources FOLDER
copy_sources() {
    mkdir -p "$1"
    tar -C "$root" --exclude=./.git --exclude='./build*' --exclude=__pycache__ \
        --exclude-tag-all=build.ninja -cf - . | tar -C "$1" -xf -
}

# Print the block of code in a page that begins with this line: page_block PAGE LINE
page_block() {
    awk -v first="$2" '$0 == first {on = 1} on && /^```/ {exit} on {print} END {exit !on}' \
        "$root/docs/$1" || fail "docs/$1 has no block that begins with '$2'"
}

# Make a root that has apt and nothing more, so no sudo, git or locales: bare_root SUITE FOLDER
bare_root() {
    if [ ! -f "$work/$1.tar" ]; then
        as_root mmdebstrap --variant=apt "$1" "$work/new-$1.tar"
        mv "$work/new-$1.tar" "$work/$1.tar"
    fi
    as_root rm -rf --one-file-system "$2"
    mkdir -p "$2"
    as_root tar -C "$2" -xpf "$work/$1.tar"
    as_root cp /etc/resolv.conf /etc/hosts "$2/etc/"
    # It reaches npm as this machine does, which may be through a proxy with a CA of its own.
    [ ! -d /usr/local/share/ca-certificates ] ||
        as_root cp -RL /usr/local/share/ca-certificates "$2/usr/local/share/"
    [ ! -x "$2/usr/sbin/update-ca-certificates" ] || in_root "$2" update-ca-certificates
    # Packages start no services in it, and do not wait for the disk.
    printf '#!/bin/sh\nexit 101\n' | as_root install /dev/stdin "$2/usr/sbin/policy-rc.d"
    echo force-unsafe-io | as_root install -m 644 /dev/stdin "$2/etc/dpkg/dpkg.cfg.d/unsafe-io"
}

# Move a folder of ours into a root: move_into FOLDER ROOT PATH
move_into() {
    as_root mkdir -p "$(dirname -- "$2$3")"
    as_root mv "$1" "$2$3"
    as_root chown -R 0:0 "$2$3"
}

# Run a shell script in a root, with an empty environment. Mounts and processes end with it. pip
# trusts the root's certificates, which conda-forge's Python would not read:
# in_root FOLDER SCRIPT
in_root() {
    # shellcheck disable=SC2016 # for the inner shell
    as_root unshare --mount --pid --fork --kill-child sh -ec '
        mount -t proc proc "$1/proc"
        mount --rbind /dev "$1/dev"
        chroot "$1" env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
            PIP_CERT=/etc/ssl/certs/ca-certificates.crt DEBIAN_FRONTEND=noninteractive \
            sh -ec "$2"' - "$1" "$2"
}
