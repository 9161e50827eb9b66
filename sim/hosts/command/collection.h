/* SPDX-License-Identifier: Apache-2.0 */
/* A request to stop real programs gracefully after a run, and to save their `collect` mounts. The
 * verdict and the hash of such a run mean nothing. */
#ifndef MUSTER_SIM_HOSTS_COMMAND_COLLECTION_H
#define MUSTER_SIM_HOSTS_COMMAND_COLLECTION_H

struct muster_collection {
    const char *directory; /* must not exist yet; gets NODE/PATH for each mount */
    /* Files may be missing. `subject` and `text` form a sentence, and are valid during the call. */
    void (*warn)(struct muster_collection *self, const char *subject, const char *text);
    bool is_saved; /* set by the host */
};

#endif
