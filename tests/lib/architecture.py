# SPDX-License-Identifier: Apache-2.0
"""What tests need to know about this machine's architecture."""
import platform

IS_ARM64 = platform.machine() == 'aarch64'
IMAGE_ARCH, OTHER_IMAGE_ARCH = ('arm64', 'amd64') if IS_ARM64 else ('amd64', 'arm64')
LOADER = '/lib/ld-linux-aarch64.so.1' if IS_ARM64 else '/lib64/ld-linux-x86-64.so.2'
# The numbers of system calls.
SYS = {name: numbers[IS_ARM64] for name, numbers in {
    'futex': (202, 98), 'get_mempolicy': (239, 236), 'gettid': (186, 178), 'ptrace': (101, 117),
    'process_vm_readv': (310, 270), 'process_vm_writev': (311, 271), 'bind': (49, 200),
    'read': (0, 63), 'seccomp': (317, 277)}.items()}
