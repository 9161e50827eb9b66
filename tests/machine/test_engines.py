# SPDX-License-Identifier: Apache-2.0
"""muster inside Docker and podman, muster with their images, and the shipped Compose cluster."""
import json
import re

import pytest

from build_directory import ROOT
from docker_refusals import NEIGHBORS, SERVICES

pytestmark = pytest.mark.tooling

MOUNTS = '-v /share/bin:/usr/local/bin:ro'
DOCKER = f'docker run --rm {MOUNTS} -w /tmp'
PODMAN = ('cd /; runuser -u user -- podman --cgroup-manager=cgroupfs --log-level=error run --rm '
          f'--network none {MOUNTS} -w /tmp --rootfs /home/user/base:O')
TUTORIAL = 'muster new --example tutorial; cd examples/tutorial'
COMPOSE = 'docker compose --progress quiet'
# Whiteouts, an opaque directory, links, owners, modes and changes of a file's type.
DOCKERFILE = '''FROM scratch
COPY root /
RUN mkdir -p /t/opaque/a /t/moved/b /t/tofile && cd /t && echo old >file && ln file hard \\
    && touch gone todir 'é' && mkfifo fifo && install -m 4755 file suid && mkdir -m 2770 sgid
RUN cd /t && rm -r opaque gone tofile todir file && mkdir opaque todir && touch opaque/new tofile \\
    && mv moved there && chown -R app there && ln -s /t/there link && mkdir work
COPY --chown=app:app extra /bin/
WORKDIR /t/work
USER app
CMD id; pwd; cat /t/hard /bin/extra; stat -c "%N %A %u:%g" $(find /t 2>/dev/null | sort)
'''


@pytest.fixture(scope='module')
def docker(machine):
    """The machine, with Debian 12 as the image `base`."""
    machine.sh('''docker import -c 'CMD ["bash"]' \\
        -c 'ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' \\
        /opt/base.tar base''')
    security = machine.sh('docker info -f "{{.SecurityOptions}}"')
    assert 'apparmor' in security and 'seccomp' in security
    return machine


@pytest.fixture
def hardened(docker):
    """The kernel settings of Ubuntu."""
    docker.sh('sysctl kernel.yama.ptrace_scope=1 kernel.randomize_va_space=2 vm.mmap_rnd_bits=32')
    yield docker
    docker.sh('sysctl kernel.randomize_va_space=0')


@pytest.mark.parametrize('container', [f'{DOCKER} base', PODMAN], ids=['docker', 'rootless-podman'])
def test_the_tutorial_finds_and_fixes_its_bug(hardened, container):
    """With --seed, the fixed program is spared the search for similar faults."""
    output = hardened.sh(f'''{container} sh -ec '{TUTORIAL}
        muster fuzz shop.yaml --fail-fast || echo fuzz exited with $?
        muster run findings --seed 1 || echo run exited with $?
        sed -i "s/key={{new_id()}}/key={{order}}/" shop.py
        muster run findings --seed 1 --strict' ''')
    assert re.search(r'no_job_twice.*\nfuzz exited with 1\n.*repeated job.*\nrun exited with 1\n'
                     'passed ', output, re.S)
    assert 'without a start-up snapshot' not in output


def test_container_settings_do_not_change_a_run(hardened):
    def run_hash(container):
        output = hardened.sh(
            f"{container} sh -ec '{TUTORIAL}; muster run shop.yaml --seed 1 --strict --json -'")
        return re.search(r'"hash": *"(\w+)"', output)[1]

    assert len({run_hash(container) for container in (
        f'{DOCKER} base', PODMAN,
        f'{DOCKER} --security-opt seccomp=/share/docs/docker-seccomp.json base',
        f'{DOCKER} --user 1000 --cap-drop ALL --security-opt no-new-privileges --memory 256m '
        '--pids-limit 100 --read-only --tmpfs /tmp base')}) == 1


def test_docker_gives_the_recorded_answers(docker):
    facts = docker.sh(f'''
        cp -R /share/probe .; cd probe
        {COMPOSE} up --build -d --pull never
        {COMPOSE} logs
        {COMPOSE} down -v''')
    assert sorted(re.findall('fact .*', facts)) == sorted(
        (ROOT / 'tests/programs/docker/docker.txt').read_text().splitlines())


