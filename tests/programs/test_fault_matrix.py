# SPDX-License-Identifier: Apache-2.0
"""The fault matrix: its cells find their bugs, and the reports say what was tried."""
import json
import re
import shutil

import pytest

from build_directory import ROOT

pytestmark = pytest.mark.ci

CALL = 'app → store:6379 '
WHOLE = 45  # inputs, which finish the matrix of the Redis client with one kind of fault


def write(project, *traits, faults=('reset',), **fuzz):
    shutil.copy(ROOT / 'tests/programs/redis_caller.pl', project.path)
    app = {'run': ['perl', 'redis_caller.pl', *traits]}
    project.write('s.yaml', {'version': 2, 'duration': '9s',
                             'cluster': {'process': 'command', 'groups': {'app': app}},
                             'fuzz': {**({'faults': faults} if faults else {}), **fuzz}})


def fuzz(project, code, runs, *words):
    output = project.exits([code], 'fuzz', 's.yaml', '--runs', runs, '--shrink-time', 0, '--json',
                           'out.json', *words)
    report = json.loads(project.read('out.json'))
    [matrix] = report['search']['matrices']
    matrix['cells'] = {(row['label'].removeprefix(CALL), cell['column']): cell
                       for row in matrix['rows'] for cell in row['cells']}
    return output, report, matrix


def having(matrix, state):
    return {key for key, cell in matrix['cells'].items() if cell['state'] == state}


# ---- cells ----

# The client ignores the result of its write, and takes all ends within a reply for the same.
ALIKE = {'reply_lost': 'half_request', 'reply_closed': 'request_lost', 'idle_reset': 'idle_closed',
         'half_reply': 'half_reply_closed', 'no_reply': 'half_reply_stalled'}


@pytest.mark.parametrize('trait, faults, cell', [
    ('GET=lost', ['reset'], ('GET', 'reply_lost')),
    ('SET=closed', ['reset'], ('SET', 'reply_closed')),
    ('GET=half', ['reset'], ('GET', 'half_reply')),
    ('SET=idle', ['reset'], ('GET', 'idle_reset')),
    ('GET=never', ['no_reply'], ('GET', 'no_reply')),
    ('ECHO=lost', ['reset'], ('ECHO, the first', 'reply_lost')),
    ('ECHO=closed', ['reset'], ('ECHO, the first', 'reply_closed')),
    ('SET=killed', ['crash'], ('SET', 'caller_killed'))])
def test_a_cell_finds_its_bug_and_names_the_finding(project, trait, faults, cell):
    write(project, trait, faults=faults)
    _, _, matrix = fuzz(project, 1, WHOLE + 10)
    assert cell in having(matrix, 'failed')
    alike = {cell[1], ALIKE.get(cell[1])}
    assert faults == ['crash'] or {column for _, column in having(matrix, 'failed')} <= alike
    finding = matrix['cells'][cell]['finding']
    project.fails('run', finding)
    write(project, faults=faults)
    project.passes('run', finding, '--seed', 1)


def test_a_correct_program_passes_every_cell(project):
    write(project, faults=None)
    output, report, matrix = fuzz(project, 0, 80, '--strict')
    assert matrix['done'] == matrix['total'] > 20 and matrix['cpu_left_ns'] == 0
    assert f'planned faults: {matrix["done"]} of {matrix["done"]} tried\n' in output
    assert {row['kind'] for row in matrix['rows']} == {'nodes', 'link', 'call'}
    inputs = {cell.get('input') for cell in matrix['cells'].values()}
    assert len(inputs - {None}) == matrix['done']  # in the end, each has run alone
    assert {'fault_tour', 'second_fault'} <= set(report['first_inputs'][:15])


def test_cells_that_fail_together_run_alone(project):
    write(project, 'GET=half')
    _, report, matrix = fuzz(project, 1, WHOLE)
    cells = [matrix['cells'][call, 'half_reply'] for call in ('SET', 'GET')]
    assert [cell['state'] for cell in cells] == ['passed', 'failed']
    shared = 1 + report['first_inputs'].index('half_reply')
    assert shared < cells[0]['input'] != cells[1]['input'] > shared


