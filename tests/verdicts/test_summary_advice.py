# SPDX-License-Identifier: Apache-2.0
"""What a summary shows leads to the bug, and what it advises fixes it."""
import re
import shutil
from pathlib import Path
from xml.etree import ElementTree

import pytest

pytestmark = pytest.mark.ci


def write(project, programs, **keys):
    """A group for each Perl program. Those that serve start first; None is an idle node."""
    shutil.copy(Path(__file__).with_name('Pair.pm'), project.path)
    servers = [name for name, code in programs.items() if code and 'serve(' in code]
    groups = {}
    for name, code in programs.items():
        groups[name] = {'run': ['perl', f'{name}.pl']} if code else {'idle': True}
        groups[name] |= {'ready': {'output': 'ready'}} if name in servers else {'after': servers}
        project.write(f'{name}.pl', f"require './Pair.pm'; {code}")
    project.write('s.yaml', {'version': 2, 'duration': '6s', 'seeds': 1, **keys,
                             'cluster': {'process': 'command', 'groups': groups}})


def command(project, node, code, name='check.pl'):
    project.write(name, f"require './Pair.pm'; {code}")
    return {'on': node, 'run': ['perl', name]}


def campaign(project, runs=20):
    return project.fails('fuzz', 's.yaml', '--runs', runs, '--fail-fast', '--shrink-time', 0)


# ---- the missing sync ----

FILE, DIRECTORY = 'sync the file `', 'the directory `.`'
REPLACE = "write_file('new', 'hello'); FILE('new'); rename 'new', 'state'; DIRECTORY;"
CREATE = "write_file('state', 'hello'); FILE('state'); DIRECTORY;"
DURABLE = """die "lost\\n" if -e 'done' && read_file('state') ne 'hello';
    mkdir 'done'; sync_file('.'); write_file('state', 'old') if 'STORE' =~ /new/;
    system 'sync'; STORE idle();"""
# Each round's log commits the rename before it. The crash undoes only the last one.
ATOMIC = """die "empty\\n" if -z 'state';
    for (;; nap(0.3)) { write_file('log', $n++); sync_file('log'); STORE }"""


def write_store(project, program, store, syncs, model):
    code = program.replace("'STORE'", repr(store[:18].replace("'", ''))).replace('STORE', store)
    code = code.replace('FILE', 'sync_file' if FILE in syncs else 'length')
    code = code.replace('DIRECTORY', "sync_file('.')" if DIRECTORY in syncs else '')
    write(project, {'app': code}, disk={'model': model},
          timeline=[{'at': '1s', 'crash': 'app', 'for': '1s'}])


@pytest.mark.parametrize('program, store, model, present, missing', [
    (ATOMIC, REPLACE, 'xfs', [], [FILE]),
    (DURABLE, REPLACE, 'xfs', [DIRECTORY], [FILE]),
    (DURABLE, REPLACE, 'ext4', [FILE], [DIRECTORY]),
    (DURABLE, REPLACE, 'xfs', [], [FILE, DIRECTORY]),
    (DURABLE, CREATE, 'ext4', [DIRECTORY], [FILE]),
    (DURABLE, CREATE, 'posix', [FILE], [DIRECTORY]),
    (DURABLE, CREATE, 'posix', [], [FILE, DIRECTORY]),
], ids=['earlier rename', 'renamed file', 'rename', 'renamed both', 'file', 'creation', 'both'])
def test_the_advised_sync_and_no_less_fixes_the_bug(project, program, store, model, present,
                                                    missing):
    write_store(project, program, store, present, model)
    said = project.fails('run', 's.yaml')
    [fix] = re.findall(r'^ +fix: .*', said, re.M)
    assert [sync for sync in (FILE, DIRECTORY) if sync in fix] == missing
    assert ('`new` before the rename' in fix) == (store == REPLACE and FILE in missing)
    assert ('`state` after writing' in fix) == (store == CREATE and FILE in missing)
    assert bool(re.search(r'cause: .* bytes were never synced', said)) == (missing == [FILE])
    write_store(project, program, store, present + missing, model)
    project.passes('run', 's.yaml')
    for other in {FILE, DIRECTORY} - set(present) - (set(missing) if len(missing) == 1 else set()):
        write_store(project, program, store, present + [other], model)
        project.fails('run', 's.yaml')


