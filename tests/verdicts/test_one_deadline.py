# SPDX-License-Identifier: Apache-2.0
"""Recovery is always checked, within the one time that `recovery` states."""
import pytest

# It answers with an error from its restart on, until `$heals` is true. $idle is the time since the
# last request.
SERVER = '''
    use IO::Socket::INET;
    my ($is_ill, $began, $last) = (-e "/ran", time, time);
    system ": >/ran; sync";
    my $listener = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1);
    while (my $c = $listener->accept) {
        my ($idle, $age) = (time - $last, time - $began);
        defined <$c> or next;
        while (<$c>) { last if /^\\r?$/ }
        $last = time;
        $is_ill = 0 if %s;
        print $c "HTTP/1.1 ", $is_ill ? 500 : 200, " x\\r\\nContent-Length: 0\\r\\n\\r\\n";
    }'''
CRASH = [{'at': '2s', 'crash': 'app', 'for': '100ms'}]


def run(project, app, **keys):
    code, output = project.muster('run', project.write('s.yaml', {
        'version': 2, 'duration': '5s', 'timeline': CRASH, **keys,
        'cluster': {'process': 'command', 'groups': {'app': app, 'client': {'idle': True}}}}))
    return code, ' '.join(output.split())


def slow_restart(seconds):
    script = f'[ -e /ran ] && sleep {seconds}; : >/ran; sync; echo up; exec sleep 99999'
    return {'run': ['sh', '-c', script], 'ready': {'output': 'up'}}


def serve(project, heals, **keys):
    project.write('app.pl', SERVER % heals)
    command = {'on': 'client', 'run': {'url': 'http://app/'}, 'concurrency': 1, 'every': '500ms'}
    return run(project, {'run': ['perl', 'app.pl'], 'ready': {'port': 80}},
               workload={'commands': [command]}, **keys)


@pytest.mark.parametrize('duration', ['5s', '60s'])
def test_a_node_that_is_not_ready_is_one_failure(project, duration):
    code, said = run(project, slow_restart(9999), duration=duration)
    assert code == 2 and 'recovery not met' in said and 'app is still not ready' in said
    assert run(project, slow_restart(590), duration=duration)[0] == 0


@pytest.mark.parametrize('keys, seconds', [
    ({}, 600), ({'recovery': True}, 600), ({'recovery': '30s'}, 30), ({'recovery': '1h'}, 3600),
    ({'recovery': ['app', '30s']}, 30), ({'duration': '5m'}, 295 + 1200),
    ({'duration': '5m', 'recovery': '30s'}, 295 + 30)])
def test_the_deadline_is_the_stated_time(project, keys, seconds):
    assert run(project, slow_restart(seconds), **keys)[0] == 0
    assert run(project, slow_restart(seconds + 5), **keys)[0] == 2


def test_a_finding_of_an_earlier_release_keeps_its_two_minutes(project):
    finding = {'scenario': 's', 'property': 'recovery', 'message': 'm', 'reason': 'not_ready',
               'search_runs': 0}
    assert run(project, slow_restart(200), finding=finding | {'format': 5})[0] == 2
    assert run(project, slow_restart(200), finding=finding | {'format': 6})[0] == 0


def test_a_test_suite_keeps_its_time_limit_unless_the_key_gives_it_more(project):
    suite = {'test': True, 'run': ['sleep', '40']}
    assert 'hangs' in run(project, suite, timeline=[])[1]
    assert run(project, suite, timeline=[], recovery='1m')[0] == 0


def test_an_expected_condition_of_recovery_keeps_its_name(project):
    project.passes('run', project.write('s.yaml', {
        'version': 2, 'duration': '2s', 'expect_failure': 'caught_up', 'recovery': '5s',
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['sleep', '999']},
                    'script': 'recovers_when("caught_up", function() return false end)'}}))


def test_false_turns_it_off(project):
    assert run(project, slow_restart(9999), recovery=False)[0] == 0


@pytest.mark.parametrize('value, error', [
    ('soon', 'a time such as 10m'), (600, 'unit'), (['30s'], 'list at least one node')])
def test_a_bad_value_is_refused(project, value, error):
    code, said = run(project, slow_restart(1), recovery=value)
    assert code == 65 and error in said


@pytest.mark.ci
def test_requests_have_the_same_deadline(project):
    assert serve(project, '$age > 500')[0] == 0
    assert serve(project, '$age > 640')[0] == 2
    assert serve(project, '$age > 100', recovery='30s')[0] == 2


@pytest.mark.ci
@pytest.mark.parametrize('pause', [3, 25, 55])
def test_a_system_that_only_a_pause_heals_fails(project, pause):
    code, said = serve(project, f'$idle > {pause}')
    assert code == 2 and 'recovers only when the load stops' in said


@pytest.mark.ci
def test_it_passes_if_the_full_load_only_delays_it(project):
    assert serve(project, '$idle > 55 || $age > 400')[0] == 0