@pytest.mark.parametrize('repeats_post, code', [(True, 1), (False, 0)])
@pytest.mark.parametrize('budgets', [[30], [6, 30]])
def test_a_fault_does_not_hide_another_of_its_run(project, repeats_post, code, budgets):
    """The run that breaks the reply to the POST also breaks the GET that would show the damage."""
    released = ROOT / 'tests/released/0.9.0'
    shutil.copy(released / 'web.pl', project.path)
    shutil.copy(released / 'calls.yaml', project.path / 's.yaml')
    client = (released / 'retry.pl').read_text().replace(' for 1, 2;', ';')
    fixed = client.replace(" or ask('POST', 'order')", '')
    project.write('retry.pl', client if repeats_post else fixed)
    for runs in budgets[:-1]:
        fuzz(project, 0, runs, '--corpus', 'corpus')
    _, _, matrix = fuzz(project, code, budgets[-1], '--corpus', 'corpus')
    assert having(matrix, 'failed') == {('client → app:80 POST /items', 'reply_closed')
                                        for _ in range(code)}


def test_a_fault_without_effect_does_not_pass(project):
    """The only call comes before `fuzz.from`, and no fault may restart the caller."""
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': {'run': 'ask("db", "JOIN"); sleep 99', 'after': ['db']}},
                 fuzz={'from': '2s', 'faults': ['reset']})
    output, _, matrix = fuzz(project, 0, 14)
    cell = matrix['cells']['app → db:80 JOIN, the first', 'reply_lost']
    assert (cell['state'], cell['reason']) == ('not_run', 'no_effect')
    assert matrix['done'] < matrix['total'] and 'without effect' in output


def test_a_short_pass_ends_in_a_few_lines(project):
    write(project, faults=None)
    assert re.fullmatch(r's: checked: .*\n(determinism was not .*\n)?'
                        r's: faults that are turned off: .*\ns: first pass: incomplete, .*\n'
                        r's: planned faults: .*; the rest needs about .*\n2 runs, .*: 0 failed\n',
                        re.sub(r'(?m)^(muster: |[\d.]+ s: ).*\n', '', fuzz(project, 0, 2)[0]))


def test_an_unfinished_matrix_says_what_is_left(project):
    write(project, faults=None)
    output, _, matrix = fuzz(project, 0, 2, '--strict', '-v')
    assert re.search(rf'{matrix["done"]} of {matrix["total"]} tried.*; the rest needs about',
                     output)
    assert matrix['done'] == len(having(matrix, 'passed')) > 0
    assert matrix['total'] - matrix['done'] == len(having(matrix, 'not_run'))
    assert f'  {CALL}GET\n    not run: reply_lost ' in output


@pytest.mark.parametrize('keys, column, line, enabled', [
    ({}, 'no_reply', 'fuzz: {often: [no_reply]}', {'often': ['no_reply']}),
    ({'without': ['reset']}, 'reply_lost', 'remove reset from `fuzz.without`', {}),
    ({'often': ['pause'], 'without': ['others']}, 'caller_killed', 'add crash to `fuzz.often`',
     {'often': ['pause', 'crash'], 'without': ['others']}),
    ({'count': '2..9'}, 'reply_lost', 'fuzz: {count: 1..9}', {'count': '1..9'})])
def test_a_cell_that_is_off_says_what_turns_it_on(project, keys, column, line, enabled):
    write(project, **{'faults': None, **keys})
    output, _, matrix = fuzz(project, 0, 1, '-v')
    assert matrix['cells']['GET', column] == {'column': column, 'state': 'off', 'enable': line}
    assert f'off ({line}):' in output
    write(project, **{'faults': None, **enabled})
    assert fuzz(project, 0, 1)[2]['cells']['GET', column]['state'] != 'off'


@pytest.mark.parametrize('column', ['reconnection', 'long_outage'])
@pytest.mark.parametrize('key, line', [('recovery: false', 'remove `recovery: false`'),
                                       ('fuzz: {length: 1ms..1s}', 'remove `fuzz.length`')])
def test_a_deadline_turns_long_cells_off(project, column, key, line):
    write(project, faults=None)
    project.write('s.yaml', project.read('s.yaml').replace('fuzz: {}\n', '') + key)
    assert fuzz(project, 0, 1)[2]['cells']['app → store', column]['enable'] == line


def test_a_pattern_or_its_strategy_can_be_skipped(project):
    write(project)
    _, report, matrix = fuzz(project, 0, 12, '--skip-strategy', 'reply_lost')
    assert matrix['cells']['GET', 'reply_lost']['state'] == 'off'
    assert 'reply_lost' not in report['first_inputs'] and 'idle_reset' in report['first_inputs']
    assert 'idle_reset' not in fuzz(project, 0, 12, '--skip-strategy', 'tour')[1]['first_inputs']