def test_a_new_directory_needs_a_sync_of_its_parent(project):
    code = """die "lost\\n" if -e 'done' && !-e 'data/state'; mkdir 'done'; sync_file('.');
        mkdir 'data'; write_file('data/state', ''); %s idle();"""
    keys = {'disk': {'model': 'posix'}, 'timeline': [{'at': '1s', 'crash': 'app', 'for': '1s'}]}
    write(project, {'app': code % ''}, **keys)
    assert ('fix: after that change, sync the directories `data` and `.`\n'
            in project.fails('run', 's.yaml'))
    write(project, {'app': code % "sync_file('data'); sync_file('.');"}, **keys)
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('complaint, fix', [
    ('a is lost', 'the file `data/tmp/a` before the rename, and then the directories '
                  '`data/spool`, `data` and `.`'),
    ('lost', 'each file of `data` after writing and before any rename, and then the directories '
             '`data` and `.`, and those below `data`')], ids=['file', 'directory'])
def test_the_advice_for_a_rename_into_new_directories_works(project, complaint, fix):
    code = """die "%s\\n" if -e 'done' && read_file('data/spool/a') ne 'x'; mkdir 'done';
        sync_file('.'); mkdir $_ for qw(data data/tmp data/spool); write_file('data/tmp/a', 'x');
        sync_file($_) for qw(%s); rename 'data/tmp/a', 'data/spool/a'; sync_file($_) for qw(%s);
        idle();"""
    keys = {'disk': {'model': 'xfs'}, 'timeline': [{'at': '1s', 'crash': 'app', 'for': '1s'}]}
    write(project, {'app': code % (complaint, '', '')}, **keys)
    assert f'fix: sync {fix}\n' in project.fails('run', 's.yaml')
    write(project, {'app': code % (complaint, 'data/tmp/a', 'data/spool data .')}, **keys)
    project.passes('run', 's.yaml')


@pytest.mark.parametrize('store', ["write_file('state', 'hello'); sync_file('state')",
                                   "save('state', 'hello')"], ids=['in place', 'renamed'])
def test_no_sync_is_advised_for_a_crash_that_precedes_it(project, store):
    write(project, {'app': f"""die "empty\\n" if -z 'state'; save('state', 'old');
        for (;; nap(0.3)) {{ {store}; print "stored\\n" }}"""},
          timeline=[{'after': '1s', 'when': 'file.written', 'of': 'app', 'crash': 'app',
                     'for': '1s', 'disk': 'torn', 'keeps': 'metadata'}], disk={'model': 'xfs'})
    if 'save' in store:
        project.passes('run', 's.yaml')
    else:
        assert 'fix: no sync helps' in project.fails('run', 's.yaml')


def test_a_sync_is_advised_for_a_command_that_has_acknowledged_its_write(project):
    write(project, {'app': 'idle();'}, disk={'model': 'xfs'},
          workload={'write': 'echo $ID >>items', 'read': 'touch items; cat items',
                    'clients': ['app']},
          timeline=[{'after': '1s', 'when': 'op_ok', 'then': '1ms', 'crash': 'app', 'for': '1s'}])
    assert 'fix: sync the file' in project.fails('run', 's.yaml')


def test_a_failed_sync_is_no_missing_sync(project):
    write(project, {'app': """die "lost\\n" if -e 'f' && read_file('f') ne 'x' x 40000;
        write_file('f', ''); sync_file('.'); nap(1); write_file('f', 'x' x 40000);
        eval { sync_file('f') }; nap(1); sync_file('f'); idle();"""},
          timeline=[{'at': '500ms', 'for': '1s', 'disk': 'error', 'on': 'app'},
                    {'at': '3s', 'crash': 'app', 'for': '1s'}])
    said = project.fails('run', 's.yaml')
    assert re.search('cause: .*repeats a failed one', said) and 'fix:' not in said


# ---- the chart and the steps ----

