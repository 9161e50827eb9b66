# SPDX-License-Identifier: Apache-2.0
"""The supervisor: system calls compared with the kernel's, faults, and limits."""
import contextlib
import ctypes
import errno
import json
import os
import pathlib
import re
import signal
import socket
import struct
import subprocess
import tempfile

import pytest

import probes
from architecture import SYS
from process_handles import ends, open_process
from supervised import CFLAGS, ENVIRONMENT, HERE, PYTHON, Case, Run, plan, python

SERVER = python('b', '''
    s = socket(); s.bind(('', 80)); s.listen(); c = s._accept(); time.sleep(1e6)''')
KEEPALIVE = ('s.setsockopt(SOL_SOCKET, SO_KEEPALIVE, 1); s.setsockopt(SOL_TCP, TCP_KEEPIDLE, 10); '
             's.setsockopt(SOL_TCP, TCP_KEEPINTVL, 3); s.setsockopt(SOL_TCP, TCP_KEEPCNT, 2)')
SEND_AT_3 = 'time.sleep(2); s.send(b"x")'


class SystemCalls(Case):
    def test_each_family_behaves_as_on_linux(self):
        for name in (name[6:] for name in dir(probes) if name.startswith('probe_')):
            with self.subTest(name):
                if name == 'ipv6':
                    try:
                        socket.create_server(('::1', 0), family=socket.AF_INET6).close()
                    except OSError:
                        self.skipTest('not applicable: this machine has no IPv6')
                self.assert_as_native(*PYTHON, HERE / 'probes.py', name)

    def test_static_program(self):
        probe = self.enterContext(tempfile.TemporaryDirectory()) + '/probe'
        link = *os.environ.get('CC', 'cc').split(), '-static', '-pthread', '-o', probe
        if subprocess.run([*link, '-xc', '-'], input=b'int main(void) {}').returncode:
            self.skipTest('this machine has no static libc')
        subprocess.run([*link, *CFLAGS, HERE / 'static_probe.c'], check=True)
        self.assert_as_native(probe)
        self.assert_repeats(('start', 'a', probe, 'values'), 'wait')

    def test_the_seed_alone_determines_what_a_program_sees(self):
        steps = python('a', '''
            time.sleep(5); open('f', 'w').close(); open('/dev/shm/muster-test', 'x').close()
            print(os.stat('f'), os.stat('.'), os.stat('/tmp'), os.fstat(1), os.statvfs('.'),
                  [e.inode() for e in os.scandir()], os.path.realpath('f'), os.getpid(), id(os),
                  os.times(), open('/proc/meminfo', 'rb').read(), os.readlink('/proc/self/fd/1'))
            print(os.urandom(8), open('/dev/urandom', 'rb').read(8), hash('x'))
            print(int(os.stat('f').st_mtime), gethostname(), gethostbyname('b'),
                  *filter(str.isdigit, os.listdir('/proc')))'''), 'wait'
        lines = self.assert_repeats(*steps).texts('printed')
        self.assertEqual(lines[2], '2000000005 a 10.0.0.2 5000000')
        self.assertNotEqual(lines[1], Run(*steps, seed=2).texts('printed')[1])