# ---- campaigns ----

def test_it_does_not_depend_on_the_jobs(project):
    write(project, 'GET=half', faults=None)
    one, three = (fuzz(project, 1, WHOLE, '--jobs', jobs, '-o', jobs) for jobs in (1, 3))
    assert one[1]['first_inputs'] == three[1]['first_inputs']
    assert ([(cell['state'], cell.get('input')) for cell in one[2]['cells'].values()] ==
            [(cell['state'], cell.get('input')) for cell in three[2]['cells'].values()])


def test_a_corpus_moves_cells_to_the_back_and_passes_none(project, tmp_path_factory):
    write(project)
    seen = []
    for _ in range(3):
        output, _, matrix = fuzz(project, 0, 2, '--corpus', 'c')
        earlier = {key for key, cell in matrix['cells'].items() if cell.get('earlier')}
        assert earlier == set().union(*seen) <= having(matrix, 'not_run')
        assert ('tried only by earlier campaigns' in output) == bool(seen)
        seen.append(having(matrix, 'passed'))
        project.path = shutil.copytree(project.path, tmp_path_factory.mktemp('job') / 'checkout')
    assert all(seen)


def test_a_finished_matrix_runs_again_and_finds_a_new_bug(project):
    write(project)
    matrix = fuzz(project, 0, WHOLE + 10, '--corpus', 'c')[2]
    assert matrix['done'] == matrix['total']
    write(project, 'GET=half')
    assert ('GET', 'half_reply') in having(fuzz(project, 1, WHOLE, '--corpus', 'c')[2], 'failed')


def test_calls_that_change_something_come_first(project):
    write(project, faults=None)
    output, report, matrix = fuzz(project, 0, 4)
    assert report['first_inputs'] == ['reply_lost', 'request_lost', 'downtime', 'caller_killed']
    assert {label for label, _ in having(matrix, 'passed')} == {'store', 'SET'}


@pytest.mark.slow
def test_rerunning_the_corpus_leaves_the_budget_to_new_cells(project):
    write(project, faults=None)
    _, first, _ = fuzz(project, 0, WHOLE, '--corpus', 'c')
    third = f'{first["cpu_ns"] // 3_000_000}ms'
    assert fuzz(project, 0, WHOLE, '--corpus', 'c', '--cpu-time', third)[1]['runs'] > 1


def test_shards_divide_it_and_the_merge_unites_it(project):
    write(project, 'GET=lost')
    shards = [json.loads(project.read('out.json'))['search']['matrices'][0] for i in (1, 2)
              if project.muster('fuzz', 's.yaml', '--runs', WHOLE, '--shard', f'{i}/2', '-o',
                                f'shards/{i}', '--shrink-time', 0, '--json', 'out.json')]
    _, _, merged = fuzz(project, 1, 0, '--merge', 'shards')
    assert all(shard['done'] > 0 for shard in shards)
    assert sum(shard['done'] for shard in shards) == merged['done'] and merged['due'] == 0
    project.fails('run', merged['cells']['GET', 'reply_lost']['finding'])


def test_a_known_finding_is_still_a_failed_cell(project):
    write(project, 'GET=lost')
    fuzz(project, 1, 3, '-o', 'known')
    cell = fuzz(project, 0, WHOLE, '--known', 'known')[2]['cells']['GET', 'reply_lost']
    assert cell['state'] == 'failed' and cell['finding'].startswith('known/')


# ---- rows ----

SERVE = r'''use Socket; $| = 1; $SIG{PIPE} = 'IGNORE';
    sub ask {
        socket my $peer, AF_INET, SOCK_STREAM, 0;
        setsockopt $peer, SOL_SOCKET, $_, pack 'qq', 1, 0 for SO_RCVTIMEO, SO_SNDTIMEO;
        connect($peer, pack_sockaddr_in(80, inet_aton($_[0]) // return undef)) or return undef;
        my $reply;
        return syswrite($peer, "$_[1]\n") && sysread($peer, $reply, 99) ? $reply : undef;
    }
    sub serve {
        socket S, AF_INET, SOCK_STREAM, 0;
        setsockopt S, SOL_SOCKET, SO_REUSEADDR, 1;
        bind S, pack_sockaddr_in(80, INADDR_ANY);
        listen S, 9;
        while (accept C, S) { sysread C, $_, 99 and syswrite C, $_[0]->(split) . "\n"; close C }
    }
    sub nap { select undef, undef, undef, shift }
    eval shift; die $@ if $@'''


