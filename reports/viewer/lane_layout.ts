/* SPDX-License-Identifier: Apache-2.0 */
/* Places the lanes of a run below each other. Members of a large cluster to whom nothing happened
 * share one lane, until somebody opens it. */
import type { Lane, Span } from './report_data';
import type { Run } from './run_index';

export const AXIS_HEIGHT = 24;
export const TRACK_HEIGHT = 21;
const MEMBER_HEIGHT = 58;
const PROGRAM_HEIGHT = 38; /* the least; their words are in the Logs view */
const ARROWS_HEIGHT = 270; /* the least for all members together, if they exchange messages */
const ARROWS_HEIGHT_LOW = 165; /* likewise, in a window that is lower than LOW_WINDOW */
const LOW_WINDOW = 720;
const STORE_HEIGHT = 50;
const FOLDED_HEIGHT = 26;
const TRACKS_MAX = 5;
const MEMBERS_SHOWN = 8; /* a cluster up to this size is never folded */

export interface Row {
    kind: Lane['kind'] | 'folded';
    name: string;
    top: number;
    height: number;
    lanes: Lane[]; /* one, unless the row is folded */
    tracks: Map<Span, number>; /* faults and actions: which line of the row each stands on */
}

export interface Layout {
    rows: Row[];
    height: number;
    rowOf: Map<number, Row>; /* by lane */
}

/* From whom most members were cut off at some time. That happened to those few, not to the most. */
function findLost(run: Run): Set<string> {
    const count = new Map<string, number>();
    for (const lane of run.members)
        for (const words of new Set(run.spansOf(lane.id).all
            .filter((span) => span.what === 'cut_off').map((span) => span.words ?? '')))
            count.set(words, (count.get(words) ?? 0) + 1);
    return new Set([...count].filter(([, members]) => members > run.members.length / 2)
        .map(([words]) => words));
}

function isQuiet(run: Run, lane: Lane, lost: Set<string>): boolean {
    return run.spansOf(lane.id).all.every((span) => span.what === 'up'
            || (span.what === 'cut_off' && lost.has(span.words ?? '')))
        && !run.steps.some((step) => step.lane === lane.id)
        && !run.data.failed?.members.includes(lane.name);
}

/* Give spans that would cover each other, or each other's words, lines of their own. */
function placeOnTracks(spans: Span[], endOf: (span: Span) => number): [Map<Span, number>, number] {
    const tracks = new Map<Span, number>();
    const ends: number[] = [];
    for (const span of spans) {
        let track = ends.findIndex((end) => end <= span.from);
        if (track < 0)
            track = ends.length < TRACKS_MAX ? ends.length : ends.indexOf(Math.min(...ends));
        ends[track] = endOf(span);
        tracks.set(span, track);
    }
    return [tracks, Math.max(1, ends.length)];
}

function heightOf(run: Run, lane: Lane, tracks: number): number {
    switch (lane.kind) {
    case 'member':
        if (!run.messages.length)
            return MEMBER_HEIGHT;
        return Math.max(run.data.programs ? PROGRAM_HEIGHT : MEMBER_HEIGHT,
                        Math.round((innerHeight < LOW_WINDOW ? ARROWS_HEIGHT_LOW : ARROWS_HEIGHT)
                            / Math.max(3, run.members.length)));
    case 'store':
        return STORE_HEIGHT;
    case 'faults':
    case 'actions':
        return tracks * TRACK_HEIGHT + 8;
    }
}

/* endOf: where a span ends, with its words, at the scale at which the run opens. */
export function layOut(run: Run, unfolded: boolean, endOf: (span: Span) => number): Layout {
    const lost = findLost(run);
    const quiet = unfolded || run.members.length <= MEMBERS_SHOWN ? []
        : run.members.filter((lane) => isQuiet(run, lane, lost));
    const layout: Layout = { rows: [], height: AXIS_HEIGHT, rowOf: new Map() };
    const add = (kind: Row['kind'], name: string, lanes: Lane[], height: number,
                 tracks = new Map<Span, number>()) => {
        const row = { kind, name, lanes, height, tracks, top: layout.height };
        layout.rows.push(row);
        layout.height += height;
        for (const lane of lanes)
            layout.rowOf.set(lane.id, row);
    };
    for (const lane of run.lanes) {
        if (quiet.length > 2 && quiet.includes(lane)) {
            if (lane === quiet[quiet.length - 1])
                add('folded', `+${String(quiet.length)}`, quiet, FOLDED_HEIGHT);
            continue;
        }
        const spans = run.spansOf(lane.id).all;
        const [tracks, count] = lane.kind === 'faults' || lane.kind === 'actions'
            ? placeOnTracks(spans, endOf) : [new Map<Span, number>(), 1];
        add(lane.kind, lane.name, [lane], heightOf(run, lane, count), tracks);
    }
    return layout;
}