class FastPath(Case):
    def test_frequent_calls_seldom_stop(self):
        run = self.assert_repeats(python('a', '''
            print(len({(os.getpid(), os.stat('/usr')) for _ in range(5000)}))'''), 'wait')
        self.assertEqual(run.texts('printed'), ['1'])
        self.assertLess(run.stops, 2000)

    def test_reads_are_deferred_with_the_same_result(self):
        steps = 'echo b 7', python('a', '''
            import ctypes, select
            libc, buffer = ctypes.CDLL(None), ctypes.create_string_buffer(256)
            s = socket(); s.connect(('b', 7)); file = os.open(sys.executable, os.O_RDONLY)
            poller = select.epoll(); poller.register(s, select.EPOLLIN)
            for i in range(600):
                data = b'%03d' % i * 100
                s.send(data); poller.poll()
                assert i % 50 or libc.read(s.fileno(), None, 0) == 0
                got = s.recv(7) if i % 10 == 0 else b''
                assert got + (s.recv(999) if i % 2 else os.read(s.fileno(), 999)) == data
                assert not poller.poll(0) and os.read(file, 2) == os.pread(file, 2, 2 * i)
                assert libc.statx(file, b'', 0x1000, 0x7ff, buffer) == 0
                assert memoryview(buffer.raw).cast('Q')[4] == os.fstat(file).st_ino
            s.send(b'x'); poller.poll()
            print(libc.read(s.fileno(), 8, 9))
            s.send(b'x'); poller.poll(); s.recv(9); ctypes.string_at(8)'''), 'wait'
        run = self.assert_repeats(*steps)
        self.assertEqual(run.texts('printed'), ['-1'])
        self.assertLess(run.stops, Run('watch-reads a', *steps).stops - 300)

    def test_waiting_busily_for_a_slow_thread_is_cheap(self):
        run = self.assert_repeats('slow a 1', python('a', '''
            if not os.fork():
                time.sleep(0.1); os._exit(0)
            while not os.waitpid(-1, os.WNOHANG)[0]:
                os.getppid()
            print('done')'''), 'until 5')
        self.assertEqual(run.texts('printed'), ['done'])
        self.assertLess(run.stops, 5000)

    def test_empty_polls_and_wakes_seldom_stop_and_hide_nothing(self):
        run = self.assert_repeats(python('a', f'''
            import ctypes, select, _thread
            gettid, futex, read = {SYS['gettid']}, {SYS['futex']}, {SYS['read']}
            call, word = ctypes.CDLL(None).syscall, ctypes.byref(ctypes.c_int())
            left, right = socketpair(); right.setblocking(False)
            poller = select.epoll(); poller.register(right, select.EPOLLIN)
            def look():  # 129 is FUTEX_WAKE_PRIVATE
                return (call(gettid), call(futex, word, 129, 1), len(poller.poll(0)),
                        call(read, right.fileno(), word, 1))
            print(set(time.sleep(0.001) or look() for _ in range(2000)))
            _thread.start_new_thread(call, (futex, word, 128, 0, None))
            left.send(b'x'); time.sleep(1); print(look())'''), 'wait')
        self.assertEqual(run.texts('printed'), ['{(5000000, 0, 0, -1)}', '(5000000, 1, 1, 1)'])
        self.assertLess(run.stops, 5500)  # a library may hide one of these calls from us

    def test_change_to_an_older_file_is_seen(self):
        with tempfile.NamedTemporaryFile() as file:
            run = Run(python('a', f'''
                path = {file.name!r}; os.stat(path); time.sleep(5); os.truncate(path, 1)
                print(int(os.stat(path).st_mtime))'''), 'wait')
        self.assertEqual(run.texts('printed'), ['2000000005'])


class Streams(Case):
    def test_input_wakes_the_reader_and_is_not_limited(self):
        run = Run(('start-piped', 'a', 'sh', '-c', 'head -c2; echo; wc -c </dev/stdin'), 'until 1',
                  'input a hi', 'until 2', *['input a ' + 'x' * 5000] * 40, 'until 3', 'input a',
                  'wait', 'input a late')
        self.assertEqual(run.timeline(), [(1, 'hi'), (3, '200000')])
        self.assertEqual(run.texts('warned').count('no input'), 1)

    def test_each_stream_and_each_open_of_the_channel_has_its_own_lines(self):
        run = Run(python('a', '''
            one, two = (open('/dev/muster-channel', mode, 0) for mode in ('w+b', 'ab'))
            one.truncate(0); one.seek(0); os.fsync(one); assert os.path.isfile(one.name)
            fds = 1, 2, one.fileno(), two.fileno()
            for fd in fds: os.write(fd, b'%d' % fd)
            for fd in fds: os.write(fd, b'\\n')'''), 'wait')
        self.assertEqual([run.texts(kind) for kind in ('printed', 'stderr', 'channel')],
                         [['1'], ['2'], ['3', '4']])