def test_a_brief_outage_before_an_exit_is_shown_in_plain_words(project):
    write(project, {'app': """die "stale lock\\n" if -e 'lock'; mkdir 'lock'; idle();"""},
          timeline=[{'at': '3s', 'crash': 'app', 'disk': 'cached', 'for': '10ms'}])
    said = project.fails('run', 's.yaml')
    assert re.search(r'\n +app +─+×\n', said) and '× down' in said
    assert re.search(r'\d s  app exited with status', said) and 'service_failed' not in said


def test_warnings_tell_scenarios_of_one_name_apart(project):
    for directory in 'api', 'worker':
        project.write(f'{directory}/scenario.yaml', {
            'version': 2, 'duration': '2s', 'seeds': 1,
            'cluster': {'process': 'command', 'nodes': 1,
                        'config': {'run': ['sleep', '9999'], 'events': {'x': 'x'}}}})
    said = project.exits([0, 2], 'fuzz', 'api/scenario.yaml', 'worker/scenario.yaml', '--runs', 4)
    assert set(re.findall(r'warning: (\S*scenario[.yaml]*): ', said)) == {
        'api/scenario.yaml', 'worker/scenario.yaml'}


# ---- the way of an id ----

QUEUE = """serve(sub { my ($verb, undef, $id) = @_;
    $verb eq 'put' ? push @queue, $id : $verb eq 'done' ? delete $open{$id} : 0;
    $open{$id} = 1 if $verb eq 'put';
    $verb eq 'take' ? 'order ' . (shift @queue // '')
                    : $verb eq 'open' ? join ' ', %open : 'ok' })"""
WORKER = """for (;; nap(0.2)) { my ($id) = ask('queue', 'take') =~ /order (\\S+)/ or next;
    print "\\e[32mworking\\e[0m on order $id\\n"; nap(0.5); ask('queue', "done order $id") }"""
SHOP = "for (1..3) { ask('queue', 'put order ' . sprintf '%s', $_); nap(1) } idle();"


def way_of(name, said):
    lines = re.search(f'the way of {name}:\n((?: +\\d\\S+ s  .*\n)+)', said)[1]
    return re.findall(r' s  (.*)', lines)


def write_orders(project, form, complaint):
    check = '($id) = split " ", ask("queue", "open") or exit; die "%s\\n"' % complaint
    write(project, {'queue': QUEUE, 'worker': WORKER, 'shop': SHOP.replace('%s', form)},
          timeline=[{'at': '200ms', 'pause': 'shop', 'for': '10ms'},
                    {'at': '1500ms', 'crash': 'worker', 'for': '100ms'}],
          **{'finally': [command(project, 'shop', check)]})


@pytest.mark.parametrize('form, name', [('c0ffee-%04d', 'c0ffee-0002'), ('%d', 'order 2'),
                                        ('café4%dx', 'café42x'), ('注文%04d', '注文0002')])
def test_an_id_in_a_check_is_followed_to_its_fault(project, form, name):
    write_orders(project, form, 'after 300s, n1 has left order $id open')
    for said in project.fails('run', 's.yaml'), campaign(project):
        id_ = name.split()[-1]
        assert way_of(name, said) == [
            f'shop → queue: put order {id_}', f'queue → worker: order {id_}',
            f'worker | working on order {id_}', '-- worker crashes, until 1.600 s']


@pytest.mark.parametrize('form, complaint, name', [('café4%dx', '“${id}”…', 'café42x'),
                                                   ('ord1%d', '订单${id}丢失', 'ord12')])
def test_an_id_is_found_between_other_characters(project, form, complaint, name):
    write_orders(project, form, complaint)
    assert len(way_of(name, project.fails('run', 's.yaml'))) == 4


@pytest.mark.parametrize('complaint', ['expected 2, but got 1', 'order 9 or c0ffee is open'])
def test_other_words_are_not_followed(project, complaint):
    write_orders(project, '%d', complaint)
    assert 'the way of' not in project.fails('run', 's.yaml')


@pytest.mark.parametrize('job, name', [('resize', 'resize'), ('7', 'job 7')])
def test_a_repeated_job_is_followed(project, job, name):
    write(project, {'db': 'serve(sub { print "did @_\\n"; 1 })',
                    'app': f"nap(1); ask('db', 'job {job}') or ask('db', 'job {job}'); idle();"},
          always=['no_job_twice'],
          timeline=[{'when': 'net.sent', 'of': 'app', 'calls': '*', 'reset': 'app',
                     'reply': 'lost'}])
    project.write('s.yaml', project.read('s.yaml').replace(
        '"ready": {', '"acts": {"output": "did job (.*)"}, "ready": {'))
    assert [line[:8] for line in way_of(name, project.fails('run', 's.yaml'))] == [
        'app → db', '-- the r', 'db | did', 'app → db', 'db | did']


