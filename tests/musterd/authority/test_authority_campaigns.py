# SPDX-License-Identifier: Apache-2.0
"""Without `authority: store`, the fuzzer tries every fault of Redis, and finds no second leader."""
import re
from pathlib import Path

import pytest

CLUSTERS = ['sole-voter', 'three-voters', 'two-and-a-witness', 'pair-of-voters',
            'from-store-to-voters']
SPLITS_AND_ROLLBACKS = ['store_failover', 'store_demote', 'store_restore', 'store_stale_address']


@pytest.mark.parametrize('runs', [pytest.param(600, marks=pytest.mark.slow),
                                  pytest.param(20000, marks=pytest.mark.release)])
@pytest.mark.parametrize('cluster', CLUSTERS)
def test_a_campaign_with_all_faults_of_redis_passes(project, cluster, runs):
    scenario = Path(__file__).with_name(f'{cluster}.yaml')
    output = project.passes('fuzz', scenario, '--runs', runs, '-v')
    assert f'{runs} runs' in output and 'leaves out' not in output
    for fault in SPLITS_AND_ROLLBACKS:
        assert re.search(rf'\b{fault} \d+/[1-9]', output), fault
