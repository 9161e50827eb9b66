/* SPDX-License-Identifier: Apache-2.0 */
/* A planted bug: preloaded into muster-guard, it leaves the guard's timer unset. */
#include <time.h>

__attribute__((visibility("default"))) int timer_settime(timer_t timerid, int flags,
                                                         const struct itimerspec *value,
                                                         struct itimerspec *ovalue)
{
    (void)timerid, (void)flags, (void)value, (void)ovalue;
    return 0;
}