class Network(Case):
    def client(self, action, *faults, server=SERVER):
        """A client connects at 1 s, acts, and prints what it reads. Faults begin at 2 s."""
        source = f's = socket(); s.connect(("b", 80)); {action}; print(s.recv(9))'
        return Run(server, 'until 1', python('a', source), 'until 2', *faults, 'wait').timeline()

    def test_dying_process_sends_fin_or_rst_if_data_is_unread(self):
        self.assertEqual(self.client('pass', 'kill b'), [(2, "b''")])
        self.assertEqual(self.client('s.send(b"x")', 'kill b'), [(2, 'ConnectionResetError')])

    def test_dead_machine_is_silent_and_resets_after_reboot(self):
        self.assertEqual(self.client('pass', 'power-off b'), [])
        self.assertEqual(self.client(SEND_AT_3, 'power-off b'), [(927.6, 'TimeoutError')])
        self.assertEqual(self.client(KEEPALIVE, 'power-off b', SERVER),
                         [(11, 'ConnectionResetError')])

    def test_keepalive_fires_unless_the_peers_kernel_answers(self):
        for fault in ('power-off b', 'isolate b', 'silence b'):
            self.assertEqual(self.client(KEEPALIVE, fault), [(17, 'TimeoutError')])
        self.assertEqual(self.client(KEEPALIVE, 'pause b'), [])

    def test_user_timeout(self):
        action = 's.setsockopt(SOL_TCP, TCP_USER_TIMEOUT, 5000); ' + SEND_AT_3
        self.assertEqual(self.client(action, 'isolate b'), [(8, 'TimeoutError')])

    def test_connect_times_out_or_is_refused(self):
        self.assertEqual(self.client('pass', server='isolate b'), [(128, 'TimeoutError')])
        self.assertEqual(self.client('pass', server='kill b'), [(1, 'ConnectionRefusedError')])

    def test_retransmission_backs_off(self):
        self.assertEqual(self.client(SEND_AT_3, 'isolate b', 'until 10', 'heal b',
                                     server='echo b 80'), [(15.6, "b'x'")])

    def test_reset(self):
        self.assertEqual(self.client('pass', 'reset b'), [(2, 'ConnectionResetError')])

    def test_full_window_blocks_without_a_timeout(self):
        self.assertEqual(self.client('s.sendall(bytes(1 << 20)); print("sent")'), [])

    def test_stream_survives_partitions(self):
        client = python('a', '''
            s = socket(); s.connect(('b', 80))
            for _ in range(60):
                data = os.urandom(1 + int.from_bytes(os.urandom(3), 'big') % 600000)
                s.sendall(data)
                assert s.recv(len(data), MSG_WAITALL) == data
            print(time.monotonic() > 1002)''')
        cuts = [step for i in range(1, 3000)
                for step in (f'until {i * 0.007}', 'heal b' if i % 3 else 'isolate b')]
        for seed in range(3):
            run = Run('echo b 80', client, *cuts, 'wait', seed=seed)
            self.assertEqual(run.texts('printed'), ['True'])

    def test_datagrams_are_lost_in_a_partition(self):
        receiver = python('b', '''
            s = socket(AF_INET6, SOCK_DGRAM); s.bind(('::', 80))
            while True: print(s.recvfrom(9)[1][0])''')
        sender = python('a', '''
            for host in ('fd00::2', 'fd00::2', '::ffff:10.0.0.2'):
                time.sleep(2); socket(AF_INET6, SOCK_DGRAM).sendto(b'x', (host, 80))''')
        run = Run(receiver, sender, 'until 3', 'isolate b', 'until 5', 'heal b', 'until 9')
        self.assertEqual(run.timeline(), [(2, 'fd00::1'), (6, '::ffff:10.0.0.1')])


