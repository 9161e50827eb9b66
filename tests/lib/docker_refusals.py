# SPDX-License-Identifier: Apache-2.0
"""The Compose services of tests/programs/docker/refusals.yaml, for both Docker and muster."""
import yaml

from build_directory import ROOT

ENTRYPOINT = ['sh', '-c', '[ $$# = 0 ] || "$$@" >/dev/null && echo works', 'sh']
IDLE = {'command': ['sleep', '9999'], 'stop_signal': 'SIGKILL'}
NEIGHBORS = {'app': IDLE, 'side': {**IDLE, 'network_mode': 'service:app'}}
PAIRS = yaml.safe_load((ROOT / 'tests/programs/docker/refusals.yaml').read_text())
SERVICES = {f'{name}-{outcome}': {**keys, 'entrypoint': ENTRYPOINT}
            for name, pair in PAIRS.items() for outcome, keys in zip(('fails', 'works'), pair)}
