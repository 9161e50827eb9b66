/* SPDX-License-Identifier: Apache-2.0 */
/* The defaults that have changed since the previous release: see changed_defaults.h. */
#include "live/changed_defaults.h"

#include "core/anomalies/enhanced_config.h"
#include "core/node/node.h"

#include <string.h>

static bool states(const struct muster_live_config *c, const char *key)
{
    const struct muster_live_key *k = c->keys;
    while (k && strcmp(k->name, key) != 0)
        k = k->next;
    return k != NULL;
}

/* Only the shipped orchestrators put the periods of cron jobs into the ledger. */
static bool keeps_periods(const struct muster_config *c)
{
    const struct muster_orchestrator_kind *own =
        c->policy && c->policy->parts ? c->policy->parts->orchestrator : NULL;
    return c->hold_history && (!own || own->init == muster_orchestrator_recovery.init ||
                               own->init == muster_orchestrator_enhanced.init);
}

void muster_changed_defaults_print(const struct muster_live_config *c, FILE *out)
{
    const bool has_port = c->api.is_enabled && c->api.listen.any.sa_family != AF_UNSPEC;
    const bool has_file = c->health[0] && c->health_options.source == MUSTER_HEALTH_FROM_FILE;
    /* Only the command line shows whether muster-lead reads a file. */
    const bool suits_lead = c->keys && !c->core.witness && !c->core.duty.has_program;
    const bool is_sole_voter = !c->core.local && c->place.voters == 1 && c->place.index == 0;
    const struct {
        bool applies;
        const char *what, *text;
    } changes[] = {
        {has_port && !c->api.token_file[0], "api",
         "token_file: a port without a token is read-only; send commands to the socket, or add "
         "a token"},
        {has_port && c->api.token_file[0], "api",
         "token_file: /metrics needs no token; take it out of the scraper's config"},
        {has_file && !c->states_max_age, "health",
         "max_age: a file that was not modified for 5m counts as unknown; if it is written only "
         "when it changes, add 'max_age: none'"},
        {c->core.recovery.action[MUSTER_ACTION_SAFE_MODE].runs_on == MUSTER_RUNS_ON_SELF, "action",
         "runs_on: safe_mode does not start for another member's failed components; to allow "
         "that, give it 'runs_on: subject' or 'runs_on: leader'"},
        {c->core.enhanced && !states(c, "orchestrator") && !states(c, "recovery_policies") &&
             !states(c, "phases") && !states(c, "dry_run_mode"),
         "action",
         "orchestrator: 'advanced' and 'blast_radius' were ignored, and now select the enhanced "
         "one; remove them to keep the basic one"},
        {suits_lead && (c->core.duty.on_exit == MUSTER_ON_EXIT_STOP || !states(c, "on_exit")),
         "lead",
         "on_exit: only if you give this file to muster-lead: that starts its command once, and "
         "exits with 75 if the lease is lost; for a service, add 'on_exit: restart'"},
        {c->core.work_items > 0 && !c->core.local && !keeps_periods(&c->core), "cron",
         "hold_history: 'musterctl once' starts no job, and exits with 78; it needs "
         "'hold_history: true' on the voters, and no custom orchestrator"},
        {is_sole_voter && !muster_config_trusts_store(&c->core) && !states(c, "authority"), "lease",
         "authority: a sole voter needs a working disk, and waits for lease_ttl after a restart; "
         "add 'authority: voters' to accept that, or 'authority: store' to let Redis alone decide"},
        {c->core.work_items > 0 && c->core.enhanced && c->core.enhanced->dry_run, "work",
         "dry_run_mode: work items are refused during a dry run, except for 'musterctl once'; to "
         "run them, end the dry run"},
    };
    for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
        if (changes[i].applies)
            fprintf(out, "new    %-7s  %s\n", changes[i].what, changes[i].text);
}
