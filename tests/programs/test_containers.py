# SPDX-License-Identifier: Apache-2.0
"""Converted Compose projects behave as in Docker: their life cycle, volumes and networks."""

import json
import os

import pytest

from image_case import ImageCase, programs
from real_case import SECOND

pytestmark = [pytest.mark.ci, pytest.mark.needs("muster-images")]

SHOW = 'show() { for f; do [ -s $f ] && read -r l <$f && echo "$l" || echo -; done; }\n'
WAIT = "\nexec sleep 999"
DATA = [{"type": "volume", "source": "data", "target": "/data"}]
CRASH = {"at": "3s", "crash": "db", "disk": "kept", "for": "1s"}
SOCKETS = """$| = 1; sub tcp { pack "Sna4x8", 2, $_[1], scalar gethostbyname $_[0] }
    sub open_for { socket my $s, unpack("S", $_[0]), $_[1] || 1, 0; $s }
    sub serve { my $s = &open_for; bind $s, $_[0] or print "$!\n"; listen $s, 0; $s }
    sub dial { my $s = &open_for; connect $s, $_[0] or print "$!\n"; $s }
"""


def sh(script, **keys):
    return {"command": ["sh", "-c", (SHOW + script).replace("$", "$$")], **keys}


def perl(script, **keys):
    return {"command": ["perl", "-e", SOCKETS + script + ";sleep 999"], **keys}


def needs(service, condition):
    return {service: {"condition": "service_" + condition}}


def check(script, **keys):
    return {"test": ["CMD-SHELL", script], **keys}


class ContainerCase(ImageCase):
    project = {}  # more top-level keys

    def setUp(self):
        super().setUp()
        self.image()

    def convert(self, **services):
        (self.folder / "c.json").write_text(json.dumps({
            "name": "shop", "networks": {"default": {"name": "shop_default"}}, **self.project,
            "services": {name: {"image": "./app.tar", **keys} for name, keys in services.items()}}))
        (self.folder / "scenario.yaml").unlink(missing_ok=True)
        return self.muster(0, "new", "--compose", "c.json")

    def up(self, *timeline, code=0, strict=True, **keys):
        """Returns the lines that the services print."""
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "include": ["scenario.yaml"], "timeline": timeline, **keys}))
        self.output = self.play(code, *["--strict"] * strict)
        return self.printed()

    def fails(self, message, *timeline, code=1):
        lines = self.up(*timeline, code=code)
        self.assertIn(message, self.output)
        return lines


