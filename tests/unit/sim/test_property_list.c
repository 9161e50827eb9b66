/* SPDX-License-Identifier: Apache-2.0 */
/* The list of built-in properties. It needs the real world, so it cannot link with the mock. */
#include "sim/builtin/registry.h"
#include "sim/check/handlers.h"
#include "sim/history/history_properties.h"
#include "sim/hosts/lua/script.h"
#include "tests/lib/unit_test.h"

#include <string.h>

TEST(every_property_says_what_it_is)
{
    for (uint32_t i = 0; muster_builtin_properties[i]; i++) {
        const struct muster_property *p = muster_builtin_properties[i];
        assert_true(strlen(p->rule) > 20 && strlen(p->explain) > 200);
        assert_true(p->see || p->on || p->end);
        bool is_for_scripts = p == &muster_check_one_leader || p == &muster_script_runs;
        bool is_for_workloads = p->end == muster_history_properties[0].end;
        bool needs_key = strcmp(p->name, "no_forbidden_event") == 0;
        bool is_default = p->class == MUSTER_SAFETY || strcmp(p->name, "policy_settles") == 0;
        assert_true(p->by_default ==
                    (is_default && !is_for_scripts && !is_for_workloads && !needs_key));
        for (uint32_t q = 0; q < i; q++)
            assert_string_not_equal(p->name, muster_builtin_properties[q]->name);
    }
}
