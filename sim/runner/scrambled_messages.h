/* SPDX-License-Identifier: Apache-2.0 */
/* A switch for muster's own tests, which shows that nothing depends on the words of a message. */
#ifndef MUSTER_SIM_RUNNER_SCRAMBLED_MESSAGES_H
#define MUSTER_SIM_RUNNER_SCRAMBLED_MESSAGES_H

#include "sim/coverage/word_class.h"

#include <stdlib.h>
#include <string.h>

/* If MUSTER_TEST_SCRAMBLE is set, overwrite each letter of a failure's message with x. The names
 * of nodes stay, because a trace lists those that a message mentions. names ends with null, and may
 * be null. */
static inline void muster_message_scramble(char *message, const char *const *names)
{
    if (!message[0] || !getenv("MUSTER_TEST_SCRAMBLE"))
        return;
    for (char *at = message; *at;) {
        const size_t word = strspn(at, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ");
        size_t name = 0;
        for (size_t i = 0; names && names[i] && name == 0; i++)
            name = muster_name_at((const uint8_t *)at, strlen(at), names[i]);
        memset(at, 'x', name > 0 ? 0 : word);
        at += name > 0 ? name : word > 0 ? word : 1;
    }
}

#endif