class LifeCycle(ContainerCase):
    COUNT = "n=0; [ -e /n ] && read n </n; echo $((n += 1)) >/n; echo $n;"

    def test_the_back_off_doubles_up_to_a_minute_and_resets_after_10_s(self):
        self.convert(app=sh(self.COUNT + "[ $n = 12 ] && sleep 10; [ $n = 14 ] || exit 1" + WAIT,
                            restart="always"))
        self.up(duration="200s")
        times = [r["t"] / SECOND for r in self.records("printed")]
        self.assertEqual([round(b - a, 1) for a, b in zip(times, times[1:])],
                         [0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 51.2, 60, 10.1, 0.2])

    def test_on_failure_stops_at_success_or_at_its_limit(self):
        self.convert(job=sh(self.COUNT + "[ $n = 5 ]", restart="on-failure"))
        self.assertEqual(self.up(recovery=True), list("12345"))
        self.convert(job=sh(self.COUNT + "[ $n = 5 ]", restart="always", deploy={
            "restart_policy": {"condition": "on-failure", "max_attempts": 2}}))
        self.assertEqual(self.fails("has no restarts left"), list("123"))

    def test_always_repeats_a_success_and_does_not_hide_a_crash_loop(self):
        self.image(ExposedPorts={"80/tcp": {}})
        self.convert(job=sh("echo", restart="unless-stopped"))
        self.assertEqual(len(self.up()), 10)
        self.convert(job=sh("echo no config; exit 1", restart="always"))
        self.fails("crash loop without a fault: it exited with status 1")

    def test_a_long_back_off_is_no_failure_to_recover(self):
        self.image(programs("getent"))
        self.convert(db=sh(WAIT), app=sh("while getent hosts db >/tmp/x; do sleep 3; done; exit 1",
                                         restart="always"))
        fault = {"at": "11s", "dns": "fail", "for": "54s"}
        self.up(fault, duration="100s")
        self.up(fault, duration="100s", recovery=True)

    def test_a_service_may_finish_and_then_stays_finished(self):
        self.image(Healthcheck={"Test": ["CMD-SHELL", "exit 1"]}, ExposedPorts={"80/tcp": {}})
        self.convert(db=sh("(sleep 1; echo orphan) & echo loaded"))
        self.assertEqual(self.up(CRASH, {"at": "5s", "exec": "db", "run": ["id", "-u"]}),
                         ["loaded", "0"])

    def test_a_server_may_not_finish(self):
        ports, retry = {"ports": [{"target": 80}]}, {"restart": "on-failure"}
        self.convert(web=sh(":", restart="always", **ports))
        self.fails("crash loop without a fault: it exited with status 0")
        for keys in ports, ports | retry, {"healthcheck": check(":")} | retry:
            self.convert(init=sh("sleep 1", **keys))
            self.fails("exited with status 0 by itself")
        self.image(Healthcheck={"Test": ["CMD-SHELL", ":"]})
        self.convert(init=sh("sleep 1"))
        self.fails("exited with status 0 by itself")

    def test_service_started_does_not_wait_for_health(self):
        self.convert(app=sh("echo app", depends_on=needs("db", "healthy")),
                     init=sh("echo init; : >/data/ok", volumes=DATA,
                             depends_on=needs("db", "started")),
                     db=sh("echo db" + WAIT, volumes=DATA, healthcheck=check("[ -e /data/ok ]")))
        self.assertEqual(self.up(), ["db", "init", "app"])

    def test_a_slow_health_check(self):
        slow = check("sleep 6; [ ! -e /sick ]", timeout="10s")
        self.convert(db=sh(WAIT, healthcheck=slow))
        self.up()
        self.convert(db=sh("sleep 50; : >/sick" + WAIT, healthcheck=slow))
        self.fails("still unhealthy", code=2)

    def test_standard_input_stays_open(self):
        self.convert(a=sh("read x; echo a", stdin_open=True), b=sh("read x; echo b", tty=True),
                     c=sh("read x; echo c"))
        self.assertEqual(self.up(), ["c"])

    def test_hooks_run_in_order_before_dependents_and_not_after_automatic_restarts(self):
        hooks = [sh("sleep 1; echo $(id -u) $PWD $A$B", user="root", working_dir="/data",
                    environment={"B": "b"}), sh("id -u")]
        self.convert(app=sh("echo app", depends_on=needs("db", "started")),
                     db=sh("sleep 40", restart="always", user="app", environment={"A": "a"},
                           post_start=hooks))
        self.assertEqual(self.up(CRASH), ["0 /data ab", "999", "app", "0 /data ab", "999"])
        for script, result in ("exit 3", "exited with status 3"), (WAIT, "did not finish"):
            self.convert(db=sh(WAIT, post_start=[sh(script)]))
            self.fails("hook 1 of db " + result)

    def test_a_restart_reuses_the_pid_and_empties_memory(self):
        self.convert(db=sh("set /t/f /dev/shm/f /f; echo $$ $(show $*; stat -c %a /t)\n"
                           "for f; do echo 1 >$f; done; sleep 40", restart="always", tmpfs=["/t"]))
        self.assertEqual(self.up(), ["5000000 - - - 1777", "5000000 - - 1 1777"])

    def test_a_debugger_gets_the_last_process_with_a_pid(self):
        self.write("[ -e /again ] && sleep 1 && kill -SEGV $$; : >/again",
                   timeline=[{"at": "1s", "stop": "n1", "for": "1s"}])
        self.assertRegex(self.muster(0, "replay", "x.yaml", "--at", "crash", "--exec", ":"),
                         r"at 3\.0")

    def test_a_new_image_keeps_only_volumes(self):
        for name in "app", "new":
            self.image({"etc/conf": name + "\n", "var/gone": "back\n"}, name=name + ".tar",
                       Volumes={"/var/own/": {}})
        self.convert(db=sh("set /data/f /var/own/f /var/f /etc/conf /tmp/f\n"
                           "echo $(show $* /var/gone); rm -f /var/gone\n"
                           "for f; do echo 1 >$f; done" + WAIT, volumes=DATA))
        for recreate, line in (True, "1 1 - new - back"), (None, "1 1 1 1 1 -"):
            group = {"configs": {"v2": {"image": "./new.tar", "recreate": recreate}}}
            lines = self.up({"at": "1s", "stop": "db"},
                            {"at": "2s", "restart": "db", "config": "v2"},
                            cluster={"groups": {"db": group}}, strict=False)
            self.assertEqual(lines[1], line)
            self.assertEqual("/etc/conf outlived its image" in self.output, not recreate)

    def test_only_the_scenario_has_variables(self):
        self.image(Entrypoint=["sh", "-c", 'echo "$0 $1"' + WAIT, "$(HOME)"], Cmd=["$$(HOME)"])
        self.assertEqual(self.lines(), ["$(HOME) $$(HOME)"])
        self.assertEqual(self.lines(config={"args": ["$(HOME)"]}), ["$(HOME) /root"])

    def test_the_openssl_configuration_of_the_host_is_ignored(self):
        (self.folder / "fips.cnf").write_text(
            "openssl_conf=i\n[i]\nalg_section=a\n[a]\ndefault_properties=fips=yes\n")
        self.environment["OPENSSL_CONF"] = "fips.cnf"
        self.assertEqual(self.lines("echo up"), ["up"])

    def test_bad_keys_are_explained(self):
        for keys, message in [
                ({"restart": "on-failure:x"}, "on-failure:COUNT"),
                ({"restart": "no", "restart_after": "1s"}, "contradicts"),
                ({"after": [{"started": "a"}]}, "cycle"),
                ({"after": [{"up": "a"}]}, "{started: NAME}"),
                ({"network": "a"}, "another group"), ({"network": "b"}, "another group"),
                ({"post_start": ["x"]}, "a hook such as"), ({"post_start": [{}]}, "'run'"),
                ({"post_start": [{"run": ["x"], "workdir": "y"}]}, "absolute"),
                ({"aliases": [{"each": "n"}]}, "'n1' is taken"),
                ({"mounts": {"/a": {"volume": "a", "uid": 1}}}, "need 'host'"),
                ({"mounts": {"/a": {"tmpfs": True, "shared": True}}}, "belongs to 'volume'")]:
            self.write(":", cluster={"groups": {"a": {"image": "a", **keys}}})
            self.assertIn(message, self.muster(65, "lint", "x.yaml"))


