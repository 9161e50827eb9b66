# SPDX-License-Identifier: Apache-2.0
"""A campaign's summary names the cause of a finding, and blames nothing else."""
import re
import shutil
from pathlib import Path

import pytest

pytestmark = pytest.mark.ci

DATABASE = """
    write_file('cache', 'x');
    nap(0.5);
    $listener = new_socket();
    bind $listener, Socket::pack_sockaddr_in(7000, Socket::INADDR_ANY());
    listen $listener, 8;
    print "ready\\n";
    while (accept $peer, $listener) { syswrite $peer, $_ while sysread $peer, $_, 1 }"""
CONNECT = """
    $db = new_socket();
    connect $db, Socket::pack_sockaddr_in(7000, Socket::inet_aton('db')) or die "no database\\n";"""


def write(project, app, keys, **config):
    shutil.copy(Path(__file__).with_name('Pair.pm'), project.path)
    for name, text in ('app.pl', app), ('db.pl', DATABASE):
        project.write(name, "require './Pair.pm';" + text)
    project.write('s.yaml', {'version': 2, 'duration': '6s', **keys, 'cluster': {
        'process': 'command',
        'groups': {'db': {'run': ['perl', 'db.pl'], 'ready': {'output': 'ready'}},
                   'app': {'run': ['perl', 'app.pl'], 'after': ['db'], **config}}}})


CRASH = {'timeline': [{'at': '1s', 'crash': 'app', 'for': '1s'}]}


def summary(project, shrink_time='0'):
    return project.fails('fuzz', 's.yaml', '--runs', 50, '--fail-fast', '--shrink-time',
                         shrink_time)


def named(said, label):
    """The nodes and files in the lines with that label."""
    return re.findall(f'^ +{label}: on (\\w+), (?:`\\S+` was renamed to )?`(.*?)`', said, re.M)


def leave_unsynced(*names):
    """Perl code that creates the files durably, but not their content."""
    return f"""@names = ({', '.join(names)});
        write_file($_, '') for @names; sync_file('.'); write_file($_, 'x') for @names;"""


@pytest.mark.parametrize('others', [5, 30], ids=['few', 'more than a crash lists'])
def test_without_shrinking_the_file_that_was_read_last_is_a_suspect(project, others):
    write(project, f"""
        read_file('a1');
        die "unknown format\\n" if -e 'meta' && !read_file('meta');
        @names = (map("a$_", 1..{others}), 'meta', map("z$_", 1..{others}));
        write_file($_, '') for @names;
        sync_file('.');
        write_file($_, 'x') for @names;
        idle();""", {'timeline': [{'at': '1s', 'crash': 'app', 'for': '1s'}]})
    said = summary(project)
    assert named(said, 'unconfirmed suspect') == [('app', 'meta')] and 'cause:' not in said
    assert re.search(r'faults: .*crash: app', said) and 'restart_after' not in said


@pytest.mark.parametrize('others', [3, 40])
@pytest.mark.parametrize('command', ['run', 'fuzz'])
def test_the_cause_is_the_file_that_the_failure_needs(project, command, others):
    """The program only asks for its size, and reads all others afterwards."""
    write(project, f"""
        $is_lost = -e 'meta' && !-s 'meta';
        read_file("a$_") for 1..{others};
        die "no\\n" if $is_lost;
        {leave_unsynced(f'map("a$_", 1..{others})', "'meta'")}
        idle();""", CRASH)
    said = project.fails('run', 's.yaml') if command == 'run' else summary(project, '20s')
    assert named(said, 'cause') == [('app', 'meta')] and 'suspect' not in said


def test_a_failure_may_need_two_files(project):
    write(project, f"""
        die "no\\n" if -z 'main' && -z 'backup';
        {leave_unsynced("'main'", "'other'", "'backup'")} idle();""", CRASH)
    said = project.fails('run', 's.yaml')
    assert sorted(named(said, 'cause')) == [('app', 'backup'), ('app', 'main')]


def test_if_either_of_two_files_is_enough_one_of_them_is_the_suspect(project):
    write(project, f"""
        read_file('other');
        die "no\\n" if -z 'main' || -z 'index';
        {leave_unsynced("'main'", "'other'", "'index'")} idle();""", CRASH)
    said = project.fails('run', 's.yaml')
    assert named(said, 'unconfirmed suspect') in ([('app', 'main')], [('app', 'index')])
    assert 'cause:' not in said and '`muster shrink` tests' not in said


