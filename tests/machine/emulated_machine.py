# SPDX-License-Identifier: Apache-2.0
"""Runs shell scripts as root in the machine that build-disk has made. It has no network card."""
import base64
import select
import subprocess
import textwrap
from pathlib import Path

from build_directory import ROOT

FILES = ROOT / 'build-machine'
ANSWER_SECONDS = 1200  # of the host
# Without ASLR, QEMU can reuse translated code. Tests of muster in a container turn it on.
KERNEL_OPTIONS = ('root=/dev/vda rw console=ttyS0 quiet mitigations=off cryptomgr.notests '
                  'init_on_alloc=0 norandmaps tsc=reliable')


class Machine:
    """Boots with `share` at /share, read-only. `close` discards all changes to the disk."""

    def __init__(self, share: Path) -> None:
        subprocess.check_call(['/sbin/mke2fs', '-qt', 'ext4', '-d', share, f'{share}.img', '256M'])
        self.console = share.with_name('console.log')
        # The clock counts instructions, so neither emulation nor a busy host causes a timeout.
        self.qemu = subprocess.Popen([
            'setpriv', '--pdeathsig', 'KILL', 'qemu-system-x86_64', '-accel', 'tcg', '-nic', 'none',
            '-icount', 'shift=0', '-cpu', 'Westmere,+rdrand', '-m', '3G', '-nodefaults',
            '-display', 'none', '-serial', f'file:{self.console}', '-serial', 'stdio', '-snapshot',
            '-drive', 'file=disk,format=raw,if=virtio',
            '-drive', f'file={share}.img,format=raw,if=virtio',
            '-kernel', 'kernel', '-initrd', 'initrd', '-append', KERNEL_OPTIONS],
            cwd=FILES, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.receive().endswith(b'ready\n')

    def close(self) -> None:
        self.qemu.kill()
        self.qemu.wait()

    def send(self, script: str) -> None:
        assert self.qemu.stdin
        script = textwrap.dedent(script).strip()
        print('$', script, flush=True)
        self.qemu.stdin.write(base64.b64encode(script.encode()) + b'\n')
        self.qemu.stdin.flush()

    def receive(self) -> bytes:
        assert self.qemu.stdout
        if not select.select([self.qemu.stdout], [], [], ANSWER_SECONDS)[0]:
            self.close()  # the next script would get this one's answer
        line = self.qemu.stdout.readline()
        assert line, f'the machine does not answer:\n{self.console.read_text("latin-1")[-3000:]}'
        return line

    def sh(self, script: str, code: int = 0) -> str:
        """Runs `bash -e` in /root, which must exit with `code`. Returns its output and errors."""
        self.send(script)
        status, encoded = self.receive().split(b' ')
        output = base64.b64decode(encoded).decode(errors='replace').strip()
        print(output, flush=True)
        assert int(status) == code, output[-2000:]
        return output

    def write(self, path: str, text: str, mode: str = '644') -> None:
        self.sh(f"install -Dm {mode} /dev/stdin {path} <<'END'\n{text.rstrip()}\nEND")

    def wait_for(self, command: str, seconds: int = 90) -> None:
        self.sh(f'until {command}; do ((SECONDS < {seconds})); sleep 2; done')

    def reset(self) -> None:
        """Reboots at once, which loses everything that is only in the page cache."""
        self.send('echo b >/proc/sysrq-trigger')
        assert self.receive().endswith(b'ready\n')