def test_a_way_has_the_reset_that_was_pending_on_its_connection(project):
    app = """use IO::Socket::INET; nap(1); $s = IO::Socket::INET->new('db:81') or die;
        print $s "PUT job6a\\n"; nap(0.1); print "sending job7a\\n";
        print $s "PUT job7a\\n"; idle();"""
    db = """use IO::Socket::INET; $l = IO::Socket::INET->new(LocalPort => 81, Listen => 9);
        print "ready\\n"; $c = $l->accept; nap(0.5); print $c "ok\\n"; idle();"""
    write(project, {'db': db, 'app': app},
          timeline=[{'when': 'net.sent', 'of': 'app', 'calls': 'PUT', 'reset': 'app',
                     'reply': 'lost'}],
          **{'finally': [command(project, 'db', 'die "job7a is lost\\n"')]})
    assert [line[:12] for line in way_of('job7a', project.fails('run', 's.yaml'))] == [
        'app | sendin', '-- the reply', 'app → db: PU']


def test_a_long_way_keeps_its_fault_and_the_retry(project):
    steps = "ask('db', \"$_ job7a\") for 'aa'..'az';"
    write(project, {'db': "serve(sub { 'ok' })",
                    'app': f"nap(1); {steps} ask('db', 'PAY job7a') or ask('db', 'PAY job7a');"
                           f"{steps} idle();"},
          timeline=[{'when': 'net.sent', 'of': 'app', 'calls': 'PAY', 'reset': 'app',
                     'reply': 'lost'}],
          **{'finally': [command(project, 'db', 'die "job7a was paid twice\\n"')]})
    way = re.search(r'(?s)the way of job7a:\n(.*?)and \d+ more', project.fails('run', 's.yaml'))[1]
    assert re.match(r'.* aa job7a\n.* PAY job7a\n.* -- the reply .*\n.* PAY job7a\n', way)
    assert way.count('\n') < 20


# ---- what does not lead to the cause ----

def test_calls_that_end_with_the_load_have_not_stopped(project):
    request = command(project, 'client', "ask('app', 'PUT x') // die", 'put.pl')
    write(project, {'app': "serve(sub { 'ok' })", 'client': None}, duration='9s',
          workload={'commands': [request], 'every': '500ms', 'until': '4s'},
          timeline=[{'at': '3s', 'pause': 'app', 'for': '100ms'}],
          **{'finally': [{'on': 'client', 'run': ['false']}]})
    assert 'stopped sending' not in project.fails('run', 's.yaml')


@pytest.mark.parametrize('bug, advice', [
    ("die \"restarted\\n\" if -e 'f'; write_file('f', ''); sync_file('.');", None),
    ("die \"empty\\n\" if -z 'f'; write_file('f', ''); sync_file('.'); write_file('f', 1);",
     'others, power_loss')], ids=['any', 'power loss'])
def test_a_torn_crash_is_not_excluded_if_an_ordinary_one_fails_too(project, bug, advice):
    write(project, {'app': bug + ' idle();'},
          fuzz={'faults': ['crash_torn', 'crash'], 'often': ['crash_torn'], 'from': '1s'})
    for seed in range(1, 30):
        code, said = project.muster('fuzz', 's.yaml', '--seed', seed, '--shrink-time', 0,
                                    '--skip-strategy', 'matrix')
        if code and 'disk: torn' in said:
            assert re.findall(r'without: \[(.*)\]', said) == [advice] * bool(advice)
            return
    pytest.fail('no finding has a torn crash')


@pytest.mark.parametrize('app, is_advised', [
    ("""for (;; nap(0.5)) { $s = new_socket();
        connect $s, Socket::pack_sockaddr_in(7000, Socket::inet_aton('db')) or next;
        syswrite $s, "GET it\\n"; <$s> }""", True),
    ("nap(0.5) while ask('db', 'GET it') // die \"no reply\\n\";", False)], ids=['hang', 'error'])