# Each item is a file, and only the directories themselves are durable.
SPOOL = """mkdir $_ for 'tmp', 'spool'; system 'sync';
    serve(sub { my ($verb, undef, $id) = @_;
        return join ' ', 'all:', map s/.*\\///r, glob 'spool/*' if $verb eq 'list';
        write_file("tmp/$id", 'x'); rename "tmp/$id", "spool/$id" })"""


@pytest.mark.parametrize('keys', [
    {'workload': {'model': 'set', 'clients': ['app'], 'every': '100ms', 'until': '2s',
                  'write': 'perl -e "require q(./Pair.pm); ask(db, q(put item $ID)) or die"',
                  'read': 'perl -e "require q(./Pair.pm); print ask(db, q(list))"'}},
    {'finally': [{'on': 'app', 'run': ['perl', '-e', """require './Pair.pm';
        ask('db', 'list') =~ /ord$_.json/ or die "ord$_ is lost\n" for reverse 10..19"""]}]},
], ids=['workload', 'final check'])
def test_the_suspect_has_the_id_that_the_failure_names(project, keys):
    puts = "ask('db', \"put order ord$_.json\") for 10..19;" if 'finally' in keys else ''
    write(project, puts + 'idle();',
          keys | {'disk': {'model': 'xfs'}, 'timeline': [{'at': '3s', 'crash': 'db', 'for': '1s'}]})
    project.write('db.pl', "require './Pair.pm';" + SPOOL)
    said = project.fails('run', 's.yaml')
    lost = re.search(r'(ord\d+) is lost|such as "(\w+)"', said)
    [(_, name)] = named(said, '(?:cause|unconfirmed suspect)')
    assert name.removesuffix('.json') == f'spool/{lost[1] or lost[2]}'
    assert re.search('was renamed to .*, but neither directory was synced', said)
    assert not re.search('was renamed to .*, but its directory', said)
    if 'workload' in keys:
        others = int(re.search(r'lacks (\d+) of', said)[1]) - 1
        assert f'; {others} other files there have the same damage' in said


def test_a_file_is_the_cause_although_its_directory_is_lost_too(project):
    write(project, """
        die "no\\n" if -e 'started' && read_file('data/a') ne 'x';
        write_file('started', ''); sync_file('.');
        mkdir 'data'; write_file('data/a', 'x'); idle();""", CRASH)
    assert named(project.fails('run', 's.yaml'), 'cause') in ([('app', 'data')],
                                                              [('app', 'data/a')])


@pytest.mark.parametrize('then, name', [("unlink 'new';", 'object'), ('', 'new')])
def test_a_file_is_named_although_the_program_reads_a_hard_link(project, then, name):
    write(project, f"""
        die "no\\n" if -e 'object' && !read_file('object');
        write_file('new', 'x'); link 'new', 'object'; {then} idle();""",
          {'timeline': [CRASH['timeline'][0] | {'disk': 'torn', 'keeps': 'metadata'}]})
    assert named(summary(project), 'unconfirmed suspect') == [('app', name)]
    assert named(project.fails('run', 's.yaml'), 'cause') == [('app', name)]


@pytest.mark.parametrize('looks', ["open F, '<', $name", '-e $name'], ids=['open', 'stat'])
@pytest.mark.parametrize('name', ['state', 'data/state'])
def test_a_lost_file_that_the_program_looks_for_is_a_suspect(project, name, looks):
    write(project, f"""
        $name = '{name}';
        die "no\\n" if -e 'started' && !({looks});
        write_file('started', ''); sync_file('.');
        mkdir 'data'; write_file($_, 'x') for 'a', $name, 'z'; idle();""", CRASH)
    assert named(summary(project), 'unconfirmed suspect') in ([('app', name)], [('app', 'data')])


def test_shrinking_confirms_a_suspect(project):
    write(project, f"""
        read_file('meta'); die "no\\n" if -z 'meta';
        {leave_unsynced("'meta'")} idle();""", CRASH)
    assert '`muster shrink` tests suspects' in summary(project)
    said = project.passes('shrink', project.glob('findings/*.yaml')[0], '--time', '10s')
    assert named(said, 'cause') == [('app', 'meta')]


