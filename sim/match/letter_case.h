/* SPDX-License-Identifier: Apache-2.0 */
/* The cases of letters in any script. The answers of towlower depend on the host's locales, which
 * a run must not. */
#ifndef MUSTER_SIM_MATCH_LETTER_CASE_H
#define MUSTER_SIM_MATCH_LETTER_CASE_H

#include <stdint.h>

/* Whether a character, or another case of it, lies between `low` and `high`, inclusive. All three
 * are code points. */
bool muster_any_case_is_within(uint32_t character, uint32_t low, uint32_t high);

#endif
