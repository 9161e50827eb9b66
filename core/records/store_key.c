/* SPDX-License-Identifier: Apache-2.0 */
/* Keys that are written once: see store_key.h. */
#include "core/records/store_key.h"

#include <assert.h>

void muster_store_key_init(struct muster_store_key *key, const char *cluster, const char *name,
                           const char *id)
{
    struct muster_text t = muster_text_in(key->text, sizeof key->text);
    if (id)
        muster_key_of_member(&t, cluster, name, id);
    else
        muster_key(&t, cluster, name);
    assert(!muster_text_is_cut(&t));
    key->size = t.length;
}