def test_a_file_whose_survival_causes_another_failure_is_no_cause(project):
    write(project, """
        die "already running\\n" if -e 'pid';
        die "forgot all\\n" if -e 'started';
        write_file('started', ''); sync_file('.'); write_file('pid', 1); idle();""", CRASH)
    said = project.fails('run', 's.yaml')
    assert 'forgot all' in said and 'cause:' not in said


def test_a_file_is_the_cause_although_the_next_damaged_one_fails_in_another_way(project):
    write(project, f"""
        die "bad header\\n" if -z 'head';
        die "missing rows\\n" if -z 'rows';
        {leave_unsynced("'head'", "'rows'")} idle();""", CRASH)
    assert named(project.fails('run', 's.yaml'), 'cause') == [('app', 'head')]


@pytest.mark.parametrize('lost, crash', [('first', 1), ('second', 3)])
def test_of_two_crashes_the_one_that_the_failure_needs_is_shown(project, lost, crash):
    write(project, f"""
        $life = read_file('life') + 1; write_file('life', $life); sync_file('life');
        die "no\\n" if $life == 3 && read_file('log') !~ /{lost}/;
        open LOG, '>>', 'log'; sync_file('.'); sync_file('log');
        syswrite LOG, $life == 1 ? 'first' : 'second'; idle();""",
          {'timeline': [{'at': at, 'crash': 'app', 'for': '1s'} for at in ('1s', '3s')]})
    said = project.fails('run', 's.yaml')
    assert re.search(f'cause: on app, `log` .* those {len(lost)} bytes', said)
    assert f'the disk of app after the crash at {crash}' in said


def test_a_lost_value_shows_when_it_was_acknowledged(project):
    project.write('set.pl', r"""$| = 1; while (<STDIN>) { ($id) = /"id": ?(\d+)/;
        print qq({"id":$id,"type":"ok") . (/"read"/ ? ',"value":[]' : '') . "}\n" }""")
    project.write('s.yaml', {
        'version': 2, 'duration': '4s',
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['perl', 'set.pl']}},
        'workload': {'model': 'set', 'clients': 'all', 'operations': {'add': 1}, 'every': '500ms',
                     'until': '2s'}})
    assert 'item 1 was acknowledged at 0.500 s, when n1' in project.fails('run', 's.yaml')


def test_a_file_that_is_only_damaged_is_not_named(project):
    write(project, f"""
        read_file('a');
        die "no\\n" if -e 'a';
        {leave_unsynced("'a'")} idle();""", CRASH)
    said = project.fails('run', 's.yaml')
    assert 'What the disk of app lost' in said and not named(said, '(?:cause|unconfirmed suspect)')


@pytest.mark.parametrize('disk', ['kept', 'torn'])
def test_a_lost_rename_is_told_from_a_correct_one_around_it(project, disk):
    write(project, """
        die "no\\n" if -e 'started' && !-e 'state';
        write_file('started', ''); sync_file('.');
        for (qw(cache state cache)) { write_file('new', 1); rename 'new', $_; read_file('cache') }
        idle();""", {'seeds': '1..20', 'timeline': [CRASH['timeline'][0] | {'disk': disk}]})
    assert set(named(project.fails('run', 's.yaml'), 'cause')) == {('app', 'state')}


def test_a_lost_directory_is_named_for_all_that_is_in_it(project):
    write(project, """
        die "no\\n" if -e 'started' && !read_file('data/a');
        write_file('started', ''); sync_file('.');
        mkdir 'data'; write_file("data/$_", 1) for qw(a b); write_file('pid', 1); idle();""", CRASH)
    assert named(project.fails('run', 's.yaml'), 'cause') in ([('app', 'data')],
                                                              [('app', 'data/a')])


def test_only_the_nodes_whose_loss_is_needed_are_named(project):
    write(project, f"""
        die "no\\n" if -z 'meta' && $ENV{{MUSTER_NODE}} eq 'app2';
        {leave_unsynced("'meta'")} idle();""", CRASH, nodes=3)
    assert named(project.fails('run', 's.yaml'), 'cause') == [('app2', 'meta')]


