/* SPDX-License-Identifier: Apache-2.0 */
/* The traits of each topic: see question.h. */
#include "sim/judge/question.h"

const struct muster_topic_traits muster_topics[MUSTER_TOPICS] = {
    [MUSTER_ASK_LOST_ITEMS] = {.skipped_by = MUSTER_NO_ITEM_CONTROL},
    [MUSTER_ASK_WITHOUT_FINALS] = {.repeats_survey = true},
    [MUSTER_ASK_REQUESTS_CONTROL] = {.is_order = true},
    [MUSTER_ASK_ROUNDS_CONTROL] = {.is_order = true},
    [MUSTER_ASK_LIGHT_LOAD] = {.is_order = true, .is_light = true},
    [MUSTER_ASK_LIGHT_CONTROL] = {.is_order = true, .is_light = true},
    [MUSTER_ASK_FULL_LOAD] = {.is_order = true, .sustains_load = true},
    [MUSTER_ASK_FULL_LOAD_CONTROL] = {.is_order = true, .sustains_load = true},
    [MUSTER_ASK_LATE_LOAD] = {.is_order = true, .sustains_load = true},
    [MUSTER_ASK_LATE_LOAD_CONTROL] = {.is_order = true, .sustains_load = true},
    [MUSTER_ASK_LONGER_ROUNDS] = {.repeats_survey = true},
    [MUSTER_ASK_SIGNS_USUAL] = {.skipped_by = MUSTER_NO_SIGNS, .is_about_signs = true},
    [MUSTER_ASK_SIGNS_LAST] = {.skipped_by = MUSTER_NO_SIGNS, .is_about_signs = true},
    [MUSTER_ASK_SIGNS_CONTROL] = {.skipped_by = MUSTER_NO_SIGNS, .is_about_signs = true},
};