class Clocks(Case):
    def test_faults_during_a_sleep(self):
        sleeper = python('a', '''
            time.sleep(10); print(round(time.monotonic() - 1000), round(time.time() - 2e9))''')
        for faults, expected in (
                (['drift a 1000000'], (6, '10 10')), (['drift a -500000'], (18, '10 10')),
                (['step a -60'], (10, '10 -50')), (['step-monotonic a 3'], (7, '10 7')),
                (['slow a 2'], (12, '12 12')), (['step b 60', 'drift b 500000'], (10, '10 10')),
                (['pause a', 'until 30', 'resume a'], (30, '30 30')),
                (['signal a 2'], (2, 'KeyboardInterrupt'))):
            self.assertEqual(Run(sleeper, 'until 2', *faults, 'wait').timeline(), [expected])

    def test_only_a_series_of_tiny_sleeps_is_stretched(self):
        for body, end in (('usleep(20)', 1.1), ('usleep(20); os.getpid()', 0.1),
                          ('usleep(120)', 0.2)):
            run = Run(python('a', f'''
                import ctypes; usleep = ctypes.CDLL(None).usleep
                for _ in range(1000): {body}
                print('done')'''), 'wait')
            self.assertEqual(run.timeline(), [(end, 'done')])

    def test_polling_lets_time_pass(self):
        run = Run(python('a', '''
            while time.monotonic() < 1000.1: pass
            if os.fork() == 0: time.sleep(0.002); os.mkdir('done'); os._exit(0)
            while not os.path.exists('done'): pass
            print('done')'''), 'wait')
        self.assertEqual(run.timeline(), [(0.1, 'done')])


def forbid(number):
    """Make a system call fail in this process and its children, as a container does."""
    code = ctypes.create_string_buffer(struct.pack(
        'HBBI' * 4, 0x20, 0, 0, 0, 0x15, 0, 1, number, 6, 0, 0, 0x50000 | errno.EPERM,
        6, 0, 0, 0x7fff0000))
    probes.libc.prctl(38, 1, 0, 0, 0)  # PR_SET_NO_NEW_PRIVS
    probes.libc.prctl(22, 2, struct.pack('HP', 4, ctypes.addressof(code)), 0, 0)  # PR_SET_SECCOMP


def load_docker_profile():
    """Apply the shipped profile with libseccomp, as a container runtime does."""
    profile = json.loads((HERE / '../../docs/docker-seccomp.json').read_text())
    seccomp = ctypes.CDLL('libseccomp.so.2')
    seccomp.seccomp_init.restype = ctypes.c_void_p
    context = ctypes.c_void_p(seccomp.seccomp_init(0x50000 | profile['defaultErrnoRet']))
    operators = {'SCMP_CMP_EQ': 4, 'SCMP_CMP_MASKED_EQ': 7}
    for rule in profile['syscalls']:
        tests = [struct.pack('IIQQ', a['index'], operators[a['op']], a['value'],
                             a.get('valueTwo', 0)) for a in rule.get('args', ())]
        for name in rule['names']:
            seccomp.seccomp_rule_add_array(
                context, 0x7fff0000, seccomp.seccomp_syscall_resolve_name(name.encode()),
                len(tests), b''.join(tests))
    assert seccomp.seccomp_load(context) == 0


def descendants(pid):
    children = pathlib.Path(f'/proc/{pid}/task/{pid}/children').read_text().split()
    return [found for child in children for found in (int(child), *descendants(child))]


@contextlib.contextmanager
def interactive():
    """Yields the supervisor's process, and a function that plays steps."""
    with tempfile.TemporaryDirectory() as directory, subprocess.Popen(
            [os.environ['SUPERVISE'], directory, '1'], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, bufsize=1,
            env=ENVIRONMENT | {'ASAN_OPTIONS': 'quarantine_size_mb=0'}) as process:
        def play(*steps):
            process.stdin.write(plan(*steps, 'start b true', 'wait'))
            assert process.stdout.readline().endswith('b ended 0\n')
        play('node a', 'node b')
        yield process, play