class Volumes(ContainerCase):
    WRITER = "echo $(show /data/key /data/f); sleep 2; echo 1 >/data/f" + WAIT

    def bind(self, source):
        return [{"type": "bind", "source": str(self.folder / source), "target": "/data"}]

    def test_the_last_user_loses_unsynced_data(self):
        for condition in "completed_successfully", "started":
            self.convert(init=sh("echo k >/data/key; sleep 0.7", volumes=DATA),
                         db=sh(self.WRITER, volumes=DATA, depends_on=needs("init", condition)))
            self.assertEqual(self.up(CRASH), ["k -", "k -"])

    def test_sharing_protects_a_volume_and_says_so(self):
        self.convert(backup=sh(WAIT, volumes=DATA), db=sh(self.WRITER, volumes=DATA))
        self.assertEqual(self.up({"at": "1s", "stop": "backup", "for": "9s"}, CRASH,
                                 strict=False)[1], "- 1")
        self.assertIn("spared the volume 'data'", self.output)
        self.assertIn("spared the volume", self.muster(0, "explore", "scenario.yaml", "-j1"))
        self.up({**CRASH, "crash": "backup"})
        gone = {"at": "1s", "stop": "backup"}, CRASH, {"at": "9s", "restart": "backup"}
        self.assertEqual(self.up(*gone)[1], "- -")
        declared = {"groups": {"db": {"mounts": {"/data": {"shared": True}}}}}
        self.assertEqual(self.up(*gone, cluster=declared)[1], "- 1")

    def test_an_interrupted_first_start_returns_to_the_prepared_volume(self):
        self.convert(init=sh("echo k >/data/key; chown 5 /data", volumes=DATA),
                     db=sh("stat -c %u /data;" + self.WRITER, volumes=DATA,
                           healthcheck=check("sleep 4"),
                           depends_on=needs("init", "completed_successfully")))
        self.assertEqual(self.up({**CRASH, "optional": True}), ["5", "k -"] * 2)

    def test_an_empty_volume_gets_the_files_of_a_later_image(self):
        self.convert(web=sh("sleep 1; show /www/seed", volumes=[{**DATA[0], "target": "/www"}]),
                     app=sh(WAIT, volumes=DATA))
        self.assertEqual(self.up(), ["seed"])

    def test_bind_mounts_are_shared_and_keep_their_owner(self):
        owner = os.getuid() or 1000
        for name in "one", "two":
            (self.folder / name).mkdir()
            (self.folder / name / "old").write_text(name + "\n")
            os.chown(self.folder / name, owner, -1)
        look = "cd /data; : >>old; echo $(show *; stat -c %u . old)"
        self.convert(a=sh("echo new >/data/new", volumes=self.bind("one")),
                     b=sh("sleep 1;" + look, volumes=self.bind("one")),
                     c=sh(look, volumes=self.bind("two")))
        self.assertEqual(self.up(), [f"two {owner} {owner}", f"new one {owner} {owner}"])
        self.assertEqual(os.listdir(self.folder / "one"), ["old"])
        output = self.convert(a=sh(":", volumes=self.bind("."), scale=2),
                              b=sh(":", volumes=self.bind("one")))
        self.assertRegex(output, "'a': .* not shared, because its source contains the scenario")
        self.assertRegex(output, "'b': .* what a writes through an overlapping mount")


