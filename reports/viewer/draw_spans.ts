/* SPDX-License-Identifier: Apache-2.0 */
/* Draws what lasts: each kind of span has its own sign. Red is only for what went wrong, and every
 * colour comes with a pattern or a word. */
import { TRACK_HEIGHT, type Row } from './lane_layout';
import type { Pen } from './pen';
import type { Span } from './report_data';
import type { Run } from './run_index';
import type { Scale, Spot } from './scene';
import type { ColorName } from './theme';

const BAR = 24; /* height of the bar of a member that leads */
const PAD = 6;

/* Where a span is drawn. x and width are cut to what is in view. */
interface Box {
    x: number;
    width: number;
    begins: boolean; /* its beginning is in view */
    row: Row;
    middle: number; /* height of the lane's middle */
    room: number; /* for words: until the next span beside it */
    indent: number; /* of the words: more, if the number of a step stands there */
}

type Draw = (pen: Pen, box: Box, span: Span) => void;

function bar(back: ColorName, front: ColorName, striped: boolean): Draw {
    return (pen, box, span) => {
        const top = box.middle - BAR / 2;
        pen.fill(back, box.x, top, box.width, BAR);
        if (striped)
            pen.stripe(front, box.x, top, box.width, BAR);
        pen.context.save();
        pen.context.beginPath();
        pen.context.rect(box.x, top, box.width, BAR);
        pen.context.clip();
        const words = span.words ?? '';
        if (striped && box.width > pen.widthOf(words, { bold: true }) + 2 * PAD)
            pen.fill(back, box.x, top, pen.widthOf(words, { bold: true }) + 2 * PAD, BAR);
        pen.text(words, box.x + PAD, box.middle, box.width - 2 * PAD, { color: front, bold: true });
        pen.context.restore();
    };
}

const leads = bar('lead', 'on-lead', false);
const leadsToo = bar('alarm', 'on-alarm', false);
const wouldLead = bar('lead', 'on-lead', true);

/* A word in the middle of stripes. */
function labelled(color: ColorName, upright: boolean): Draw {
    return (pen, box, span) => {
        const top = box.middle - BAR / 2;
        pen.fill('paper', box.x, top, box.width, BAR);
        pen.stripe(color, box.x, top, box.width, BAR, upright);
        const words = span.words ?? span.what;
        const width = pen.widthOf(words, { bold: true });
        if (width + 4 * PAD > box.width)
            return;
        const x = box.x + (box.width - width) / 2;
        pen.fill('paper', x - PAD, top + 3, width + 2 * PAD, BAR - 6);
        pen.text(words, x, box.middle, width + 1, { color, bold: true });
    };
}

/* A paused leader still has its lease: its bar stays visible below the stripes. */
const paused: Draw = (pen, box, span) => {
    const top = box.middle - BAR / 2;
    const words = span.words ?? 'paused';
    pen.fill('paper', box.x, top, box.width, BAR - 6);
    pen.stripe('pause', box.x, top, box.width, BAR - 6, true);
    const width = pen.widthOf(words, { bold: true });
    if (width + 4 * PAD > box.width)
        return;
    const x = box.x + (box.width - width) / 2;
    pen.fill('paper', x - PAD, top, width + 2 * PAD, BAR - 6);
    pen.text(words, x, box.middle - 3, width + 1, { color: 'pause', bold: true });
};

const cutOff: Draw = (pen, box, span) => {
    const top = box.middle - BAR / 2 - 4;
    pen.fill('cut', box.x, top, box.width, 2.5);
    if (box.begins)
        pen.fill('cut', box.x, top, 2, BAR + 4);
    if (top - box.row.top < 10) /* the words would be in the lane above */
        return;
    /* In the middle, as numbers of steps stand where it begins. */
    const words = span.words ?? 'partitioned';
    const style = { color: 'cut', small: true, bold: true, halo: true } as const;
    const x = box.x + Math.max(PAD, (box.width - pen.widthOf(words, style)) / 2);
    pen.text(words, x, top - 6, box.width - PAD, style);
};

const ill: Draw = (pen, box) => {
    pen.fill('ill', box.x, box.middle + BAR / 2 + 1, box.width, 2.5);
};

const slow: Draw = (pen, box) => {
    pen.stripe('pause', box.x, box.middle + BAR / 2 - 5, box.width, 5, true);
};

const up: Draw = (pen, box) => { pen.fill('idle', box.x, box.middle - 1.5, box.width, 3); };

/* The upper strip of the store's lane says how it is, the lower one whom it knows as the leader. */
const STORE_TOP = 6;
const STORE_STRIP = 20;
const STEP_ROOM = 14; /* for the number of a step */

function store(color: ColorName, striped: boolean): Draw {
    return (pen, box, span) => {
        const top = box.row.top + STORE_TOP;
        pen.fill('paper', box.x, top, box.width, STORE_STRIP);
        if (striped)
            pen.stripe(color, box.x, top, box.width, STORE_STRIP);
        pen.frame(color, box.x, top, box.width, STORE_STRIP);
        const words = span.words ?? span.what;
        const width = pen.widthOf(words, { bold: true });
        const inside = width + PAD + STEP_ROOM < box.width;
        if (striped && inside)
            pen.fill('paper', box.x + STEP_ROOM - 3, top + 2, width + 6, STORE_STRIP - 4);
        /* A short state is told beside it. */
        const x = box.x + (inside ? STEP_ROOM : box.width + 4);
        pen.text(words, x, top + STORE_STRIP / 2, inside ? width + 1 : box.x + box.room - x,
                 { color, bold: true, halo: true });
    };
}

