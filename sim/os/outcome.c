/* SPDX-License-Identifier: Apache-2.0 */
/* Exit codes: see outcome.h. */
#include "sim/os/outcome.h"

#include <stddef.h>

int muster_more_severe(int a, int b)
{
    static const int order[] = {70, 74, 65, 64, 3, 1, 2};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        if (a == order[i] || b == order[i])
            return order[i];
    return 0;
}