class Networks(ContainerCase):
    def setUp(self):
        super().setUp()
        self.image(programs("perl"))

    def test_unix_sockets_in_a_volume(self):
        """The client blocks on a full backlog and on a full buffer, and outlives the server."""
        names = '($a, $b) = map { pack "SZ*", 1, "/data/$_" } "a", "b";'
        self.convert(
            db=perl(names + """sleep 999 if -e "/data/a"; $s = serve $a; $d = serve $b, 2; sleep 1;
                accept C, $s; sleep 1; print length <C>, "\n", scalar <$d>; unlink "/data/b" """,
                    volumes=DATA),
            web=perl(names + """$c = dial $a; $e = dial $a; $d = dial $b, 2; syswrite $d, "hi\n";
                syswrite $c, "x" x 999999 . "\n"; <$c>; syswrite $d, 1 or print "$!\n"; dial $a""",
                     volumes=DATA, depends_on=needs("db", "started")))
        self.assertEqual(self.up(CRASH), ["1000000", "hi"] + ["Connection refused"] * 2)

    def test_accepting_a_connection_makes_a_server(self):
        self.convert(api=perl('accept C, serve tcp "api", 80; sleep 1; exit'),
                     user=perl('sleep 1; $c = dial tcp "api", 80; exit'))
        self.fails("api exited with status 0 by itself")
        self.up(cluster={"groups": {"api": {"server": False}}})

    def test_a_shared_network(self):
        self.convert(
            app=perl("""$s = serve tcp "localhost", 80; accept C, $s; syswrite C, "app\n"; <C>;
                print "closed\n" """),
            db=perl("""sleep 999 if time % 60; serve tcp "localhost", 80;
                $c = dial tcp "localhost", 80; $line = <$c>; $s = serve tcp "app", 81;
                syswrite C, $line while accept C, $s""",
                    network_mode="service:app", depends_on=needs("app", "started")),
            user=perl('sleep 1; print time % 60, $_ for scalar readline dial tcp "app", 81'))
        self.assertEqual(
            self.up({"at": "0s", "partition": [["app"], ["db", "user"]], "for": "1.5s"}, CRASH),
            ["Address already in use", "2app", "closed"])

    def test_the_resolver_and_the_names_of_docker(self):
        default = {"default": None}
        for options in "", "options use-vc":
            self.convert(store=sh(WAIT, networks=default), web=sh(WAIT, scale=2), app=perl(
                f'open F, ">/etc/resolv.conf"; syswrite F, "nameserver 127.0.0.11\n{options}\n";'
                """print unpack("x3C", gethostbyname $_), "\n"
                   for qw(store shop-store-1 store.shop_default shop-web-2), ("web") x 12"""))
            lines = self.up()
            self.assertEqual((lines[:4], set(lines[4:])), (list("1113"), set("23")))
