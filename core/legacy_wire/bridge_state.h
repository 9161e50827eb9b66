/* SPDX-License-Identifier: Apache-2.0 */
/* The bridge: a member of the native wire (redis_state.h) that also takes part in the legacy
 * wire. It lets a cluster change from one to the other member by member, without ever having two
 * leaders (docs/musterd/astraguard-migration.md).
 *
 * A campaign begins only while this member holds the legacy lock. It asks for the lock only when it
 * wants to campaign and a majority of the voters speaks the native wire; otherwise it could not
 * win, and would only keep other members from leading. The lease never outlasts the lock. The
 * member releases the lock when the lease has ended and its actions have stopped.
 *
 *   BOTH     The leader needs both the lock and the lease. Votes are published on both wires.
 *   SETTLED  Every configured voter has a recent native record, so every leader needs the native
 *            lease, and the lock protects nothing any more. The member releases it and relies on
 *            the lease alone, until it stops. The way back is to stop all members.
 *
 * The epochs of the lease must begin above every epoch that a leader by the lock alone had
 * (astra_coordinator.c). Those come from the store's clock. So a member learns that clock when it
 * takes the lock, or asks for it before the wire is settled. */
#ifndef MUSTER_CORE_LEGACY_WIRE_BRIDGE_STATE_H
#define MUSTER_CORE_LEGACY_WIRE_BRIDGE_STATE_H

#include "core/coordinator/redis_state.h"
#include "core/legacy_wire/astra_member.h"

struct muster_bridge {
    struct muster_astra_member side;
    bool settled;
    muster_time all_since; /* when every voter was first seen on the native wire; 0: not yet */
    alignas(16) unsigned char native[]; /* a struct muster_redis_coordinator */
};

#endif