class Limits(Case):
    def test_unsupported_call_is_named_once(self):
        run = Run(python('a', 'import ctypes; c = ctypes.CDLL(None).vhangup; c(); c()'),
                  'wait')
        (warning,) = (text for text in run.texts('warned') if 'ASLR' not in text)
        self.assertRegex(warning, "system call vhangup is not supported.*'time: real'")

    def test_endless_computation_is_an_error(self):
        run = Run(python('a', 'n = 0\nwhile True: n += 1'), 'wait',
                  environment={'SPIN_LIMIT_NS': '200000000'})
        self.assertRegex(run.texts('error')[0], '^a: .*spin loop, make it sleep')

    def test_restricted_machines_get_cause_and_remedy(self):
        for number, kind, message in ((SYS['ptrace'], 'error', 'ptrace.*forbidden.*ptrace_scope'),
                                      (SYS['seccomp'], 'error', 'seccomp filter.*Linux 4.17')):
            run = Run('start a true', 'wait', before=lambda: forbid(number),
                      environment={'ASAN_OPTIONS': 'detect_leaks=0'})  # which needs ptrace
            self.assertRegex(run.texts(kind)[0], message)

    def test_docker_profile_changes_nothing(self):
        steps = ('start', 'a', *PYTHON, HERE / 'probes.py', 'processes'), 'wait'
        self.assertEqual(Run(*steps, before=load_docker_profile).events, Run(*steps).events)

    def test_missing_program(self):
        self.assertEqual(Run('start a ./missing', 'wait').texts('stderr', 'ended'),
                         ["cannot execute './missing': No such file or directory", str(127 << 8)])

    def test_long_and_unfinished_lines_arrive_whole(self):
        run = Run(python('a', 'print("x" * 700000, end="\\nrest")'), 'wait')
        self.assertEqual(run.texts('printed'), ['x' * 700000, 'rest'])

    def test_real_listeners_are_out_of_reach(self):
        with tempfile.TemporaryDirectory() as directory:
            for family, address in ((socket.AF_INET, ('127.0.0.1', 0)),
                                    (socket.AF_UNIX, directory + '/socket')):
                with socket.create_server(address, family=family) as real:
                    source = f'socket({int(family)}).connect({real.getsockname()!r})'
                    self.assertEqual(Run(python('a', source), 'wait').texts('printed'),
                                     ['ConnectionRefusedError'])
                    self.assertEqual(probes.events(real), [])

    def test_no_process_outlives_its_node_or_the_supervisor(self):
        daemons = ('start', 'a', 'sh', '-c', '(setsid sleep 99 &); true & exec sleep 99')
        with interactive() as (process, play):
            play(daemons, 'until 1', 'kill a')
            self.assertEqual(descendants(process.pid), [])
            play(daemons, 'until 2')
            handles = [open_process(pid) for pid in descendants(process.pid)]
            self.assertGreaterEqual(len(handles), 2)
            process.kill()
            for handle in handles:
                self.assertTrue(ends(handle))

    @pytest.mark.ci
    def test_process_killed_from_outside_is_an_error(self):
        for main, other in ((2, 3), (3, 2)):
            with interactive() as (process, play):
                play(python('a', f'import _thread; _thread.start_new(time.sleep, ({other},)); '
                                 f'time.sleep({main})'), 'until 1')
                os.kill(descendants(process.pid)[0], signal.SIGKILL)
                self.assertIn('error a: a process was killed from outside',
                              process.communicate('wait\n', timeout=60)[0])

    @pytest.mark.ci
    def test_memory_does_not_grow_in_an_hour(self):
        worker = python('a', '''
            import _thread, select
            while True:
                s = socket(); s.connect(('b', 80)); s.send(bytes(999)); s.recv(999)
                select.epoll().register(s); _thread.start_new(time.sleep, (1,))
                os.mkdir('d'); os.rmdir('d'); time.sleep(3)''')
        sizes = []
        with interactive() as (process, play):
            for steps in (('echo b 80', worker, 'until 300'), ('until 3600',)):
                play(*steps)
                memory = pathlib.Path(f'/proc/{process.pid}/smaps_rollup').read_text()
                sizes.append(int(re.search(r'Anonymous: *(\d+) kB', memory)[1]))
        self.assertLess(sizes[1], sizes[0] * 1.2)
