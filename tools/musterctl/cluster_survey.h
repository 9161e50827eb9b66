/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the members that the command line names, asks each for its status, and chooses whom to ask
 * further. */
#ifndef MUSTER_TOOLS_MUSTERCTL_CLUSTER_SURVEY_H
#define MUSTER_TOOLS_MUSTERCTL_CLUSTER_SURVEY_H

#include "core/config.h"
#include "live/admin/token_file.h"
#include "tools/musterctl/api_client.h"

#define CTL_TIMEOUT_S 5 /* for a question */

/* Large: do not put it on the stack. */
struct ctl_survey {
    const struct ctl_arguments *arguments;
    const char *addresses; /* with commas between them */
    struct muster_token token;
    bool has_overflow; /* an address is too long, or there are too many */
    bool asks_stopped; /* also the members whose state folder has no socket: they do not answer */
    size_t count;
    struct ctl_exchange statuses[MUSTER_MEMBERS_MAX];
    /* The member that --member names; else the leader; else one that knows the leader; else any
     * that answers. Null: there is none. */
    const struct ctl_exchange *chosen;
};

/* Read the options and the environment. Returns an exit code, after a message unless it is OK. */
enum ctl_exit ctl_survey_init(struct ctl_survey *s, const struct ctl_arguments *a);
/* Ask all members, anew each time. Prints nothing. */
void ctl_survey_run(struct ctl_survey *s, long timeout_s);
/* Choose the next eligible member after the one with this address instead, wrapping around. */
void ctl_survey_choose_after(struct ctl_survey *s, const char *address);
/* Whether a member reports Redis as lost or foreign. ctl_survey_choose_after prefers the others. */
bool ctl_has_lost_store(const struct ctl_exchange *status);
/* CTL_OK if a member was chosen, and all belong to one cluster. Else print why not. */
enum ctl_exit ctl_survey_check(const struct ctl_survey *s);
void ctl_survey_free(struct ctl_survey *s);

/* The status that a member has given; null if it has given none. */
const json_t *ctl_survey_status_of(const struct ctl_survey *s, const char *member);

/* A new array with the `address` and `reason` of each member that has given no status. */
json_t *ctl_survey_unreachable(const struct ctl_survey *s);

/* Ask the chosen member a question. The caller releases the answer. */
struct ctl_exchange ctl_survey_ask(const struct ctl_survey *s, const char *path);

#endif
