# SPDX-License-Identifier: Apache-2.0
"""The musterd package under systemd, as docs/musterd/deployment.md describes it."""
import pytest

pytestmark = pytest.mark.tooling

CONFIG = '/etc/muster/musterd.yaml'
SETTINGS = '''node: n1
members: [n1]
authority: voters
bootstrap: all
state: /var/lib/muster/state
store: {host: 127.0.0.1}
health: {file: /run/muster/health.json}
cooldowns: {circuit_restart: 1s, cache_purge: 1s}
actions: {default: [/usr/local/bin/act], circuit_restart: [systemctl, restart, app.service]}
while_leading: [/usr/local/bin/scheduler]
'''
ACTION = '''#!/bin/sh -e
hostname -I
for directory in /var/lib/muster /var/log/muster /run/muster /dev/shm /tmp /var/tmp /srv/open; do
    if touch $directory/probe; then echo $directory; fi
done >/run/muster/writable
'''
SCHEDULER = '''#!/bin/sh
trap 'sleep 1; touch /run/muster/stopped-$MUSTER_EPOCH; exit' TERM
setsid sleep infinity &
echo $MUSTER_EPOCH $! >/run/muster/scheduler
wait
'''


def unit(machine, name):
    return machine.sh(f'systemctl show --value -p {name} musterd')


def scheduler(machine, above=0):
    """Waits until the singleton service runs. Returns its epoch, and its detached child's pid."""
    machine.wait_for(f'read -r epoch pid </run/muster/scheduler && ((epoch > {above})) && '
                     'test -e /proc/$pid', 150)
    return tuple(map(int, machine.sh('cat /run/muster/scheduler').split()))


def start(machine):
    machine.write(CONFIG, SETTINGS)
    machine.write('/usr/local/bin/act', ACTION, '755')
    machine.write('/usr/local/bin/scheduler', SCHEDULER, '755')
    machine.sh(f'''
        systemctl enable --now redis-server
        echo '{{"status": "UP"}}' >/run/muster/health.json
        runuser -u muster -- musterd --config {CONFIG} --check
        systemctl enable --now musterd''')


@pytest.fixture
def member(machine):
    """The machine, with this release installed and leading."""
    if not machine.sh('command -v musterd || :'):
        machine.sh('dpkg -i /share/musterd.deb')
        start(machine)
    scheduler(machine)
    yield machine
    machine.write(CONFIG, SETTINGS)
    machine.sh('journalctl -u musterd -o cat -n 30')


def test_install_starts_nothing(machine):
    machine.sh('dpkg -i /share/musterd.deb')
    assert machine.sh('stat -c %U:%a /var/lib/muster /run/muster').split() == [
        'muster:750', 'muster:770']
    assert unit(machine, 'ActiveState,UnitFileState').split() == ['inactive', 'disabled']
    machine.sh('dpkg --purge musterd')


def test_upgrade_keeps_the_daemon_and_its_state(machine):
    machine.sh('dpkg -i /share/last-musterd.deb')
    start(machine)
    (epoch, _), pid = scheduler(machine), unit(machine, 'MainPID')
    old = machine.sh('musterd --version')
    machine.sh('musterctl --api /var/lib/muster pause')
    assert 'ok     store' in machine.sh('dpkg -i /share/musterd.deb')  # from `musterd --check`
    assert machine.sh('musterd --version') != old
    assert unit(machine, 'NeedDaemonReload') == 'no'
    machine.sh('systemctl reload musterd')  # the new unit with the old daemon
    assert (unit(machine, 'MainPID'), scheduler(machine)[0]) == (pid, epoch)
    machine.sh('systemctl restart musterd')
    scheduler(machine, above=epoch)
    assert 'PAUSED' in machine.sh('musterctl status; musterctl resume >/dev/null')


def test_stop_is_graceful_and_start_does_not_wait_for_redis(member):
    epoch, child = scheduler(member)
    member.sh(f'''
        systemctl stop musterd
        test -e /run/muster/stopped-{epoch} -a ! -e /proc/{child}
        systemctl stop redis-server
        systemctl start musterd''')
    assert unit(member, 'Type,ActiveState').split() == ['notify', 'active']
    member.sh('musterctl leader', code=1)
    member.sh('systemctl start redis-server')
    scheduler(member, above=epoch)


def test_reload_reports_a_refused_config(member):
    before = scheduler(member)
    member.sh(f'echo "lease_tll: 5s" >>{CONFIG}; systemctl reload musterd', code=1)
    member.sh(f"sed -i '$d' {CONFIG}; systemctl reload musterd; journalctl --sync")
    warnings = member.sh('journalctl -u musterd -o cat -p warning')
    assert 'lease_tll' in warnings and '"level":"info"' not in warnings
    assert scheduler(member) == before


def test_actions_run_in_the_sandbox(member):
    member.sh('install -dm 777 /srv/open; musterctl trigger cache_purge; test ! -e /tmp/probe')
    assert member.sh('cat /run/muster/writable').split() == [
        '/var/lib/muster', '/var/log/muster', '/run/muster', '/dev/shm', '/tmp', '/var/tmp']


def test_the_polkit_rule_lets_an_action_restart_a_unit(member):
    member.write('/etc/systemd/system/app.service', '[Service]\nExecStart=/bin/sleep infinity')
    member.sh('musterctl trigger circuit_restart', code=1)
    member.sh('''
        sed -n '/^polkit.addRule/,/^});/p' /share/docs/musterd/deployment.md \\
            >/etc/polkit-1/rules.d/muster.rules
        sleep 5
        musterctl trigger circuit_restart
        systemctl is-active app''')


@pytest.mark.parametrize('signal, result', [('KILL', 'signal'), ('STOP', 'watchdog')])
def test_a_dead_or_hung_daemon_is_replaced(member, signal, result):
    epoch, child = scheduler(member)
    member.sh(f'kill -{signal} {unit(member, "MainPID")}')
    scheduler(member, above=epoch)
    member.sh(f'test ! -e /proc/{child}')
    failure = member.sh('journalctl -u musterd -o cat -g "Failed with result" -n 1')
    assert f"'{result}'" in failure


def test_a_hard_reset_keeps_the_epoch_and_the_history(member):
    """Only musterd's own syncs store its last epoch, and Redis loses everything."""
    epoch, _ = scheduler(member)
    member.sh('redis-cli config set save ""; rm -f /var/lib/redis/*; sync')
    member.sh('musterctl step-down')
    epoch, _ = scheduler(member, above=epoch)
    member.sh('musterctl trigger safe_mode')
    member.reset()
    assert scheduler(member)[0] > epoch
    assert 'safe_mode' in member.sh('musterctl --json history')


def test_purge_stops_the_daemon_and_its_programs(member):
    (epoch, child), pid = scheduler(member), unit(member, 'MainPID')
    member.sh(f'''
        dpkg --purge musterd
        test ! -e /proc/{pid} -a ! -e /proc/{child}
        test -e /run/muster/stopped-{epoch}
        systemctl stop redis-server''')
    assert member.sh('find /usr/bin /etc/systemd /usr/lib/systemd -name "muster*"') == ''