def test_a_silent_server_is_excluded_only_if_a_lost_reply_passes(project, app, is_advised):
    write(project, {'db': "serve(sub { 'ok' })", 'app': app}, fuzz={'faults': ['no_reply']})
    assert ('without: [others, no_reply]' in campaign(project)) == is_advised


# ---- quotations ----

RED = '\\e[1;31m%s\\e[0m'


@pytest.mark.parametrize('lines, quote', [
    (RED % 'ERROR' + ' no quorum', 'ERROR no quorum'),
    ('ERROR Traceback (most recent call last):\\n  File \\"a.py\\", line 1\\nlock.Lost: gone',
     'lock.Lost: gone'),
    ('{\\"error\\": \\"Traceback (most recent call last):\\\\n  File a\\\\nKeyError: 1\\\\n\\"}',
     'KeyError: 1')], ids=['color', 'traceback', 'traceback in JSON'])
def test_a_lasting_error_is_quoted_as_plain_text(project, lines, quote):
    write(project, {'app': f'nap(2.2); for (1..3) {{ print "{lines}\\n"; nap(0.1) }} idle();'},
          timeline=[{'at': '2s', 'pause': 'app', 'for': '100ms'}],
          **{'finally': [command(project, 'app', f'die "{RED % "broken"}\\n"')]})
    said = project.fails('run', 's.yaml', '--junit', 'r.xml', '--json', 'r.json')
    assert f'has printed 3 lines like: {quote}\n' in said
    for text in said, project.read('r.xml'), project.read('r.json'):
        assert not re.search(r'\[(1;31|0)m', text)


def test_a_property_may_quote_colors(project):
    project.write('s.yaml', {'version': 2, 'duration': '1s', 'seeds': 1, 'cluster': {
        'process': 'lua', 'nodes': 1,
        'script': 'always("p", function() return false, "\\27[31mred\\27[0m alert" end)'}})
    for text in project.fails('run', 's.yaml', '--junit', 'r.xml'), project.read('r.xml'):
        assert 'red alert' in text and '31m' not in text


# ---- names in CI ----

RUN = ['run', '--trace-dir', 'out']


@pytest.mark.parametrize('words, changes', [
    (RUN, []), (RUN, ['lease_ttl=25s', 'lease_ttl=20s']), (['fuzz', '--runs', 4], [])])
def test_scenarios_of_one_name_differ_in_ci(project, words, changes):
    for part in 'api', 'worker':
        project.write(f'{part}/scenario.yaml', {'version': 2, 'duration': '60s', 'seeds': 1,
                                                'always': ['one_leader_per_epoch']})
    options = [word for change in changes for word in ('--with', change)]
    project.passes(*words, 'api', 'worker', '--junit', 'r.xml', *options)
    names = {(case.get('classname'), case.get('name'))
             for case in ElementTree.parse(project.path / 'r.xml').iter('testcase')}
    assert len(names) == 2 * max(len(changes), 1)
    assert {name.split('/')[0] for name, _ in names} == {'api', 'worker'}
    traces = [path.name for path in project.glob('out/*')]
    assert len(traces) == len(names) * (words[0] == 'run')
    assert all(re.fullmatch(r'[\w.-]+', name) for name in traces)


def test_a_campaigns_junit_report_has_the_fix(project):
    write_store(project, DURABLE, CREATE, [DIRECTORY], 'ext4')
    project.fails('fuzz', 's.yaml', '--runs', 2, '--fail-fast', '--junit', 'r.xml')
    assert 'fix: ' in ElementTree.fromstring(project.read('r.xml')).find('.//failure').text


@pytest.mark.parametrize('manager, is_noted', [('pyenv', True), ('wrapper', False)])
def test_a_shim_of_a_version_manager_is_named(project, manager, is_noted):
    project.write('shim', f'#!/bin/sh\nexec ./{manager} sleep 99').chmod(0o755)
    project.write(manager, '#!/bin/sh\nexec "$@"').chmod(0o755)
    project.write('s.yaml', {'version': 2, 'duration': '1s', 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': ['./shim']}}})
    assert ('a shim of pyenv' in project.passes('run', 's.yaml', '--strict')) == is_noted
