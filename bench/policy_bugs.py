# SPDX-License-Identifier: Apache-2.0
"""Two lists of twelve bugs in policies, each as one replacement in the policy's source.

A language model wrote each list before any of its bugs was run. Do not adjust a bug so that it is
found."""
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[1]


class Policy(NamedTuple):
    name: str
    source: str
    scenario: str

    def correct_text(self) -> str:
        lines = (ROOT / self.source).read_text().splitlines(keepends=True)
        return ''.join(line for line in lines if 'BUG' not in line)


class Bug(NamedTuple):
    policy: Policy
    name: str
    kind: str
    old: str
    new: str

    def text(self) -> str:
        correct = self.policy.correct_text()
        if correct.count(self.old) != 1:
            raise ValueError(f'{self.name} no longer applies to {self.policy.source}')
        return correct.replace(self.old, self.new)


DRAIN = Policy('drain', 'examples/policy/drain.c', 'examples/policy/drain.yaml')
FAILOVER = Policy('failover', 'examples/failover/failover.c',
                  'examples/failover/primary-fails.yaml')
ROLLING = Policy('rolling', 'tests/musterd/policy/rolling_policy.c',
                 'tests/musterd/policy/scenarios/restart-by-zone.yaml')
ROLLOUT = Policy('rollout', 'bench/policies/rollout.c', 'bench/policies/rollout.yaml')
CARETAKER = Policy('caretaker', 'bench/policies/caretaker.c',
                   'bench/policies/caretaker.yaml')
POLICIES = [DRAIN, FAILOVER, ROLLING, ROLLOUT, CARETAKER]

BUGS = [
    Bug(DRAIN, 'restarts-after-a-failed-undrain', 'safety',
        'else if (!is_out)', 'else if (!is_out && m->last.action == DRAIN)'),
    Bug(DRAIN, 'forgets-a-silent-member', 'safety',
        'busy |= node->drained;',
        'busy |= node->drained && s->members[i].status != MUSTER_IS_SILENT;'),
    Bug(DRAIN, 'awaits-a-timed-out-action', 'hang',
        'if (m->last.running)',
        'if (m->last.running || m->last.result == MUSTER_RESULT_TIMED_OUT)'),
    Bug(DRAIN, 'undrains-before-it-is-healthy', 'oscillation',
        'else if (m->status == MUSTER_IS_HEALTHY)',
        'else if (m->status == MUSTER_IS_HEALTHY || (m->last.action == RESTART && done))'),
    Bug(FAILOVER, 'trusts-a-timed-out-fence', 'safety',
        'm->last.result == MUSTER_RESULT_SUCCESS',
        '(m->last.result == MUSTER_RESULT_SUCCESS || '
        '(action == FENCE && m->last.result == MUSTER_RESULT_TIMED_OUT))'),
    Bug(FAILOVER, 'promotes-another-after-a-failure', 'safety',
        'muster_policy_request(s, PROMOTE, i, "not known to be promoted");',
        '{ if (!s->members[i].last.running) enter(s, i, STRAY); }'),
    Bug(FAILOVER, 'ignores-a-silent-standby', 'safety',
        'if (!may_acknowledge(s, i))',
        'if (!may_acknowledge(s, i) || s->members[i].status == MUSTER_IS_SILENT)'),
    Bug(FAILOVER, 'never-repeats-follow', 'hang',
        'primary && answers(m) &&', 'primary && answers(m) && *stage(s, i) != FOLLOWING &&'),
    Bug(ROLLING, 'request-skips-the-zone-check', 'safety',
        'c->action == RESTART && is_other_zone_restarting(s, c->member)', 'false'),
    Bug(ROLLING, 'abort-forgets-running-restarts', 'safety',
        'move_all(s, DUE, DONE);', 'move_all(s, DUE, DONE); move_all(s, RESTARTING, DONE);'),
    Bug(ROLLING, 'repeats-only-failed-restarts', 'safety',
        'm->last.result != MUSTER_RESULT_SUCCESS', 'm->last.result == MUSTER_RESULT_FAILED'),
    Bug(ROLLING, 'restarts-a-starting-member', 'storm',
        'm->last.result != MUSTER_RESULT_SUCCESS',
        'm->last.result != MUSTER_RESULT_SUCCESS || (has_soaked && m->status == MUSTER_IS_FAILED)'),

    # The second list. Here `kind` is what a bug needs.
    Bug(ROLLOUT, 'approval-ends-the-soak', 'timer',
        'c->is_approved = true;',
        'c->is_approved = true; c->phase = c->phase == SOAKING ? ROLLING : c->phase;'),
    Bug(ROLLOUT, 'unknown-errors-are-none', 'number',
        'else if (!errors.known)', 'else if (false)'),
    Bug(ROLLOUT, 'approval-survives-an-abort', 'commands',
        'c->is_approved = false; /* aborted */', ''),
    Bug(ROLLOUT, 'start-ends-a-hold', 'commands',
        'c->canary = command->member;', 'c->canary = command->member; c->is_held = false;'),
    Bug(ROLLOUT, 'failed-upgrade-is-not-rolled-back', 'commands',
        'else if (*stage(s, i) == ROLLING_BACK && succeeded)',
        'else if ((*stage(s, i) == ROLLING_BACK && succeeded) || *stage(s, i) == UPGRADING)'),
    Bug(ROLLOUT, 'ignores-a-failed-peer', 'health',
        's->members[k].status != MUSTER_IS_HEALTHY',
        's->members[k].status != MUSTER_IS_HEALTHY && s->members[k].status != MUSTER_IS_FAILED'),
    Bug(CARETAKER, 'timer-survives-a-dip', 'number',
        'else\n        x->full_since = 0;', ''),
    Bug(CARETAKER, 'compacts-at-the-limit', 'number',
        'value > settings->limit', 'value >= settings->limit'),
    Bug(CARETAKER, 'second-snooze-is-ignored', 'commands',
        'else\n        x->quiet_until =', 'else if (s->now >= x->quiet_until) x->quiet_until ='),
    Bug(CARETAKER, 'success-keeps-the-failures', 'results',
        'x->full_since = x->failures = 0;', 'x->full_since = 0;'),
    Bug(CARETAKER, 'readmit-frees-the-place-early', 'commands',
        'if (stage >= EVACUATING)', 'if (stage >= EVACUATING && stage <= OUT)'),
    Bug(CARETAKER, 'grace-begins-when-degraded', 'timer',
        'm->status_for >= settings->grace',
        'muster_time_since(s->now, x->ill_since) >= settings->grace'),
]
