# SPDX-License-Identifier: Apache-2.0
"""Language runtimes print the same natively and supervised, and repeat. Each program serves and
fetches over TCP, uses threads and timers, starts a child and lists the network interfaces."""
import pathlib
import subprocess
import tempfile

import pytest

from supervised import PYTHON, Case, build_go, current

pytestmark = pytest.mark.tooling

GO = '''package main
import ("fmt"; "io"; "net"; "net/http"; "os/exec"; "runtime"; "time")
func main() {
    l, _ := net.Listen("tcp", "127.0.0.1:0")
    go http.Serve(l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
        time.Sleep(10 * time.Millisecond)
        w.Write(make([]byte, 3000000))
    }))
    for i := 0; i < 3; i++ {
        r, _ := http.Get("http://" + l.Addr().String())
        body, err := io.ReadAll(r.Body)
        fmt.Println(len(body), err)
        runtime.GC()
    }
    fmt.Println(exec.Command("echo", "child").Output())
    addresses, _ := net.InterfaceAddrs()
    fmt.Println(addresses[0])
    defer func() { fmt.Println(recover()) }()
    var p *int
    *p = 1
}
'''
# After long idle times, a goroutine must still run while another blocks in a call, or spins.
GO_MONITOR = '''package main
import ("fmt"; "sync/atomic"; "syscall"; "time")
func main() {
    for round := 0; round < 4; round++ {
        for i := 0; i < 1507; i++ { time.Sleep(5 * time.Millisecond) }
        var ran int32
        began := time.Now()
        go atomic.StoreInt32(&ran, 1)
        if round > 0 { syscall.Nanosleep(&syscall.Timespec{Nsec: 900000}, nil) }
        for round == 0 && atomic.LoadInt32(&ran) == 0 { }
        fmt.Println(atomic.LoadInt32(&ran), time.Since(began) < 70 * time.Millisecond)
    }
}
'''
NODE = '''
const http = require('http'), {Worker} = require('worker_threads'), {once} = require('events');
const server = http.createServer((_, r) => setTimeout(() => r.end('hello'), 10));
if (process.send) process.once('message', (_, s) => process.send(s.address().address));
else server.listen(0, '127.0.0.1', async () => {
    console.log(await (await fetch(`http://127.0.0.1:${server.address().port}`)).text());
    console.log(await once(new Worker('process.exit(3)', {eval: true}), 'exit'));
    const child = require('child_process').fork(__filename);
    child.send('server', server);
    console.log(await once(child, 'message'), child.kill(), await once(child, 'exit'));
    console.log(require('os').networkInterfaces().lo[0], require('os').cpus().length > 0);
    process.exit(0);
});
'''
RUBY = '''
require 'socket'
require 'timeout'
server = TCPServer.new('127.0.0.1', 0)
Thread.new { sleep 0.01; server.accept.puts 'hello' }
puts TCPSocket.new('127.0.0.1', server.addr[1]).gets, `echo child`
p Socket.ip_address_list[0], (Timeout.timeout(0.01) { sleep } rescue $!)
'''
JAVA = '''import java.net.*;
class Probe {
    public static void main(String[] arguments) throws Exception {
        var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        new Socket("127.0.0.1", server.getLocalPort()).getOutputStream().write(7);
        System.out.println(server.accept().getInputStream().read());
        System.gc();
        Thread.sleep(10);
        System.out.println(new ProcessBuilder("echo", "child").inheritIO().start().waitFor());
        System.out.println(NetworkInterface.getByName("lo").isLoopback());
    }
}
'''
ASYNCIO = '''
import asyncio, multiprocessing, sqlite3
async def main():
    server = await asyncio.start_server(lambda r, w: w.write(b'hello'), '127.0.0.1', 0)
    reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
    print(await reader.read(5), await asyncio.to_thread(abs, -1))
    print(await (await asyncio.create_subprocess_exec('echo', 'child')).wait())
with multiprocessing.get_context('fork').Pool(2) as pool:
    print(pool.map(abs, range(-9, 0)))
asyncio.run(main())
database = sqlite3.connect('db')
database.executescript('pragma journal_mode=wal; create table t(x); insert into t values(1)')
print(database.execute('select * from t').fetchall())
'''


class Runtimes(Case):
    def write(self, name, source):
        path = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), name)
        path.write_text(source)
        return path

    def test_static_go(self):
        self.assert_as_native(build_go('go', self.write('probe.go', GO)))

    def test_current_go(self):
        self.assert_as_native(build_go(current('go'), self.write('probe.go', GO)))

    def check_monitor(self, compiler):
        program = build_go(compiler, self.write('probe.go', GO_MONITOR))
        run = self.assert_repeats(('start', 'a', program), 'wait')
        self.assertEqual(run.texts('printed'), ['1 true'] * 4)
        self.assertLess(run.stops, 14000)  # Go rounds down, so each of 6,028 sleeps waits twice

    def test_go_monitor(self):
        self.check_monitor('go')

    def test_current_go_monitor(self):
        self.check_monitor(current('go'))

    def test_current_node(self):
        self.assert_as_native(current('node'), '--no-warnings', self.write('probe.js', NODE))

    def test_node(self):
        self.assert_as_native('node', '--no-warnings', self.write('probe.js', NODE))

    def test_ruby(self):
        self.assert_as_native('ruby', self.write('probe.rb', RUBY))

    def test_java(self):
        source = self.write('Probe.java', JAVA)
        subprocess.run(['javac', source], check=True)
        self.assert_as_native('java', '-cp', source.parent, 'Probe')

    def test_python(self):
        self.assert_as_native(*PYTHON, self.write('probe.py', ASYNCIO))
