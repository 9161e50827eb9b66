/* SPDX-License-Identifier: Apache-2.0 */
/* The program of a wrapped library. A file of its own: the command line uses the rest of the kit.
 */
#include "wrap/wrap.h"

int muster_wrap_main(int argc, char **argv, const struct muster_wrapped *library,
                     const struct muster_property *const *properties)
{
    const struct muster_process *const processes[] = {muster_wrap_process(library), NULL};
    const struct muster_registry registry = {processes, properties};
    return muster_main(argc, argv, &registry);
}
