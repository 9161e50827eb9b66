# SPDX-License-Identifier: Apache-2.0
"""Converted projects give Docker's recorded answers, and refuse what Docker refuses."""

import json
import os
import re
import shutil
from pathlib import Path

import pytest

from docker_refusals import NEIGHBORS, SERVICES
from image_case import directory, libraries, link, programs, saved, tar
from real_case import ROOT
from test_containers import CRASH, DATA, WAIT, ContainerCase, needs, sh

pytestmark = [pytest.mark.ci, pytest.mark.needs("muster-images")]

PROJECT = Path(__file__).with_name("docker")
# The facts that differ, and the words by which the conversion and the manual report each.
DIFFERENCES = {
    "os.getpid(), os.getppid()": "pid is not 1",
    "resource.getrlimit(resource.RLIMIT_NOFILE)": "16384 open files",
    'socket.gethostbyaddr(socket.gethostbyname("db"))[0]': "lookups give node names",
    'sorted(k for k in os.environ if not k.startswith("MUSTER"))': "extra variables",
}
OK, EPERM, ENOENT, EACCES, EBUSY, EEXIST, EXDEV, ENOSPC, EROFS = 0, 1, 2, 13, 16, 17, 18, 28, 30
AS_RELEASED = {"groups": {"db": {"like_docker": None}}}
PERL = """$| = 1; sub put { open my $f, ">>", $_[0] or return; syswrite $f, "x" x ($_[1] || 1) }
    sub get { open my $f, "<", $_[0] or return; $f }
    sub unix { socket S, 1, 1, 0; pack "SZ*", 1, @_ }
"""


def facts(lines):
    return dict(re.match(r"fact (shell|numeric|.*(?= => ))(.*)", line).groups()
                for line in lines if line.startswith("fact "))


def file(mode, uid=0, gid=0, data="x"):
    return {"mode": mode, "uid": uid, "gid": gid, "data": data}


