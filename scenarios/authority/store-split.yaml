# This breaks the assumption consistent_store: see docs/musterd/guarantees.md.
include: split.inc.yaml
name: store-split
description: a store that is split in two has two leaders (a limit)
env: {AUTHORITY: store}
expect_failure: one_valid_lease
