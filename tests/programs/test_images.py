# SPDX-License-Identifier: Apache-2.0
"""`image`: unpacking, the cache, engines, virtual users and the properties for services."""

import fcntl
import gzip
import json
import os
import re
import shutil
import subprocess
import tarfile

import pytest

from architecture import IMAGE_ARCH, OTHER_IMAGE_ARCH
from image_case import (ImageCase, config_of, digest, directory, hard_link, link, programs, saved,
                        tar, tiny_layer)
from real_case import SECOND

pytestmark = [pytest.mark.ci, pytest.mark.needs("muster-images")]

SHOW = 'show() { for f; do [ -e $f ] && read -r l <$f && echo "$f=$l" || echo "no $f"; done; }\n'


class Padding(ImageCase):
    def test_a_layer_may_end_with_its_last_file_but_not_within_it(self):
        layer = tar({"a": "whole"})
        (self.folder / "app.tar").write_bytes(saved(layer[:517]))
        self.assertEqual((self.unpack() / "a").read_text(), "whole")
        (self.folder / "app.tar").write_bytes(saved(layer[:516]))
        self.assertIn("damaged or truncated at 'a'", self.play(65))


class Running(ImageCase):
    def test_the_config_of_the_image_and_its_overrides(self):
        self.image({"start": '#!/bin/sh\necho "$* $A $HOME $PWD $REDIS_URL$(id)"\n'
                             'trap "echo quit; exit" QUIT; sleep 99 & wait'},
                   Entrypoint=["/start", "a"], Cmd=["b"], Env=["A=1"], User="app",
                   WorkingDir="/new", StopSignal="3")
        self.assertEqual(
            self.lines(timeline=[{"at": "1s", "stop": "n1"}]),
            ["a b 1 /home/app /new uid=999(app) gid=998(app) groups=998(app),50(staff)", "quit"])
        self.assertEqual(self.lines(config={"args": ["c"], "env": {"A": "$(A)2"}, "workdir": "/",
                                            "user": "5:staff"}),
                         ["a c 12 / / uid=5 gid=50(staff) groups=50(staff)"])
        self.assertEqual(self.lines("readlink /proc/self/exe; id -un 0"), ["/bin/readlink", "root"])
        self.write(config={"user": "nobody"})
        self.assertIn("'nobody' is not in its /etc/passwd", self.play(65))

    def test_owners_and_dropped_privileges(self):
        self.image()
        lines = self.lines("""cd /data; [ -e a ] || { : >a; chown app a; chown :3 seed
            setpriv --reuid app --regid app --clear-groups sh -c ': >/tmp/b; id -G
              chown 0 a 2>&- || echo no chown; setpriv --reuid 0 id 2>&- || echo no setuid'; sync; }
            echo $(stat -c %u:%g . seed a /tmp/b /bin/sh); rm a""",
                           {"mounts": {"/data": {"volume": "$(MUSTER_NODE)"}}},
                           timeline=[{"at": "1s", "crash": "n1", "disk": "kept", "for": "1s"}])
        self.assertEqual(lines, ["998", "no chown", "no setuid"]
                         + ["999:50 7:3 999:50 999:998 0:0"] * 2)

    def test_the_first_start_is_atomic_and_durable(self):
        self.image(Healthcheck={"Test": ["CMD-SHELL", "[ -e /done ]"]})
        script = SHOW + ("echo $(show /data/seed /data/a /late); echo 1 >/data/a; sleep 1; "
                         ": >/done; sleep 1; echo 1 >/late")
        for at, durable, expected in [("3s", True, "/data/a=1"), ("3s", False, "no /data/a"),
                                      ("0.5s", True, "no /data/a")]:
            lines = self.lines(script, {"durable_start": durable,
                                        "mounts": {"/data": {"volume": "data"}}},
                               timeline=[{"at": at, "crash": "n1", "disk": "kept", "for": "1s",
                                          "optional": True}])
            self.assertEqual(lines[1], f"/data/seed=seed {expected} no /late")

    def test_an_exposed_port_gives_readiness(self):
        self.image(programs("perl"), ExposedPorts={"80/tcp": {}}, Cmd=[
            "perl", "-e", 'sleep 7; socket S, 2, 1, 0; bind S, pack "Snx12", 2, 80; listen S, 1;'
            "sleep 99"])
        for config, second in ({}, 7), ({"args": ["sleep", 99]}, 5):
            self.lines(config=config, expect=[{"event": "node_ready", "count": 1}])
            self.assertEqual([r["t"] // SECOND for r in self.records("node_ready")], [second])

    def test_an_upgrade_keeps_data_and_replaces_the_rest(self):
        for version, only in ("1", "old"), ("2", "new"):
            self.image({f"app/{name}": version + "\n" for name in ("code", "conf", "gone", only)},
                       name=version + ".tar")
        lines = self.lines(
            SHOW + "cd /app; [ -e db ] || { chown -R app .; echo x >db; echo x >conf; rm gone; }\n"
            "echo $(show *)", {"image": "./1.tar", "recreate": False},
            {"configs": {"v2": {"image": "./2.tar"}}},
            timeline=[{"at": "1s", "stop": "n1"}, {"at": "2s", "restart": "n1", "config": "v2"}])
        self.assertEqual(lines, ["code=1 conf=x db=x old=1", "code=2 conf=x db=x new=2"])

    def test_traces_and_shrunk_scenarios_name_the_image(self):
        self.image()
        first = digest(config_of([tiny_layer()]))
        self.write("exit 3")
        self.play(1)
        self.assertEqual(self.records("executable")[0]["data"], "image of n1 " + first)
        self.muster(None, "shrink", "x.yaml", "--jobs", 1, "-o", "small.yaml")
        self.assertIn(first, (self.folder / "small.yaml").read_text())
        self.image({"more": ""})
        self.assertIn("'./app.tar' has changed", self.muster(1, "run", "small.yaml"))
        self.assertIn("changed file: image of n1", self.muster(3, "replay", "traces/x-1.jsonl"))
        os.remove(self.folder / "app.tar")
        self.assertIn("cannot use image", self.muster(65, "replay", "traces/x-1.jsonl"))
        self.assertEqual(self.lines("echo /mor*", {"image": first}), ["/mor*"])

    def test_the_hash_is_the_same_for_another_directory_cache_and_user(self):
        self.image()
        self.write("id; stat / /bin/sh /data/*; while read l; do echo $l; done </proc/self/maps")
        self.compare_with_another_user()

    def test_permissions_depend_only_on_the_virtual_user(self):
        self.image(programs("chmod", "mkdir", "cp", "mknod"), {"conf": {"mode": 0o440}})
        self.write(SHOW + """cd /data; exec 2>&-; [ -e d ] || {
              [ -w /conf ] && echo 1 >/conf; (umask 777; mkdir d; : >d/f); echo 2 >d/f
              cp -p /conf copy; echo 3 >copy; chmod 400 seed; echo 4 >seed; sync
              mknod null c 1 3 || echo no device; }
            echo $(show /conf d/f copy seed; stat -c %a /conf d d/f copy seed)
            setpriv --reuid app sh -c 'for c in "[ -w seed ]" ": >seed" ": >d/g" "rm -f d/f" \
              "chmod u+w /conf; : >>/conf && chmod u-w /conf" "rm -f copy"
              do sh -c "$c" && printf y || printf n; done; echo'""",
                   {"mounts": {"/data": {"volume": "data"}}},
                   timeline=[{"at": "1s", "crash": "n1", "disk": "kept", "for": "1s"}])
        self.compare_with_another_user()
        self.assertEqual(self.printed(), ["no device"] + 2 * [
            "/conf=1 d/f=2 copy=3 seed=4 440 2000 0 440 400", "nnnnyy"])

    def test_process_1_stands_for_the_entrypoint(self):
        self.image()
        probe = "echo probed >/proc/1/fd/1; kill -KILL 1; kill -HUP 1"
        self.assertEqual(
            self.lines("trap 'echo reloaded' HUP; sleep 99 & wait",
                       {"ready": {"command": ["sh", "-c", "sleep 0.1; " + probe]}},
                       timeline=[{"at": "2s", "crash": "n1", "for": "1s"}], recovery=False),
            ["probed", "reloaded"] * 2)

    def compare_with_another_user(self):
        other = self.folder / "a/longer/path"
        other.mkdir(parents=True)
        for file in self.folder / "x.yaml", self.folder / "app.tar", self.program:
            shutil.copy(file, other)
        self.folder.chmod(0o755)
        other.chmod(0o777)
        second = subprocess.check_output(
            ["./muster", "run", "x.yaml"], cwd=other, text=True, umask=0o077,
            env={**self.environment, "XDG_CACHE_HOME": other / "cache", "TMPDIR": other},
            user=4242 if os.getuid() == 0 else None)
        self.assertIn(re.search(r"\b[0-9a-f]{16}\b", second)[0], self.play(0))

    def test_snapshots_keep_users_and_owners(self):
        self.image()
        self.write("chown 5 /data/seed; exec setpriv --reuid app sh -c "
                   "'while sleep 2; do : >>/data/new; stat -c %u /data/*; done'",
                   fuzz={"from": "3s", "faults": ["crash", "pause"]})
        self.environment["MUSTER_SNAPSHOTS"] = "check"
        self.assertNotIn("slower", self.muster(0, "fuzz", "x.yaml", "--runs", 5, "--jobs", 1))

    def test_properties_for_any_service(self):
        self.image()
        for again, message in [(":", None), ("sleep 3; rm /ok", "n1 is still unhealthy"),
                               ("sleep 4; exit 1", "n1 is still in a crash loop"),
                               ("sh -c 'kill -SEGV $$'", "a process of n1 died of SIGSEGV")]:
            self.write(f"if [ -e /ok ]; then {again}; else : >/ok; fi",
                       {"ready": {"command": ["stat", "/ok"]}, "restart_after": "1s"},
                       duration="35s", timeline=[{"at": "2s", "stop": "n1", "for": "1s"}],
                       always=["no_fatal_signal"], eventually=["services_recover"])
            output = self.play(None if message else 0)
            if message:
                self.assertRegex(output, "(recovery|no_fatal_signal) .*\n.*" + message)


class Unpacking(ImageCase):
    def error(self, archive):
        (self.folder / "app.tar").write_bytes(archive)
        self.write(":")
        output = self.play(65)
        self.assertEqual([*self.cache.glob("sha256/*"), *self.cache.glob("work")], [])
        return output

    def test_whiteouts_hide_only_earlier_layers(self):
        (self.folder / "app.tar").write_bytes(gzip.compress(saved(
            tar({"a/old": "", "a/b/old": "", "gone/x": {"uid": 1}, "d/x": "", "to": link("/a")}),
            tar({}),
            tar({"to/b/né": "", "a/.wh..wh..opq": "", ".wh.gone": "", "d": "", ".wh.d": ""}))))
        root = self.unpack()
        self.assertCountEqual([str(p.relative_to(root)) for p in root.rglob("*")],
                              ["a", "a/b", "a/b/né", "d", "to"])

    def test_no_entry_leaves_the_cache(self):
        outside = self.folder / "outside"
        outside.mkdir()
        (outside / "file").write_text("mine")
        before = outside.stat().st_ctime_ns, (outside / "file").stat().st_ctime_ns
        up = "../" * 6 + "outside"  # from cache/muster/images/work/image/rootfs
        for entries in {up + "/new": ""}, {"x": hard_link(up + "/file")}, {".wh...": ""}:
            self.assertIn("leads out of the image", self.error(saved(tar(entries))))
        self.assertIn("leads out of the image", self.error(tar({up[3:] + "/new": ""})))
        self.assertIn("No such", self.error(saved(tar({"l": link(up), "x": hard_link("l/file")}))))
        self.assertIn("symbolic links", self.error(saved(tar({"l": link("l"), "l/x": ""}))))
        for target in outside, up:
            (self.folder / "app.tar").write_bytes(saved(
                tar({"l": link(target), "d": link(target), "f": link(f"{target}/file")}),
                tar({"l/.wh.file": "", "l/.wh..wh..opq": "", "l/new": "", "h": hard_link("f"),
                     "f": "theirs", "d/": directory(mode=0o700), f"{outside}/absolute": ""})))
            self.assertEqual((self.unpack() / "f").read_text(), "theirs")
        self.assertEqual((outside.stat().st_ctime_ns, (outside / "file").stat().st_ctime_ns),
                         before)

    def test_bad_archives(self):
        good = saved(tar({"file": "content" * 999}), User="abc")
        huge = tarfile.TarInfo("huge")
        huge.size = 33 << 30
        for archive, message in [
                (good.replace(b"content", b"CONTENT"), "has the digest"),
                (good.replace(b'"abc"', b'"xyz"'), "has the digest"),
                (good[:3000], "truncated"), (gzip.compress(good)[:200], "damaged"),
                (b"text" * 999, "no tar archive"), (tar({"bin/sh": ""}), "`docker save`"),
                (saved(architecture=OTHER_IMAGE_ARCH), f"it is for linux/{OTHER_IMAGE_ARCH}"),
                (saved(huge.tobuf()), "limit of 32 GiB")]:
            self.assertIn(message, self.error(archive))

    def test_a_layout_with_tags_and_platforms(self):
        def blob(data, **keys):
            data = data if isinstance(data, bytes) else json.dumps(data).encode()
            (self.folder / "oci/blobs/sha256" / digest(data)[7:]).write_bytes(data)
            return {"digest": digest(data), **keys}

        def manifest(cpu):
            layer = tar({cpu: ""})
            return blob({"config": blob(config_of([layer], cpu)),
                         "layers": [blob(gzip.compress(layer))]},
                        platform={"os": "linux", "architecture": cpu})

        (self.folder / "oci/blobs/sha256").mkdir(parents=True)
        (self.folder / "oci/index.json").write_text(json.dumps({"manifests": [
            blob({"manifests": list(map(manifest, cpus))},
                 annotations={"org.opencontainers.image.ref.name": tag})
            for tag, cpus in [("alien", [OTHER_IMAGE_ARCH]),
                              ("both", [OTHER_IMAGE_ARCH, IMAGE_ARCH])]]}))
        self.assertEqual(os.listdir(self.unpack("./oci:both")), [IMAGE_ARCH])
        for name, message in (("./oci", "tags: alien, both"),
                              ("./oci:alien", f"for linux/{OTHER_IMAGE_ARCH}")):
            self.write(config={"image": name})
            self.assertIn(message, self.play(65))

    def test_concurrent_runs_after_an_interrupted_one(self):
        self.image()
        (self.cache / "work/image/rootfs/stale").mkdir(parents=True)
        self.write("[ ! -e /stale ] || exit")
        runs = [self.start("run", "x.yaml") for _ in range(3)]
        self.assertEqual("".join(run.communicate()[0] for run in runs).count("unpacking"), 1)
        self.assertEqual([run.returncode for run in runs], [0] * 3)
        with open(self.cache / "use.lock") as lock:
            fcntl.flock(lock, fcntl.LOCK_SH)
            self.assertIn("uses the cache", self.muster(74, "cache", "--clear"))
        self.assertIn("./app.tar", self.muster(0, "cache"))
        self.muster(0, "cache", "--clear")
        self.assertNotIn("./app.tar", self.muster(0, "cache"))


class Engines(ImageCase):
    ENGINE = """case $1 in image) cksum <local.tar;; pull) cp app.tar local.tar;;
                save) cp local.tar "$3";; esac"""

    def test_an_image_is_pulled_once_and_saved_after_each_build(self):
        self.image(Env=["V=1"])
        self.mock("docker", self.ENGINE)
        self.write("echo $V", {"image": "app:1"})
        self.muster(0, "lint", "x.yaml")
        self.assertFalse((self.folder / "calls").exists())
        self.play(0)
        self.assertEqual(self.calls()[-3:], ["docker pull", "docker image", "docker save"])
        self.play(0)
        self.assertEqual(self.calls(), ["docker image"])
        self.image(name="local.tar", Env=["V=2"])
        self.play(0)
        self.assertEqual(self.printed(), ["2"])

    def test_the_next_tool_is_tried(self):
        self.image()
        self.write(":", {"image": "app:1"})
        self.assertIn("install docker, podman or skopeo", self.play(65))
        self.mock("docker", "echo no daemon >&2; exit 1")
        self.assertIn("`docker pull` failed: no daemon", self.play(65))
        self.mock("skopeo", '[ "$2" = docker://app:1 ] && cp app.tar "${3#*:}"')
        self.play(0)
        self.assertEqual(self.calls()[-1], "skopeo copy")
        self.mock("podman", self.ENGINE)
        shutil.copy(self.folder / "app.tar", self.folder / "local.tar")
        self.play(0)
        self.assertEqual(self.calls(), ["docker image", "podman image", "podman save"])