class RecordedAnswers(ContainerCase):
    def build_images(self):
        python = Path("/usr/lib") / Path("/usr/bin/python3").resolve().name
        modules = [*python.glob("*.py"), *python.glob("lib-dynload/resource*"),
                   python / "encodings", python / "collections", python / "re"]
        users, groups = "root:x:0:0::/root:/bin/sh\n", "root:x:0:\n"
        base = tar({**programs("sh", "id", "stat", "true", "python3", "redis-server", "redis-cli"),
                    **libraries(*python.glob("lib-dynload/resource*")),
                    **{str(path): path for path in [*modules, Path("/usr/lib/locale/C.utf8")]},
                    "tmp": directory(mode=0o1777), "etc/shadow": file(0o640, gid=42),
                    "etc/passwd": users, "etc/group": groups})
        built = tar({"etc/passwd": users + "app:x:1000:1000::/home/app:/bin/sh\n",
                     "etc/group": groups + "app:x:1000:\nextra:x:1500:app\n",
                     **dict.fromkeys(["home/app", "data", "app"], directory(uid=1000, gid=1000)),
                     "data/seed": file(0o644),
                     "app/probe.py": file(0o644, 1000, 1000, (PROJECT / "probe.py").read_text())})
        (self.folder / "base.tar").write_bytes(saved(base))
        (self.folder / "probe.tar").write_bytes(saved(
            base, built, Env=["FROM_IMAGE=a b", "UNSET=image"], User="app", WorkingDir="/app",
            Entrypoint=["python3", "-u", "probe.py"], Cmd=["facts"]))

    def test_only_the_reported_facts_differ(self):
        self.build_images()
        Path(shutil.copy(PROJECT / "Dockerfile", self.folder)).chmod(0o644)
        self.folder.chmod(0o755)
        project = json.loads((PROJECT / "compose.json").read_text())
        for service in project["services"].values():
            service["image"] = f"./{service.get('image', 'probe')}.tar"
        (self.folder / "c.json").write_text(json.dumps(project))
        self.mock("docker", "cat c.json")
        # With the Compose file's text, the values that are written there stay.
        (self.folder / "compose.yaml").write_text("# as YAML\n" + json.dumps(project))
        notes = self.muster(0, "new", "--compose", "compose.yaml")
        mounts = dict.fromkeys(["/source", "/conf/file", "/run/secrets/token"],
                               {"uid": 0, "gid": 0})  # root has made the recording
        ours = facts(self.up(cluster={"groups": {"probe": {"mounts": mounts}}}, strict=False))
        dockers = facts((PROJECT / "docker.txt").read_text().splitlines())
        self.assertEqual((len(dockers), set(ours)), (64, set(dockers)))
        manual = (ROOT / "docs/reference/containers.md").read_text()
        for fact, words in DIFFERENCES.items():
            self.assertNotEqual(ours.pop(fact), dockers.pop(fact))
            self.assertEqual((words, notes.count(words), manual.count(words)), (words, 1, 1))
        self.maxDiff = None
        self.assertEqual(ours, dockers)

    def test_refusals(self):
        self.image(programs("getent", "sed", "touch"),
                   {"run": directory(), "tmp": directory(mode=0o1777)})
        (self.folder / "conf/sub").mkdir(parents=True)
        for name, keys in SERVICES.items():
            with self.subTest(name):
                self.convert(**NEIGHBORS, db={**keys, "depends_on": needs("side", "started")})
                if name.endswith("works"):
                    self.assertEqual(self.up(strict=False), ["works"])
                else:
                    self.fails("cannot mount" if "volumes" in keys else "db exited")

    def test_other_differences_are_reported(self):
        (self.folder / "c.json").write_text(json.dumps({
            "configs": {"c": {"content": "x"}}, "services": {"db": {
                "image": "a", "cap_drop": ["ALL"], "read_only": True, "configs": [{"source": "c"}],
                "volumes": [*DATA, {**DATA[0], "target": "/ro", "read_only": True}]}}}))
        notes = self.muster(0, "new", "--compose", "c.json")
        for words in "unsupported key 'cap_drop'", "into a read-only service", "Open files of /ro":
            self.assertIn(words, notes)


class Names(ContainerCase):
    def setUp(self):
        super().setUp()
        self.image(programs("getent"))

    def watch(self, name, **services):
        """Prints the number of addresses at 1.5, 3.5 and 5.5 s."""
        self.convert(**services, app=sh(
            f"sleep 1.5; for i in 1 2 3; do set -- $(getent hosts {name}); echo $(($# / 2))\n"
            "sleep 2; done" + WAIT))

    def test_a_name_resolves_only_while_its_container_runs(self):
        self.watch("shop-db-1", db=sh(WAIT))
        for fault, counts in ("crash", "101"), ("stop", "101"), ("pause", "111"):
            self.assertEqual(self.up({"at": "3s", fault: "db", "for": "1s"}, strict=False),
                             list(counts))
        self.assertEqual(self.up(CRASH, cluster={"config": {"resolver": "hosts"}}), list("101"))
        self.assertEqual(self.up({"at": "2s", "dns": "stale", "for": "3s"}, CRASH), list("111"))
        self.assertEqual(self.up(CRASH, cluster=AS_RELEASED), list("111"))

    def test_before_the_start_and_after_the_exit(self):
        self.watch("db", init=sh("sleep 3"),
                   db=sh("sleep 1", depends_on=needs("init", "completed_successfully")))
        self.assertEqual(self.up(), list("010"))

    def test_a_service_resolves_to_its_running_replicas(self):
        self.watch("db", db=sh(WAIT, scale=2))
        self.assertEqual(self.up({**CRASH, "crash": "db-1"}), list("212"))

    def test_a_failure_names_the_stopped_container(self):
        self.convert(db=sh(WAIT), app=sh("sleep 3.5; getent hosts db"))
        self.fails("app could not resolve 'db': NXDOMAIN", CRASH)


