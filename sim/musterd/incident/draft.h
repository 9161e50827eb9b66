/* SPDX-License-Identifier: Apache-2.0 */
/* A draft of an incident's scenario: the findings on the scenario's time axis, and what the search
 * has added so that the simulator elects the same leaders. */
#ifndef MUSTER_TOOLS_INCIDENT_DRAFT_H
#define MUSTER_TOOLS_INCIDENT_DRAFT_H

#include "sim/musterd/incident/recovery_goal.h"

#define DRAFT_ENTRY          "  - {at: " /* begins the line of an entry … */
#define DRAFT_TRIGGERED      "  - {after: " /* … or of one that waits for an event */
#define DRAFT_FINDINGS_MAX   1000
#define DRAFT_ELECTIONS_MAX  200
#define DRAFT_TIE_BREAKS_MAX (2 * DRAFT_ELECTIONS_MAX)

/* From the times of the evidence to those of the scenario. A cluster that was running gets time to
 * elect its first leader, and long stretches in which nothing happens are shortened. */
struct time_axis {
    muster_time begin;
    muster_dur lead_in;
    muster_dur quiet_max;
    LIST_OF(struct span) left_out;
};

void time_axis_make(struct time_axis *a, const struct findings *f);
muster_time time_axis_map(const struct time_axis *a, muster_time t);

/* Chance decides which candidate is first. A short pause keeps the wrong one from being first. */
struct tie_break {
    muster_time at; /* in the scenario */
    muster_dur length;
    uint16_t rival, winner;
};

/* What all drafts of one incident share. */
struct sketch {
    struct findings *f;
    struct time_axis axis;
    struct recovery_goal goal;
    const char *cluster; /* the section */
};

struct draft {
    uint64_t seed;
    /* By election: how much later everything after it comes than the axis says, because the
     * simulator's election is late. It never falls. */
    muster_dur delay[DRAFT_ELECTIONS_MAX];
    struct tie_break tie_break[DRAFT_TIE_BREAKS_MAX]; /* by time */
    uint32_t tie_breaks;
    muster_time horizon; /* of the evidence: later entries are left out, and later ends of faults */
    muster_dur duration;
    bool is_lenient;
    bool by_role[DRAFT_FINDINGS_MAX]; /* the victim is written as `leader` */
    bool is_optional[DRAFT_FINDINGS_MAX + DRAFT_TIE_BREAKS_MAX]; /* by entry, as they are written */
};

/* The time in the scenario of a time of the evidence. */
muster_time draft_time(const struct sketch *k, const struct draft *d, muster_time t);
/* Write the scenario, from `seeds` to the end of the timeline. */
void draft_write(const struct sketch *k, const struct draft *d, bool with_comments, FILE *out);
/* Write the section `expect` with the first so many leaders of the incident. */
void draft_write_leaders(const struct sketch *k, size_t count, FILE *out);
/* Write a text as comment lines of at most 100 columns. indent: the blanks before '#'. */
void draft_write_comment(const char *text, int indent, FILE *out);

#endif