def write_groups(project, groups, **keys):
    project.write('p.pl', SERVE)
    project.write('s.yaml', {'version': 2, 'duration': '10s', **keys, 'cluster': {
        'process': 'command',
        'groups': {name: {**group, 'run': ['perl', 'p.pl', group['run']]}
                   for name, group in groups.items()}}})


@pytest.mark.parametrize('checks_version, code', [(0, 1), (1, 0)])
def test_a_caller_is_paused_between_its_calls(project, checks_version, code):
    server = (f'serve(sub {{ return $n + 0 if $_[0] eq "READ" or {checks_version} && $_[1] != $n;'
              'print "stale\n" if $_[1] + 2 <= $n; ++$n })')
    worker = ('nap(0.3 * $ENV{MUSTER_INDEX}); for (;; nap(0.7)) '
              '{ ask("db", "WRITE " . (ask("db", "READ") // next)) }')
    write_groups(project, {
        'db': {'run': server, 'ready': {'port': 80}, 'events': {'stale': 'stale'}},
        'worker': {'run': worker, 'nodes': 2, 'after': ['db']}},
        never=['stale'], fuzz={'faults': ['pause'], 'nodes': ['worker']})
    cells = fuzz(project, code, 6)[2]['cells']
    assert cells['worker → db:80 READ', 'caller_paused']['state'] == ('passed', 'failed')[code]


@pytest.mark.parametrize('is_stubborn', [0, 1])
def test_an_isolated_holder_loses_its_lock_server(project, is_stubborn):
    server = ('nap(2); serve(sub { ($owner, $until) = ($_[1], time + 3) if time > $until || '
              '$owner eq $_[1]; $owner })')
    holder = ('for (;; nap(0.5)) { $_ = ask("db", "LOCK $ENV{MUSTER_NODE}"); '
              f'$has = defined ? /$ENV{{MUSTER_NODE}}/ : $leads && {is_stubborn}; '
              'print $has ? "acquired\n" : "lost\n" if !$has != !$leads; $leads = $has }')
    leads = {'output': 'acquired', 'until': 'lost', 'overlap': '2s'}
    write_groups(project, {'db': {'run': server},
                           'holder': {'run': holder, 'nodes': 2, 'leads': leads}}, duration='20s')
    cell = fuzz(project, is_stubborn, 2)[2]['cells']['the leader', 'leader_isolated']
    assert cell['state'] == ('passed', 'failed')[is_stubborn]


@pytest.mark.parametrize('answers_alone', [0, 1])
def test_a_leader_is_cut_off_with_its_clients_and_without(project, answers_alone):
    replica = ('serve(sub { print "alone\n" if $ENV{MUSTER_INDEX} == 1 && '
               f'!defined ask("replica2", "COPY") and {answers_alone}; 1 }})')
    write_groups(project, {
        'replica': {'run': replica, 'nodes': 2, 'events': {'alone': 'alone'}},
        'client': {'run': 'for (;; nap(0.7)) { ask("replica1", "PUT") }'}},
        never=['alone'], duration='20s', fuzz={'faults': ['partition']})
    cells = fuzz(project, answers_alone, 2)[2]['cells']
    row = 'replica1, in place of a leader'
    assert cells[row, 'leader_keeps_clients']['state'] == ('passed', 'failed')[answers_alone]
    assert cells[row, 'leader_isolated']['state'] == 'passed'


@pytest.mark.parametrize('tries, code', [(12, 1), (9999, 0)])
def test_replicas_get_a_long_partition(project, tries, code):
    replica = ('fork or serve(sub { 1 }); sleep while $ENV{MUSTER_INDEX} != 1; '
               f'for ($n = 0; $n < {tries}; sleep($n ? 5 : 1)) '
               '{ $n = ask("db2", "PING") ? 0 : $n + 1 } die "gave up\n"')
    write_groups(project, {'db': {'run': replica, 'nodes': 2}}, fuzz={'faults': ['partition']})
    cell = fuzz(project, code, 8)[2]['cells']['db → db', 'long_partition']
    assert cell['state'] == ('passed', 'failed')[code]