def test_suspects_begin_with_the_node_that_failed_however_it_opens_its_file(project):
    project.write('conf', 'x')
    write(project, """
        read_file('/muster/project/conf') or die "no\\n";
        write_file('/muster/project/conf', 'y'); write_file('other', ''); sync_file('other');
        idle();""", {'timeline': [{'at': '2s', 'crash': ['app', 'db'], 'for': '1s'}]})
    project.write('db.pl', f"""require './Pair.pm'; read_file($_) for qw(p1 p2);
        {leave_unsynced("'p1'", "'p2'")} print "ready\\n"; idle();""")
    assert named(summary(project), 'unconfirmed suspect') == [('app', '/muster/project/conf'),
                                                              ('db', 'p2')]


def test_a_cut_trace_loses_no_clue(project):
    write(project, f"""
        if (-z 'meta') {{ print 'x' x 30000, "\\n" for 1..2400; read_file('meta'); die "no\\n" }}
        {leave_unsynced("'meta'")} idle();""", CRASH)
    said = summary(project)
    assert 'stops at 64 MiB' in said and named(said, 'unconfirmed suspect') == [('app', 'meta')]


STORE = """
    $listener = new_socket();
    bind $listener, Socket::pack_sockaddr_in(80, Socket::INADDR_ANY());
    listen $listener, 8;
    for ($began = time; accept $peer, $listener; close $peer) {
        sysread $peer, $_, 999;
        ($verb, $key, $value) = m{ /(\\w+)/?(\\w*)/?(\\w*)};
        push @{$all{$key}}, $value if $verb eq 'put';
        $is_stale = time - $began == 2;
        $body = $verb eq 'put' ? 'stored' : $verb eq 'list' ? join ' ', keys %all
                                                            : $all{$key}[$is_stale ? 0 : -1];
        syswrite $peer, "HTTP/1.0 200 OK\\r\\n\\r\\n$body";
    }"""


def write_store(project, victim, **workload):
    """It keeps nothing on its disk, and serves old values for a second."""
    write(project, STORE, {'timeline': [{'at': '4s', 'crash': victim, 'for': '100ms'}],
                           'workload': {'clients': ['db'], 'every': '50ms..100ms'} | workload},
          ready={'port': 80})
    project.write('db.pl', "require './Pair.pm'; read_file('noise');" + leave_unsynced("'noise'") +
                  'print "ready\\n"; idle();')


def test_an_impossible_read_shows_the_missed_write_and_no_later_damage(project):
    write_store(project, 'db', write={'url': 'http://app/put/$KEY/$ID'},
                read={'url': 'http://app/get/$KEY'})
    for said in summary(project), project.fails('run', 's.yaml'):
        times = re.search(r'the read began at (\S+) s, and missed db\S* write .* at (\S+) s', said)
        assert float(times[2]) <= float(times[1]) < 4 and '`noise`' not in said


def test_a_lost_item_shows_the_reply_to_its_command(project):
    project.write('ask.pl', "require './Pair.pm';" + CONNECT.replace("'db'", "'app'").replace(
        '7000', '80') + 'syswrite $db, "GET /$ARGV[0]"; sysread $db, $_, 9999 and print or die')
    write_store(project, 'app', write='perl ask.pl put/$ID', read='perl ask.pl list')
    assert re.search(r'item\d+x was acknowledged at \S+ s, after app replied: .*stored',
                     summary(project))


@pytest.mark.parametrize('stops', [True, False])
def test_a_hang_names_the_calls_that_have_stopped(project, stops):
    write(project, CONNECT + f"""
        sub call {{
            $left = syswrite $db, "*1\\r\\n\\$" . length($_[0]) . "\\r\\n$_[0]\\r\\n";
            $left -= sysread $db, $_, 99 while $left;
        }}
        for (;; nap(0.2)) {{
            $began = time; call('PING');
            call('CLAIM') unless $is_late ||= {int(stops)} && time - $began > 1;
            $is_late ||= {int(stops)} && time - $began > 1;
        }}""", {'duration': '9s', 'timeline': [{'at': '2s', 'pause': 'db', 'for': '2500ms'}],
                'finally': [{'on': 'app', 'run': ['false']}]})
    found = re.findall('app has stopped sending (.*): last at', project.fails('run', 's.yaml'))
    assert found == ['CLAIM'] * stops


