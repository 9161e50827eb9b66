/* SPDX-License-Identifier: Apache-2.0 */
/* Parts of requests and replies: see store_traffic.h. */
#include "sim/musterd/check/store_traffic.h"

struct muster_bytes muster_check_set_value(struct muster_bytes request)
{
    return muster_text_equal(muster_check_word(request, 0), "SET") ? muster_check_word(request, 2)
                                                                   : (struct muster_bytes){0};
}

const struct muster_member_record *muster_check_heartbeat(struct muster_world *w,
                                                          const struct muster_record *r)
{
    return muster_member_parser_read(&muster_world_parsers(w, r->process)->member,
                                     muster_check_set_value(r->data));
}