def test_what_follows_a_fault_becomes_a_row(project):
    """Only a restart rewrites the file, and it does not sync the new one."""
    program = '''chdir $ENV{MUSTER_STATE}; die "empty\n" if -z "f";
        $name = -e "f" ? "again" : "new";
        open F, ">$name"; syswrite F, 1; require IO::Handle; $name eq "new" and F->sync; close F;
        rename $name, "f"; open D, "."; D->sync; sleep 99'''
    write_groups(project, {'app': {'run': program}}, disk={'model': 'xfs'},
                 fuzz={'from': '1s', 'faults': ['crash']})
    _, _, matrix = fuzz(project, 1, 32)
    assert any(re.fullmatch(r'app: \w+ \S+, after a fault', label) and column.startswith('power')
               for label, column in having(matrix, 'failed'))


# ---- names ----

def test_a_masked_name_selects_only_its_own_call(project):
    app = (r'for (;; nap(0.4)) { ask("db", "GET /stock HTTP/1.0\r\n\r"); '
           r'ask("db", "GET $ENV{SECRET} HTTP/1.0\r\n\r") // print "bug\n" }')
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': {'run': app, 'after': ['db'], 'events': {'bug': 'bug'},
                                   'env': {'SECRET': '/inventory/list'}}},
                 never=['bug'], fuzz={'faults': ['reset'], 'from': '1s'})
    output, _, matrix = fuzz(project, 1, 16, '-v')
    states = {label.split()[-1]: cell['state'] for (label, column), cell in matrix['cells'].items()
              if column == 'reply_lost' and 'first' not in label}
    assert states == {'/stock': 'passed', '#' * 15: 'failed'} and 'inventory' not in output


def test_a_finding_follows_a_renamed_call(project):
    write(project, 'GET=half')
    project.write('redis_caller.pl', project.read('redis_caller.pl').replace('$_[0] was', 'it was'))
    project.fails('fuzz', 's.yaml', '--runs', WHOLE, '--fail-fast')
    [finding] = project.glob('findings/*.yaml')
    assert 'calls: GET' in finding.read_text().replace("'", '')
    project.write('redis_caller.pl', project.read('redis_caller.pl').replace('GET', 'STRLEN')
                  .replace('map { $_ => 1 }', 'map { s/G.T/STRLEN/r => 1 }'))
    assert 'STRLEN' in project.fails('run', finding)


def test_a_call_is_hit_on_whichever_node_makes_it(project):
    """The seed decides that, and the other workers never call."""
    worker = ('nap(3); srand; nap(rand); '
              '1 until ($_ = ask("db", "LOCK $ENV{MUSTER_NODE}")) =~ /\\n/; '
              '/$ENV{MUSTER_NODE}/ or sleep; '
              'for (;; nap(0.5)) { ask("db", "RENEW it") }')
    write_groups(project, {'db': {'run': 'serve(sub { $owner //= $_[1] })', 'ready': {'port': 80}},
                           'worker': {'run': worker, 'nodes': 4, 'after': ['db']}},
                 fuzz={'faults': ['reset']})
    cells = fuzz(project, 0, WHOLE)[2]['cells']
    assert {cell['state'] for (label, _), cell in cells.items()
            if label.endswith('RENEW')} == {'passed', 'off'}


# ---- what a cell hits ----

def test_each_position_of_a_repeated_call_is_hit(project):
    """The third of three equal calls is the one that must not be repeated."""
    app = ('for (;; nap(0.5)) { for my $step (1 .. 3) { '
           'ask("db", "PUT it") or $step == 3 && die "charged twice" } }')
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': {'run': app, 'after': ['db']}}, fuzz={'faults': ['reset']})
    cells = fuzz(project, 1, WHOLE)[2]['cells']
    assert [cells[f'app → db:80 PUT [{n}]', 'reply_lost']['state'] for n in (1, 2, 3)] == [
        'passed', 'passed', 'failed']


