/* SPDX-License-Identifier: Apache-2.0 */
/* Configs from texts, one after the other: see next_config.h. */
#include "tests/lib/next_config.h"

#include "config/node/reload_rules.h"
#include "tests/lib/config_fixture.h"

struct muster_config next_config(const char *text, const struct muster_config *running)
{
    static struct config_fixture configs[2];
    static uint32_t loads;
    struct config_fixture *next = &configs[loads++ % 2];
    config_load(next, text);
    assert_int_equal(next->error, 0);
    if (running) {
        assert_int_equal(muster_reload_keep_actions(&next->c, running, &next->d), 0);
        assert_int_equal(muster_reload_check(&next->c.core, running, 3, &next->d), 0);
    }
    return next->c.core;
}