def test_docker_refuses_what_muster_refuses(docker):
    docker.write('refusals/compose.yaml', json.dumps({'services': {
        name: {'image': 'base', **keys} for name, keys in (NEIGHBORS | SERVICES).items()}}))
    compose = f'cd refusals; {COMPOSE}'
    docker.sh(f'mkdir -p refusals/conf/sub; {compose} up -d side')
    working = [name for name in SERVICES if docker.sh(f'{compose} run -T --rm {name} || :')
               == 'works']
    docker.sh(f'{compose} down -v')
    assert working == [name for name in SERVICES if name.endswith('works')]


def test_the_compose_cluster_fails_over_and_survives_an_engine_restart(docker):
    """The image's first stage unpacks the package, because compiling would take hours."""
    def musterctl(name):
        return f'docker exec muster-{name}-1 musterctl'

    docker.sh('mkdir cluster; cp -R /share/packaging cluster; dpkg -x /share/musterd.deb cluster')
    docker.write('cluster/packaging/container/build-for-image', '#!/bin/sh -e\n'
                 'mkdir -p $1/usr; cp -R /src/usr/bin $1/usr; echo libuv1 >$1/packages', '755')
    docker.sh('sed -i /micromamba/d cluster/packaging/container/Containerfile')
    compose = f'cd cluster/packaging/container; {COMPOSE}'
    docker.sh(f'''
        docker tag base debian:12; docker tag base debian:12-slim
        docker commit -c 'CMD ["redis-server", "--protected-mode", "no"]' \\
            "$(docker create base)" redis:7
        {compose} up --build -d --pull never''')
    leader = docker.sh(f'{musterctl("n1")} leader --wait 90')
    other, third = sorted({'n1', 'n2', 'n3'} - {leader})
    docker.sh(f'{compose} kill {leader}; sleep 15')
    docker.wait_for(f'{musterctl(other)} leader --wait 60 | grep -x -e {other} -e {third}')
    docker.sh(f'{compose} start {leader}; {musterctl(leader)} ready --wait 90')
    docker.sh('systemctl restart docker')
    for name in leader, other, third:
        docker.sh(f'{musterctl(name)} ready --wait 90')
    docker.sh(f'{musterctl("n1")} leader --wait 90; {compose} down -v')


@pytest.fixture(scope='module')
def builder(machine):
    """The machine, with the muster package and the build context `small`."""
    machine.write('small/Dockerfile', DOCKERFILE)
    machine.sh('''
        dpkg -i /share/muster.deb
        cd small; echo extra >extra; mkdir -p root/{usr/bin,etc,tmp}; cd root
        cp /usr/bin/busybox usr/bin; ln -s busybox usr/bin/sh; ln -s usr/bin bin
        printf '%s\\n' root:x:0:0::/root:/bin/sh app:x:1000:1000::/home/app:/bin/sh >etc/passwd
        printf '%s\\n' root:x:0: app:x:1000: >etc/group''')
    return machine


def check_image(machine, image, expected):
    machine.write('s.yaml', json.dumps({'version': 2, 'duration': '1s', 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'image': image, 'ready': {'exits': True}}}}))
    log = machine.sh('muster cache --clear; muster logs s.yaml')
    assert '/t/opaque/new' in expected
    assert re.findall(r' n1 \| (.*)', log) == expected.splitlines()


def test_an_image_of_podman(builder):
    builder.sh('podman build -q --network none -t by-podman small')
    check_image(builder, 'by-podman', builder.sh('podman run --rm --network none by-podman'))


@pytest.mark.parametrize('driver', ['overlay2', 'overlayfs'], ids=['classic', 'containerd'])
def test_images_of_each_docker_store(builder, driver):
    builder.write('/etc/docker/daemon.json',
                  json.dumps({'features': {'containerd-snapshotter': driver == 'overlayfs'}}))
    builder.sh('systemctl reset-failed; systemctl restart docker docker-registry')
    assert builder.sh('docker info -f "{{.Driver}}"') == driver
    name = f'localhost:5000/{driver}:1'
    builder.write('small/compose.yaml', json.dumps({'services': {'app': {
        'build': '.', 'image': name, 'command': ['sh', '-c', 'cat /bin/extra; exec sleep 9999']}}}))
    assert 'app | extra' in builder.sh(f'''
        cd small; {COMPOSE} build
        muster new --compose compose.yaml {driver}.yaml
        muster logs {driver}.yaml''')
    expected = builder.sh(f'docker run --rm {name}')
    check_image(builder, name, expected)
    builder.sh(f'docker save -o saved.tar {name}; docker push -q {name}; docker rmi {name}')
    check_image(builder, './saved.tar', expected)
    check_image(builder, name, expected)  # pulls it