class Files(ContainerCase):
    def setUp(self):
        super().setUp()
        self.image(programs("perl", "fallocate"), {
            "secret": file(0o600), "staff": file(0o660, gid=50), "not-staff": file(0o606, gid=50),
            "added": file(0o640, gid=77), "public": file(0o666), "alias": link("/closed/open/f"),
            "tool": file(0o744, data="#!/bin/sh\n"), "closed": directory(mode=0o700),
            "closed/open/f": file(0o644), "closed/open/sub": directory(),
            "tmp": directory(mode=0o1777), "tmp/roots": file(0o666), "data/roots": directory()},
            Volumes={"/own": {}})
        (self.folder / "conf").mkdir()
        (self.folder / "conf/f").write_text("x")

    def calls_give(self, expected, **keys):
        """Evaluates Perl expressions in order. Each is true, or fails with its errno."""
        script = PERL + "".join(f'$! = 255; print +(do {{ {call} }}) ? 0 : $! + 0, "\\n";'
                                for call, _ in expected)
        self.convert(db={"command": ["perl", "-e", script], **keys})
        results = map(int, self.up(strict=False))
        self.assertEqual(list(zip([call for call, _ in expected], results)), expected)

    def test_owners_groups_and_others(self):
        self.calls_give([
            ('get "/secret"', EACCES), ('put "/staff"', OK), ('get "/not-staff"', EACCES),
            ('get "/added"', OK), ('put "/added"', EACCES), ('truncate "/added", 0', EACCES),
            ('put "/new"', EACCES), ('mkdir "/new"', EACCES), ('mkdir "/etc"', EEXIST),
            ('unlink "/public"', EACCES), ('unlink "/none"', ENOENT), ('put "/etc/hosts"', EACCES),
            ('symlink "a", "/new"', EACCES), ('$a = unix "/new"; bind S, $a', EACCES),
            ('exec "/tool"', EACCES), ('put "/tmp/a"', OK), ('rename "/tmp/a", "/a"', EACCES),
            ('unlink "/tmp/roots"', EPERM), ('rename "/tmp/a", "/tmp/roots"', EPERM),
            ('unlink "/tmp/a"', OK), ('unlink "/data/seed"', OK),
            ('rename "/data/roots", "/tmp/d"', EACCES), ('rename "/data/roots", "/data/d"', OK),
            ('chmod 0777, "/public"', EPERM), ('chmod 0777, get "/public"', EPERM),
            ('utime 1, 1, "/public"', EPERM), ('utime undef, undef, "/public"', OK),
            ('utime undef, undef, "/added"', EACCES), ('put "/dev/null"', OK),
            ('put "/dev/shm/a"', OK), ('put "$ENV{MUSTER_STATE}/a"', OK),
            ('opendir D, "/muster/project"', OK), ('get $ENV{ANTITHESIS_SDK_LOCAL_OUTPUT}', OK),
            ('!grep { get "/secret" } 1..200', OK), ('system("sh", "-c", "[ -w /added ]")', OK),
        ], user="app", group_add=["77"])

    def test_a_closed_directory_hides_everything_but_the_working_directory(self):
        """The loops fill the caches of the fast path."""
        count = 'grep { stat "/closed/open/f" } 1..200'
        self.calls_give([
            (f'200 == {count}', OK), (f'$) = "5 5"; $> = 5; 0 == {count}', OK),
            ('get "f"', OK), ('get "sub/../f"', OK), ('get "/proc/self/cwd/f"', OK),
            ('get "../open/f"', EACCES), ('get "/closed/open/f"', EACCES), ('get "/alias"', EACCES),
            ('stat "/closed/none"', EACCES), ('opendir D, "/closed"', EACCES),
            ('chdir "/closed"', EACCES), ('stat "/closed"', OK),
            (f'$> = 0; chown 5, 5, "/closed"; $> = 5; 200 == {count}', OK),
            (f'chmod 0600, "/closed"; 0 == {count}', OK),
            (f'chmod 0700, "/closed"; 200 == {count}', OK),
            (f'$> = 0; chown 6, 6, "/closed"; $> = 5; 0 == {count}', OK),
        ], working_dir="/closed/open")

    def test_an_access_control_list_grants_access(self):
        setxattr = {"x86_64": 188, "aarch64": 5}[os.uname().machine]
        self.calls_give([
            ('@a = ("/secret", "system.posix_acl_access", pack "L(SSl)*", 2, 1, 6, -1, 2, 4, 5,'
             f'4, 0, -1, 16, 6, -1, 32, 0, -1); !syscall {setxattr}, @a, 44, 0', OK),
            ('$) = "5 5"; $> = 5; get "/secret"', OK), ('put "/secret"', EACCES),
            ('$> = 0; $> = 6; get "/secret"', EACCES)])

    def test_a_service_that_may_not_write_its_volume_fails(self):
        self.convert(db=sh("echo 1 >/new/f || exit; [ -e /.dockerenv ] || echo plain" + WAIT,
                           user="app", volumes=[{**DATA[0], "target": "/new"}]))
        self.fails("user 999 may not write to /new (owner 0:0, mode 755)")
        self.assertEqual(self.up(cluster=AS_RELEASED), ["plain"])

    def test_owners_survive_faults(self):
        self.convert(db=sh("set -e; umask 77; for d in /data /own; do echo >>$d/f; done; sync\n"
                           "rm /data/f; echo up" + WAIT, user="app", volumes=DATA, tmpfs=["/own"]))
        for disk in "kept", "torn", "lost":
            self.assertEqual(self.up({**CRASH, "disk": disk}, strict=False), ["up"] * 2)

    def test_a_volume_gets_its_owner_from_a_later_image(self):
        self.convert(a=sh(": >/www/a", volumes=[{**DATA[0], "target": "/www"}]),
                     b=sh(": >/data/b; stat -c %u /data", user="app", volumes=DATA,
                          depends_on=needs("a", "completed_successfully")))
        self.assertEqual(self.up(), ["999"])

    def test_read_only_mounts_refuse_root(self):
        mounts = [{"type": "bind", "source": source, "target": target, "read_only": True}
                  for source, target in ((".", "/src"), ("conf/f", "/f"))]
        changes = ['put "F"', 'put "F2"', 'truncate "F", 0', 'unlink "F"', 'rename "F", "F2"',
                   'link "F", "F2"', 'mkdir "F2"', 'chmod 0, "F"', 'chown 1, 1, "F"',
                   'utime 1, 1, "F"', 'chmod 0, get "F"', 'chown 1, 1, get "F"',
                   'utime 1, 1, get "F"', '$a = unix "F2"; bind(S, $a)']
        self.calls_give([
            *((call.replace("F", path), EROFS)
              for path in ("/data/seed", "/src/conf/f", "conf/f") for call in changes),
            ('flock get("/src/conf/f"), 2', OK), ('put "/f"', EROFS), ('unlink "/f"', EBUSY),
            ('rename "/public", "/f"', EBUSY), ('link "/f", "/g"', EXDEV), ('put "/g"', OK),
            ('grep m{ /data ext4 ro,}, readline get "/proc/mounts"', OK),
        ], volumes=[*mounts, {**DATA[0], "read_only": True}], working_dir="/src")

    def test_a_read_only_root(self):
        self.calls_give([
            *((f'put "{path}"', EROFS) for path in ("/a", "/tmp/a", "/public", "/etc/hosts")),
            *((f'put "{path}/a"', OK) for path in ("/own", "/data", "/t", "/dev/shm",
                                                   "/muster/state"))
        ], read_only=True, volumes=DATA, tmpfs=["/t"])

    def test_secrets(self):
        (self.folder / "conf/f").chmod(0o600)
        self.project = {"secrets": {"file": {"file": "conf/f"}, "text": {"environment": "KEY"}}}
        self.calls_give([
            ('chdir "/run/secrets"; put "file"', EROFS),
            ('$) = "5 5"; $> = 5; get "file"', EACCES), ('get "text"', OK), ('put "text"', EACCES),
            ('get "mine"', OK), ('get "roots"', EACCES),
        ], secrets=[{"source": "file"}, {"source": "text"},
                    {"source": "text", "target": "mine", "uid": "5", "mode": "0400"},
                    {"source": "text", "target": "roots", "mode": 0o400}])

    def test_the_size_of_a_tmpfs(self):
        self.calls_give([
            ('chdir "/t"; 16384 == put "a", 20000', OK), ('put "a"', ENOSPC), ('put "b"', ENOSPC),
            ('open A, "+<a"; 16384 == syswrite A, "y" x 16384', OK),
            ('truncate A, 8192; 8192 == put "b", 9000', OK), ('unlink "a"; put "b"', ENOSPC),
            ('close A; put "b"', OK), ('`stat -fc %b:%a .` eq "4:1\\n"', OK),
            ('open C, ">c"; sysseek C, 1 << 30, 0; syswrite C, "sparse"', OK),
            ('sysseek C, 0, 0; syswrite C, "x"', ENOSPC),
            ('`fallocate -l 4096 d 2>&1` =~ /No space/', OK),
            ('`fallocate -p -o 4096 -l 4096 b; fallocate -l 4096 d 2>&1` eq ""', OK),
            ('put "e"', ENOSPC), ('`stat -fc %b /dev/shm` == 16384', OK),
            ('`stat -c %u:%g:%a .` eq "5:6:750\\n"', OK),
        ], tmpfs=["/t:size=16k,uid=5,gid=6,mode=750"])
        self.calls_give([
            ('4096 == put "/dev/shm/a", 9000', OK), ('8192 == put "/t/a", 9000', OK),
            ('`stat -c %a /t` == 1770', OK), ('put "/dev/null"', OK),
        ], shm_size="4096", volumes=[{"type": "tmpfs", "target": "/t",
                                      "tmpfs": {"size": "8192", "mode": 0o1770}}])

    def test_a_restart_frees_a_tmpfs(self):
        self.convert(db=sh("fallocate -l 8192 /t/a && echo up" + WAIT, tmpfs=["/t:size=8k"]))
        self.assertEqual(self.up(CRASH), ["up"] * 2)

    def test_a_tmpfs_takes_its_mode_from_the_current_image(self):
        for mode in 0o770, 0o750:
            self.image({"t": directory(mode=mode)}, name=f"{mode:o}.tar")
        lines = self.lines(
            "stat -c %a /t",
            {"image": "./770.tar", "like_docker": True, "mounts": {"/t": {"tmpfs": True}}},
            {"configs": {"v2": {"image": "./750.tar"}}},
            timeline=[{"at": "1s", "stop": "n1"}, {"at": "2s", "restart": "n1", "config": "v2"}])
        self.assertEqual(lines, ["770", "750"])

    def test_bad_keys_are_explained(self):
        for keys, message in [
                ({"group_add": "a"}, "a list of names"), ({"unset_env": ["A=1"]}, "takes names"),
                ({"group_add": ["nobody"]}, "not in its /etc/group"),
                ({"group_add": list(range(65))}, "more than 64 groups"),
                ({"domainname": "a\nb"}, "such as example.com"),
                ({"image": None, "like_docker": True}, "needs 'image'"),
                ({"image": None, "files": {"/a": {"text": "a", "uid": 1}}}, "need 'image'"),
                ({"files": {"/a": {"text": "a", "mode": 888}}}, "octal"),
                ({"mounts": {"/a": {"tmpfs": True, "mode": []}}}, "octal"),
                ({"mounts": {"/a": {"volume": "a", "size_kib": 4}}}, "belong to 'tmpfs'"),
                ({"mounts": {"/a": {"collect": True, "read_only": True}}}, "contradicts")]:
            self.write(":", keys)
            self.assertIn(message, self.play(65))
