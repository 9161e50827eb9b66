/* SPDX-License-Identifier: Apache-2.0 */
/* See stop_signals.h. */
#include "sim/hosts/command/config/stop_signals.h"

#include "core/base/text.h"
#include "sim/hosts/command/command_process.h"

#include <signal.h>
#include <string.h>
#include <strings.h>

#define STOP_SIGNALS(X) X(TERM) X(INT) X(QUIT) X(HUP) X(USR1) X(USR2) X(WINCH) X(KILL)
#define X(name)         "SIG" #name,
const char *const service_stop_signals[] = {STOP_SIGNALS(X) NULL};
#undef X
#define X(name) SIG##name,
static const int signal_numbers[] = {STOP_SIGNALS(X)};
#undef X

int muster_service_stop_signal(const struct muster_service_config *c)
{
    return signal_numbers[c->stop_signal];
}

const char *muster_service_stop_signal_name(const struct muster_service_config *c)
{
    return service_stop_signals[c->stop_signal];
}

bool muster_service_set_stop_signal(struct muster_service_config *c, const char *name)
{
    uint64_t number = 0;
    (void)muster_text_parse_u64(muster_text_bytes(name), &number);
    for (uint32_t i = 0; service_stop_signals[i]; i++) {
        if (strcasecmp(name, service_stop_signals[i]) == 0 ||
            number == (uint64_t)signal_numbers[i] ||
            strcasecmp(name, service_stop_signals[i] + strlen("SIG")) == 0) {
            c->stop_signal = i;
            return true;
        }
    }
    return false;
}