@pytest.mark.parametrize('retry', ['step', 'request'])
@pytest.mark.parametrize('is_buggy', [True, False], ids=['buggy', 'fixed'])
def test_a_retry_is_not_taken_for_the_next_position(project, retry, is_buggy):
    """The first input breaks both calls, and the first of them in every request."""
    app = (f'request: for (;; nap(1)) {{ step: for my $step (1, 2) {{ ask("db", "PUT it") and next;'
           f'$step == 2 && {is_buggy:d} && die "charged twice"; redo {retry} }} }}')
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': {'run': app, 'after': ['db']}}, fuzz={'faults': ['reset']})
    cells = fuzz(project, int(is_buggy), 6)[2]['cells']
    assert (cells['app → db:80 PUT [2]', 'reply_lost']['state'] == 'passed') != is_buggy
    fuzz(project, int(is_buggy), 1)


def test_a_handshake_is_one_row_whose_cell_hits_each_step(project):
    write(project, 'AUTH=lost')
    project.write('redis_caller.pl', project.read('redis_caller.pl').replace(
        "call('ECHO', 'hello')", "call('CLIENT', 'SETNAME', 'x') && call('AUTH', 'x')"))
    _, _, matrix = fuzz(project, 1, WHOLE)
    assert having(matrix, 'failed') == {('app → store:6379, the handshake', column)
                                        for column in ('reply_lost', 'half_request')}
    assert not any('CLIENT' in row['label'] for row in matrix['rows'])


def test_one_master_fails_alone(project):
    write(project, faults=['store_crash'])
    project.write('s.yaml', project.read('s.yaml') + 'store: {masters: 3}\n')
    matrix = fuzz(project, 0, 12)[2]
    assert ('master.1', 'restart') in having(matrix, 'passed')
    assert ('master.2', 'restart') in having(matrix, 'not_run')  # the client never calls it


def test_rows_that_do_not_fit_are_counted(project):
    app = ('for (;; nap(1)) { for my $name ("aa" .. "ho") { '
           'open my $file, ">>", "x_$name.dat"; syswrite $file, 1 } }')
    write_groups(project, {'app': {'run': app}})
    matrix = fuzz(project, 0, 1)[2]
    files = [row for row in matrix['rows'] if row['kind'] == 'file']
    assert len(files) + matrix['rows_left_out'] >= 197 > len(files)


def test_a_row_that_is_only_a_size_says_so(project):
    app = 'for (;; nap(0.5)) { ask("db", "x y z") }'
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': {'run': app, 'after': ['db']}})
    assert '4-7 bytes (known only by size)' in fuzz(project, 0, 1, '-v')[0]


@pytest.mark.parametrize('timeout, keys, state', [
    (0, {}, 'failed'), (100, {}, 'passed'), (0, {'without': ['no_reply']}, 'off')])
def test_a_server_that_never_answers_is_a_default_fault(project, timeout, keys, state):
    app = 'for (;; nap(0.5)) { ask("db", "GET it") }'
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': {'run': app, 'after': ['db']}},
                 fuzz={'without': ['crash', 'partition', 'pause', 'reset_silent',
                                   *keys.get('without', [])]})
    project.write('p.pl', project.read('p.pl').replace("'qq', 1,", f"'qq', {timeout},"))
    output, _, matrix = fuzz(project, 2 if state == 'failed' else 0, 14)
    assert matrix['cells']['app → db:80 GET', 'silent_server']['state'] == state
    assert ('no_reply (on open connections)' in output) == (state != 'off')


def test_the_summary_names_only_faults_that_are_off_in_every_row(project):
    caller = {'run': 'for (;; nap(0.5)) { ask("db", "GET it") }', 'after': ['db']}
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'app': caller, 'spared': caller}, fuzz={'nodes': ['app', 'db']})
    output, _, matrix = fuzz(project, 0, 1)
    off = {column for _, column in having(matrix, 'off')}
    on = {column for _, column in matrix['cells'].keys() - having(matrix, 'off')}
    assert 'caller_killed' in off & on
    named = re.search('turned off: (.*)', output)[1].split(', ')
    assert {words.split()[0] for words in named} == off - on - {'half_reply_stalled'}  # a no_reply


def test_a_written_run_that_leaves_the_snapshot_gives_its_rows(project):
    write_groups(project, {'db': {'run': 'serve(sub { 1 })', 'ready': {'port': 80}},
                           'client': {'run': 'sleep', 'after': ['db']}}, prepare=True,
                 workload={'commands': [
                     {'on': 'client', 'run': ['perl', 'p.pl', 'ask("db", "PUT it") or die']}]})
    assert ('client → db:80 PUT', 'reply_lost') in {
        (label.removesuffix(' [1]'), column) for label, column in fuzz(project, 0, 1)[2]['cells']}