def test_damage_on_a_shared_machine_is_named_once(project):
    code = 'cd $MUSTER_STATE; [ -e f ] && { cat f; exit 1; }; touch f; sync .; echo x >f; sleep 99'
    groups = {'app': {'run': ['sh', '-c', code]}, 'client': {'idle': True, 'machine': 'app'}}
    project.write('s.yaml', {'version': 2, 'duration': '3s',
                             'cluster': {'process': 'command', 'groups': groups},
                             'timeline': [{'at': '1s', 'crash': 'app', 'for': '1s'}]})
    said = project.fails('run', 's.yaml')
    assert 'on app, `f` was written' in said and 'on client, `f`' not in said


def test_an_exit_without_the_database_asks_for_a_restart(project):
    keys = {'fuzz': {'from': '1s', 'faults': ['power_loss', 'kill']}}
    write(project, CONNECT + 'idle();', keys)
    for said in summary(project), project.fails('run', 'findings', '--fail-fast'):
        assert re.search(r'app exited while db was unavailable.*restart_after', said)
        assert 'without: [' not in said and 'on db, `' not in said
    write(project, CONNECT + 'idle();', keys, restart_after='1s')
    project.passes('fuzz', 's.yaml', '--runs', 12)


@pytest.mark.parametrize('request_, clue', [
    ("syswrite $db, 'x';", r'app has had no reply from db:7000 since .* dropped silently'),
    ('', 'app still holds a connection to db:7000 that was dropped silently'),
    ("syswrite $db, 'x' and nap(0.3) for 1 .. 99;", r'no reply from db:7000 since 2\.'),
    ('close $db;', None)], ids=['request', 'subscription', 'pipeline', 'closed'])
def test_the_peer_of_a_hung_program_is_named(project, request_, clue):
    write(project, CONNECT + f'nap(2); {request_} sysread $db, $_, 1; idle();',
          {'timeline': [{'at': '2s', 'reset': 'app', 'silent': True}],
           'finally': [{'on': 'app', 'run': ['false']}]})
    said = summary(project)
    assert re.search(clue, said) if clue else 'db:7000' not in said


def test_a_killed_command_waits_for_nothing(project):
    project.write('ask.pl', "require './Pair.pm';" + CONNECT +
                  "for (1, 2) { syswrite $db, 'x'; sysread $db, $reply, 1; nap(1) }")
    write(project, 'idle();', {
        'timeline': [{'at': '1s', 'exec': 'app', 'run': ['perl', 'ask.pl'], 'timeout': '2s',
                      'may_fail': True},
                     {'at': '1500ms', 'crash': 'db', 'for': '3s'}],
        'finally': [{'on': 'app', 'run': ['false']}]})
    said = project.fails('run', 's.yaml', '--seed', 1)
    assert 'db → app: x' in said and not re.search('no reply|still holds', said)


def test_a_hang_shows_its_dead_connection_and_no_file_that_nothing_has_read(project):
    write(project, CONNECT + 'sysread $db, $_, 1; idle();',
          {'timeline': [{'at': '2s', 'crash': 'db', 'for': '1s'}],
           'finally': [{'on': 'app', 'run': ['false']}]})
    said = summary(project)
    assert 'whose other end lost power' in said and 'on db, `cache`' not in said


@pytest.mark.parametrize('first, is_shown', [(6, True), (0, False)], ids=['new', 'usual'])
def test_an_error_that_outlasts_the_faults_is_quoted(project, first, is_shown):
    write(project, f'print "PoolError: $n waiting\\n  raise Error\\n" x ($n++ >= {first}) '
                   'while nap(0.5), 1',
          {'timeline': [{'at': '2s', 'pause': 'db', 'for': '100ms'}],
           'finally': [{'on': 'app', 'run': ['false']}]})
    said = project.fails('run', 's.yaml', '--seed', 1)
    assert ('lines like: PoolError' in said) == is_shown


def test_only_a_fault_that_the_failure_needs_is_excluded(project):
    project.write('s.yaml', {
        'version': 2, 'duration': '10s', 'fuzz': {'faults': ['pause', 'clock_wall'], 'count': 6},
        'cluster': {'process': 'lua', 'nodes': 1, 'script':
                    'while true do local t = now() sleep(100) assert(now() - t < 1000) end'}})
    assert 'without: [' not in summary(project)
    assert 'wall' in project.glob('findings/*.yaml')[0].read_text().split('timeline:')[1]
