# SPDX-License-Identifier: Apache-2.0
"""`muster new --compose`, on the JSON that Compose writes."""

import json
import os

import yaml

from image_case import ImageCase


class Compose(ImageCase):
    def convert(self, services, source=None, **top):
        services = {name: {"image": name, "command": None, **keys}
                    for name, keys in services.items()}
        (self.folder / "c.json").write_text(
            json.dumps({"name": "shop", "services": services, **top}),
            encoding="utf-8" if source else "utf-8-sig")
        (self.folder / "compose.yaml").write_text(source or "")
        self.mock("docker", "exit 1")
        self.mock("docker-compose", "cat c.json")
        self.output = self.muster(0, "new", "--compose", "compose.yaml" if source else "c.json")
        self.assertNotIn("warning:", self.muster(0, "lint", "scenario.yaml"))
        self.text = (self.folder / "scenario.yaml").read_text()
        return yaml.load(self.text, yaml.BaseLoader)["cluster"]["groups"]

    def test_tests_and_load_are_recognized(self):
        groups = self.convert({
            "test-db": {}, "load-balancer": {}, "latest": {}, "smoke": {"expose": ["80"]},
            "seed-test": {}, "wait": {"command": ["test", "-e", "/a"]},
            "api-tests": {"depends_on": {"seed-test": {"condition": "service_started"}}},
            "test_runner": {}, "ci": {"command": ["sh", "-c", "sleep 1 && npm run test"]},
            "load": {"restart": "always"}, "loadgen": {"deploy": {"restart_policy": {}}},
            "load-test": {}, "users": {"image": "grafana/k6:1"}})
        scenario = yaml.load(self.text, yaml.BaseLoader)
        checks = [item["on"] for item in scenario["finally"]]
        loads = [item["on"] for item in scenario["workload"]["commands"]]
        self.assertEqual(checks, ["api-tests", "test_runner", "ci"])
        self.assertEqual(loads, ["load-test", "users"])
        self.assertEqual([name for name in groups if "idle" in groups[name]], checks + loads)
        self.assertEqual(set(groups) - set(scenario["fuzz"]["nodes"]), {*checks, *loads})

    def test_keys(self):
        (self.folder / "conf").mkdir()
        groups = self.convert({
            "db": {"hostname": "pg", "container_name": "shop_db", "user": "70", "working_dir": "/w",
                   "networks": {"default": {"aliases": ["sql", "db"]}}, "stop_signal": "INT",
                   "stop_grace_period": "1m30s", "environment": {"A": "", "B": "null"},
                   "healthcheck": {"test": ["CMD-SHELL", "ok $$A $${B}"], "timeout": "1.5s"},
                   "volumes": [{"type": "volume", "source": "data", "target": "/data"},
                               {"type": "bind", "source": f"{self.folder}/conf", "target": "/c"}]},
            "job": {"entrypoint": ["sh"], "command": ["a\nb"], "links": ["db:main"],
                    "depends_on": {"db": {"condition": "service_healthy"}},
                    "configs": [{"source": "motd"}]},
            "web": {"image": None, "build": {"context": "."}, "deploy": {"replicas": 2},
                    "command": ["-v"], "restart": "always",
                    "volumes": [{"type": "volume", "target": "/own"}],
                    "depends_on": {"job": {"condition": "service_completed_successfully"}}},
            "leader": {"healthcheck": {"disable": True}}}, configs={"motd": {"content": "hi"}})
        for key in "recreate", "like_docker":
            self.assertEqual({group.pop(key) for group in groups.values()}, {"true"})
        owner = {"uid": str(os.getuid()), "gid": str(os.getgid())} if os.getuid() else {}
        self.assertEqual(groups, {
            "db": {"image": "db", "nodes": ["pg"], "aliases": ["shop_db", "sql", "main"],
                   "user": "70", "workdir": "/w", "stop_signal": "SIGINT", "stop_timeout": "90s",
                   "env": {"A": "", "B": "null"},
                   "ready": {"command": ["/bin/sh", "-c", "ok $A $${B}"], "timeout": "1500ms"},
                   "mounts": {"/data": {"volume": "data"}, "/c": {"host": "conf", **owner}}},
            "job": {"image": "job", "run": ["sh", "a\nb"], "after": ["db"],
                    "aliases": ["shop-job-1"], "restart": "no",
                    "ready": {"exits": "true"}, "files": {"/motd": {"text": "hi", "mode": "444"}}},
            "web": {"image": "shop-web", "args": ["-v"], "nodes": ["web-1", "web-2"],
                    "after": ["job"], "restart": "always", "aliases": [{"each": "shop-web-"}],
                    "mounts": {"/own": {"volume": "$(MUSTER_NODE).1"}}},
            "service-leader": {"image": "leader", "aliases": ["leader", "shop-leader-1"],
                               "restart": "no", "ready": {"at_once": "true"}}})
        self.assertIn("docker compose build web", self.output)

    def test_aliases_reach_all_replicas_and_services_that_have_them(self):
        pool = {"networks": {"x": {"aliases": ["pool"]}, "y": {"aliases": ["pool"]}}}
        groups = self.convert({"a": pool, "b": pool,
                               "c": {"scale": 2, "networks": {"x": {"aliases": ["web"]}}}})
        self.assertEqual([group["aliases"][:-1] for group in groups.values()],
                         [[{"all": name}] for name in ("pool", "pool", "web")])
        self.assertNotIn("warning", self.output)

    def test_dropped_options_are_named(self):
        self.convert({"b": {}, "a": {
            "restart": "on-failure", "depends_on": {"b": {"required": False}},
            "volumes": [{"type": "volume", "target": "/a", "volume": {"subpath": "x"}},
                        {"type": "volume", "target": "/b", "volume": {}},
                        {"type": "bind", "source": ".", "target": "/c", "read_only": True,
                         "bind": {"create_host_path": True, "selinux": "z"}}]}})
        self.assertEqual(self.output.count("warning"), 1)
        for key in "on-failure", "required", "volume.subpath", "read_only", "bind.selinux":
            self.assertIn(key, self.text)
        self.assertRegex(self.output, "note: service 'a': Dropped: volumes.bind.selinux")

    def test_replacements_are_reported(self):
        (self.folder / "sql").mkdir()
        (self.folder / "sql/init.sql").write_text("PASSWORD 'hunter2';")
        self.convert({"a": {"environment": {"DB_PASSWORD": "hunter2", "API_TOKEN": "abc123"},
                            "command": ["$$(HOME)"], "tty": True, "tmpfs": ["/t:size=9%,huge=1"],
                            "post_start": [{"command": ["x"], "privileged": True,
                                            "environment": {"MY_TOKEN": "hunter3"}}],
                            "volumes": [{"type": "bind", "source": "sql", "target": "/sql"}]}},
                     networks={"front": {}, "back": {}})
        for line in ["warning: DB_PASSWORD .* sql/init.sql", "note: API_TOKEN gets a placeholder",
                     r"replaces \$\(HOME\)", "no terminal", "size '9%'", "post_start.privileged",
                     "networks are merged", "option 'huge'", "/t is not noexec"]:
            self.assertRegex(self.output, line)
        self.assertNotIn("hunter", self.output + self.text)

    def test_differences_are_reported_only_where_they_apply(self):
        data = {"volumes": [{"type": "volume", "source": "data", "target": "/d"}]}
        notes = ["pid is not 1", "noexec", "mmap", "open files", "only when its service starts"]
        self.convert({"a": {"init": True, "tmpfs": ["/t:exec"], **data}})
        self.assertNotRegex(self.output, "|".join(notes))
        (self.folder / "scenario.yaml").unlink()
        self.convert({"a": {"tmpfs": ["/t:size=1g"], "ulimits": {"nofile": 9}, **data}, "b": data})
        for note in notes:
            self.assertIn(note, self.output)
            self.assertIn(note, self.text)

    def test_a_mount_with_several_owners(self):
        if os.getuid():
            self.skipTest("not applicable: only root can give files away")
        (self.folder / "d/db").mkdir(parents=True)
        os.chown(self.folder / "d/db", 999, 999)
        self.convert({"a": {"volumes": [{"type": "bind", "source": "d", "target": "/d"}]}})
        self.assertIn("all files in /d get the owner of that directory", self.output)

    def test_the_longest_start_period_lengthens_the_run(self):
        self.convert({name: {"healthcheck": {"test": ["CMD", "ok"], "start_period": period}}
                      for name, period in (("a", "2m0s"), ("b", "20s"))})
        self.assertRegex(self.text, r"(?s)duration: 290s\n.*until: 145s ")
        self.assertNotIn("Dropped", self.text)

    def test_dropped_keys_are_named(self):
        self.convert({"a": {"ports": [{"target": 80}], "network_mode": "host", "new\nkey": 1,
                            "deploy": {"endpoint_mode": "vip"},
                            "networks": {"n": {"ipv4_address": "10.0.0.9"}}}})
        for key in "network_mode", "deploy.endpoint_mode", "ipv4_address":
            self.assertIn(f"'{key}'", self.output)
            self.assertIn(f"'{key}'", self.text)
        self.assertIn("# Dropped: ports", self.text)

    def test_secrets_stay_references(self):
        self.environment["API_TOKEN"] = "from$shell"
        (self.folder / ".env").write_bytes(b'\xef\xbb\xbfDB_PASS="hunter2"\r\n')
        group = self.convert({"a": {"command": ["-phunter2", "from$$shell"], "environment": {
            "URL": "pg://u:hunter2@db", "QUEUE": "amqp://u:envfile@q", "PASSWORD": "written"}}},
            source="${DB_PASS} ${API_TOKEN} PASSWORD: written")["a"]
        self.assertEqual(group["args"], ["-p${DB_PASS}", "${API_TOKEN}"])
        self.assertEqual(group["env"], {"URL": "pg://u:${DB_PASS}@db", "PASSWORD": "written",
                                        "QUEUE": "amqp://u:${QUEUE_PASSWORD}@q"})
        self.assertNotRegex(self.text + self.output, "hunter2|shell|envfile")

    def test_declared_secrets_and_all_passwords_in_a_value(self):
        env = self.convert({"a": {"environment": {
            "LICENSE": "leak1", "DSN": "root:leak2@tcp(db:3306)/x",
            "PEERS": "amqp://a,amqp://u:leak3@b", "JAAS": 'password=leak4 password="a leak5";'}}},
            secrets={"license": {"environment": "LICENSE"}})["a"]["env"]
        self.assertNotIn("leak", self.text)
        self.assertEqual(env, {name: f"${{{name}}}" for name in env})

    def test_the_syntax_of_env_files(self):
        (self.folder / ".env").write_text(
            '# X="\nA_KEY="one\\"two\\n" # c\nB_KEY=\'line1\nline2\'\n'
            "export  C_KEY\t: spaced\t\nD_KEY=dol$$lar")
        words = ['one"two\n', "line1\nline2", "spaced", "dol$$lar"]
        self.assertEqual(self.convert({"a": {"command": words}})["a"]["args"],
                         ["${A_KEY}", "${B_KEY}", "${C_KEY}", "${D_KEY}"])

    def test_a_volume_that_compose_took_for_a_drive(self):
        self.convert({"a": {"volumes": [{"type": "volume", "target": "d:/data"}]}})
        self.assertIn("'d:/data' is not absolute", self.output)

    def test_a_password_that_is_also_a_name_stays(self):
        env = {"DB_USER": "shop", "DB_PASSWORD": "shop"}
        self.assertEqual(self.convert({"shop": {"environment": env}})["shop"]["env"], env)

    def test_the_compose_file_is_not_taken_for_a_scenario(self):
        self.convert({"a": {}}, source="version: '3'\nservices: {a: {image: a}}")
        self.assertIn("1 scenario, 0 invalid", self.muster(0, "lint", "."))

    def test_json_as_powershell_saves_it(self):
        self.convert({"a": {"command": ["é"]}})
        notes = self.output[:self.output.index("created ")]
        path = self.folder / "c.json"
        path.write_text(path.read_text("utf-8-sig") + "\r\n", "utf-8-sig")
        self.assertEqual(self.muster(0, "new", "--compose", "c.json", "-"), notes + self.text)
        for file in self.folder / ".env", path:
            file.write_text("TOKEN=hunter2hunter2\n", "utf-16")
            self.assertIn(f"{file.name}': this is UTF-16 or UTF-32; save it as UTF-8",
                          self.muster(65, "new", "--compose", "c.json", "-"))

    def test_other_json_is_rejected_with_its_cause(self):
        for service, cause in [('{"deploy": {"replicas": "2"}}', "'replicas' of service 'a'"),
                               ('{"scale": 2.0}', "'scale' of service 'a'"), ("\n{,}", "line 2")]:
            (self.folder / "c.json").write_text('{"services": {"a": %s}}' % service)
            self.assertIn(cause, self.muster(65, "new", "--compose", "c.json"))

    def test_errors_write_nothing(self):
        self.assertIn("cannot read", self.muster(74, "new", "--compose", "c.json"))
        (self.folder / "c.json").write_text('{"services": {"a": {"command": "short syntax"}}}')
        self.assertIn("needs Docker Compose", self.muster(65, "new", "--compose", "c.json"))
        self.mock("docker", '[ "$2" = version ] || { echo a has no image >&2; exit 1; }')
        self.assertIn("a has no image", self.muster(65, "new", "--compose", "c.json"))
        self.assertFalse((self.folder / "scenario.yaml").exists())


def test_a_service_of_a_provider_is_left_out(project):
    database = {'database': {'provider': {'type': 'cloud'}}}
    app = {'app': {'image': 'app:1', 'depends_on': {'database': {'condition': 'service_started'}}}}
    project.write('compose.json', json.dumps({'services': database}))
    assert 'runs a container' in project.exits([65], 'new', '--compose', 'compose.json', 's.yaml')
    project.write('compose.json', json.dumps({'services': app | database}))
    said = project.muster('new', '--compose', 'compose.json', 's.yaml').output
    assert "comes from a 'provider', and is left out" in said
    project.passes('lint', 's.yaml')