const storeKnows: Draw = (pen, box, span) => {
    const top = box.row.top + STORE_TOP + STORE_STRIP + 3;
    pen.fill('store', box.x, top, box.width, 15);
    const words = span.words ?? '';
    const long = `leader record: ${words}`;
    pen.text(pen.widthOf(long, { small: true }) < box.width - PAD ? long : words, box.x + PAD,
             top + 8, box.width - PAD, { color: 'on-store', small: true });
};

/* Faults and actions: a mark where it begins, a strip as long as it lasts, and its words. */
function onTrack(color: ColorName, striped: boolean): Draw {
    return (pen, box, span) => {
        const top = box.row.top + 4 + (box.row.tracks.get(span) ?? 0) * TRACK_HEIGHT;
        if (box.width > 2 && striped)
            pen.stripe(color, box.x, top + 1, box.width, TRACK_HEIGHT - 3);
        else if (box.width > 2)
            pen.fill('after', box.x, top + 1, box.width, TRACK_HEIGHT - 3);
        if (box.begins)
            pen.fill(color, box.x, top + 1, 3, TRACK_HEIGHT - 3);
        const words = span.words ?? '';
        const style = { color, halo: striped, bold: striped };
        const room = box.room - box.indent;
        if (striped)
            pen.fill('paper', box.x + box.indent - 2, top + 2,
                     Math.min(pen.widthOf(words, style), room) + 5, TRACK_HEIGHT - 5);
        pen.text(words, box.x + box.indent, top + TRACK_HEIGHT / 2, room, style);
    };
}

/* In the order in which they are drawn: what comes later covers what came before. */
const DRAWN = new Map<string, Draw>(Object.entries({
    up,
    down: labelled('faint', false),
    leads,
    would_lead: wouldLead,
    also_leads: leadsToo,
    paused,
    slow,
    cut_off: cutOff,
    ill,
    store_knows: storeKnows,
    store_slow: store('pause', true),
    store_errors: store('cut', true),
    store_empty: store('alarm', false),
    store_down: store('alarm', true),
    fault: onTrack('ink', false),
    action: onTrack('lead', false),
    action_blocked: onTrack('cut', true),
    action_never_ran: onTrack('alarm', true),
    action_failed: onTrack('alarm', false),
}));

/* Leaves out spans that would not be seen: those that begin and end in the same pixels as the one
 * before on their line. */
class Seen {
    private readonly last = new Map<number, { x: number; end: number }>();

    hides(line: number, x: number, end: number): boolean {
        const before = this.last.get(line);
        if (before && x - before.x < 0.7 && end - before.end < 0.7)
            return true;
        this.last.set(line, { x, end });
        return false;
    }
}

/* For each span, where the next one on the same line begins. */
function findNext(row: Row, spans: Span[]): Map<Span, number> {
    const next = new Map<Span, number>();
    const starts = new Map<number, number>();
    for (let i = spans.length - 1; i >= 0; i--) {
        const span = spans[i];
        const line = span.what === 'store_knows' ? -1 : row.tracks.get(span) ?? 0;
        next.set(span, starts.get(line) ?? Infinity);
        starts.set(line, span.from);
    }
    return next;
}

export function drawSpans(pen: Pen, scale: Scale, row: Row, spans: Span[], spots: Spot[],
                          run: Run): void {
    const next = findNext(row, spans);
    const kinds = new Map<string, Span[]>();
    for (const span of spans)
        (kinds.get(span.what) ?? kinds.set(span.what, []).get(span.what))?.push(span);
    for (const [what, drawn] of DRAWN) {
        const seen = new Seen();
        for (const span of kinds.get(what) ?? []) {
            const x = Math.max(scale.left, scale.x(span.from));
            const end = Math.min(scale.right, scale.x(span.to));
            if (x > scale.right || seen.hides(row.tracks.get(span) ?? 0, x, end))
                continue;
            const width = Math.max(1, end - x);
            const room = Math.min(scale.right, scale.x(next.get(span) ?? Infinity)) - x;
            const numbered = run.steps.some((step) => step.record === span.record
                && row.lanes[0].id === step.lane);
            const box = { x, width, row, room, middle: row.top + row.height / 2,
                begins: scale.x(span.from) >= scale.left,
                indent: numbered ? STEP_ROOM + Math.max(0, scale.left + 9 - x) : PAD };
            drawn(pen, box, span);
            const top = row.tracks.has(span)
                ? row.top + 4 + (row.tracks.get(span) ?? 0) * TRACK_HEIGHT : row.top + 4;
            spots.push({ x, width: Math.max(width, 8), y: top,
                height: row.tracks.has(span) ? TRACK_HEIGHT : row.height - 8,
                /* A click on a node's state asks for that time, not for its beginning. */
                record: row.tracks.has(span) ? span.record ?? -1 : -1,
                words: [span.words, span.more].filter(Boolean).join(', ') });
        }
    }
}
