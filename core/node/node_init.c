/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of a member: which ones its config asks for, their memory, and their first state. */
#include "core/base/configured.h"
#include "core/node/node_state.h"
#include "core/node/status_exchange.h"

#include <assert.h>

static const struct muster_coordinator_kind *coordinator_of(const struct muster_config *cfg,
                                                            const struct muster_parts *parts)
{
    if (parts && parts->coordinator)
        return parts->coordinator;
    if (cfg->local)
        return &muster_coordinator_local;
    if (MUSTER_LEGACY_WIRE && cfg->wire == MUSTER_WIRE_ASTRA)
        return &muster_coordinator_astra;
    if (MUSTER_LEGACY_WIRE && cfg->wire == MUSTER_WIRE_BRIDGE)
        return &muster_coordinator_bridge;
    return &muster_coordinator_redis;
}

static const struct muster_orchestrator_kind *orchestrator_of(const struct muster_config *cfg,
                                                              const struct muster_parts *parts)
{
    if (parts && parts->orchestrator)
        return parts->orchestrator;
    return cfg->enhanced ? &muster_orchestrator_enhanced : &muster_orchestrator_recovery;
}

struct muster_parts muster_node_default_parts(const struct muster_config *cfg)
{
    return (struct muster_parts){coordinator_of(cfg, NULL), orchestrator_of(cfg, NULL)};
}

static size_t aligned(size_t size)
{
    return (size + 15) & ~(size_t)15;
}

static size_t status_size(const struct muster_config *cfg, const struct muster_place *place)
{
    return muster_config_shares_status(cfg) ? aligned(muster_status_size(place)) : 0;
}

static size_t delegation_size(const struct muster_config *cfg)
{
    return muster_config_delegates(cfg) ? aligned(node_delegation_size()) : 0;
}

/* A coordinator from outside may have no store. */
static size_t exchange_size(const struct muster_config *cfg, const struct muster_place *place,
                            const struct muster_parts *parts)
{
    const struct muster_coordinator_kind *kind = coordinator_of(cfg, parts);
    const bool has_keys = kind->init == muster_coordinator_redis.init ||
                          (MUSTER_LEGACY_WIRE && kind == &muster_coordinator_bridge);
    return has_keys ? aligned(node_exchange_size(place)) : 0;
}

/* A member that can lead must be able to assign the others' items. */
static size_t work_size(const struct muster_config *cfg, const struct muster_place *place)
{
    const bool may_assign = !cfg->local && cfg->wire != MUSTER_WIRE_ASTRA && place->count > 1;
    return cfg->work_items > 0 || may_assign ? muster_work_size(cfg) : 0;
}

static const struct muster_parts *parts_of(const struct muster_config *cfg,
                                           const struct muster_parts *given)
{
    return given || !cfg->policy ? given : cfg->policy->parts;
}

size_t muster_node_size(const struct muster_config *cfg, const struct muster_place *place,
                        const struct muster_parts *parts)
{
    parts = parts_of(cfg, parts);
    return sizeof(struct muster_node) + aligned(orchestrator_of(cfg, parts)->size(cfg, place)) +
           aligned(coordinator_of(cfg, parts)->size(place)) + status_size(cfg, place) +
           exchange_size(cfg, place, parts) + delegation_size(cfg) + work_size(cfg, place);
}

void muster_node_init(struct muster_node *n, const struct muster_config *cfg,
                      const struct muster_place *place, const struct muster_parts *parts)
{
    char text[8];
    assert(muster_config_check(cfg, 0, text, sizeof text) == NULL);
    parts = parts_of(cfg, parts);
    n->cfg = *cfg;
    n->place = *place;
    n->kind = coordinator_of(cfg, parts);
    n->self.failed = MUSTER_COUNT_UNKNOWN;
    n->promised_deadline = n->sample_at = n->drain_by = MUSTER_NEVER;
    muster_health_unknown(&n->health);
    muster_seal_init(&n->seal, &n->cfg, &n->place);
    muster_local_ledger_init(&n->local_ledger, cfg->renew_every);
    muster_orders_file_init(&n->orders_file);
    muster_probe_init(&n->probe, &n->cfg, &n->place);
    muster_duty_init(&n->duty, &n->cfg.duty);
    n->plan = orchestrator_of(cfg, parts);
    n->orchestrator = n->block;
    n->coordinator = n->block + aligned(n->plan->size(&n->cfg, &n->place));
    n->kind->init(n->coordinator, &n->cfg, &n->place);
    unsigned char *rest = (unsigned char *)n->coordinator + aligned(n->kind->size(&n->place));
    if (muster_config_shares_status(cfg)) {
        n->status = (void *)rest;
        muster_status_init(n->status, &n->cfg, &n->place);
    }
    rest += status_size(cfg, place);
    if (exchange_size(cfg, place, parts) > 0) {
        n->exchange = (void *)rest;
        node_exchange_init(n->exchange, &n->cfg, &n->place);
        rest += exchange_size(cfg, place, parts);
    }
    if (muster_config_delegates(cfg)) {
        n->delegation = (void *)rest;
        node_delegation_init(n->delegation, &n->cfg, &n->place);
    }
    if (work_size(cfg, place) == 0)
        return;
    n->work_room = (void *)(rest + delegation_size(cfg));
    n->work = cfg->work_items > 0 ? n->work_room : NULL;
    muster_work_init(n->work_room, &n->cfg, &n->place,
                     parts && parts->work_strategy ? parts->work_strategy
                                                   : &muster_work_rendezvous);
}
