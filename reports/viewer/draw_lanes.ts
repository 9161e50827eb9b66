/* SPDX-License-Identifier: Apache-2.0 */
/* Draws the lanes: the time axis, names, what concerns all members, and the spans of each lane. */
import { drawSpans } from './draw_spans';
import { AXIS_HEIGHT, type Layout, type Row } from './lane_layout';
import type { Pen } from './pen';
import type { Run } from './run_index';
import { EvenScale, type Scale, type Spot } from './scene';
import { axisStep, axisText } from './time_text';

const LABEL_ROOM = 84; /* between two times on the axis */

/* The flag on the axis at which the run failed or ended; null: none is in view. */
export function endFlag(pen: Pen, scale: Scale, run: Run):
    { x: number; left: number; width: number; words: string } | null {
    const failed = run.failedAt !== null;
    const x = scale.x(run.failedAt ?? run.ended);
    if (x < scale.left || x > scale.right || (!failed && run.shown <= run.ended))
        return null;
    const words = failed ? 'failed here' : 'the run ended';
    const width = pen.widthOf(words, { bold: true }) + 12;
    return { x, left: Math.min(x, scale.right - width), width, words };
}

/* A part of a time would read as another time, so a label is whole or absent. */
function drawAxis(pen: Pen, scale: Scale, run: Run, bottom: number): void {
    const flag = endFlag(pen, scale, run);
    const isEven = scale instanceof EvenScale;
    const step = isEven ? Math.min(1e5, axisStep(scale.length(1)))
        : axisStep(scale.length(LABEL_ROOM));
    const next = (t: number) => isEven
        ? scale.times.find((time) => scale.x(time) >= scale.x(t) + LABEL_ROOM) ?? Infinity
        : t + step;
    for (let t = Math.ceil(scale.from / step) * step; t <= scale.to; t = next(t)) {
        const x = scale.x(t);
        pen.fill('rule', Math.round(x), AXIS_HEIGHT - 5, 1, bottom - AXIS_HEIGHT + 5);
        const text = axisText(t, step, scale.to);
        const right = x + 4 + pen.widthOf(text, { small: true });
        if (right <= scale.right && (!flag || right < flag.left || x > flag.left + flag.width))
            pen.text(text, x + 4, AXIS_HEIGHT / 2, LABEL_ROOM, { color: 'faint', small: true });
    }
}

/* What happened to all members at once: nobody led, or two did. */
function drawBands(pen: Pen, scale: Scale, run: Run, layout: Layout): void {
    const rows = layout.rows.filter((row) => row.kind === 'member' || row.kind === 'folded');
    if (!rows.length)
        return;
    const top = rows[0].top;
    const height = rows[rows.length - 1].top + rows[rows.length - 1].height - top;
    const band = (color: 'nobody' | 'alarm-band', from: number, to: number) => {
        const x = Math.max(scale.left, scale.x(from));
        pen.fill(color, x, top, Math.max(0, Math.min(scale.right, scale.x(to)) - x), height);
    };
    for (const span of run.everywhere.between(scale.from, scale.to))
        if (span.what === 'nobody_leads')
            band('nobody', span.from, span.to);
    for (const both of run.twoLead)
        if (both.to > scale.from && both.from < scale.to)
            band('alarm-band', both.from, both.to);
}

function drawName(pen: Pen, row: Row, left: number): void {
    pen.fill('paper', 0, row.top + 1, left, row.height - 1);
    pen.text(row.name, 10, row.top + row.height / 2, left - 14,
             { bold: row.kind === 'member', color: row.kind === 'member' ? 'ink' : 'faint' });
}

function drawFolded(pen: Pen, scale: Scale, row: Row, spots: Spot[]): void {
    const middle = row.top + row.height / 2;
    const names = row.lanes.map((lane) => lane.name).join(', ');
    const width = pen.text(`${names}: nothing happened to them`, scale.left + 6, middle,
                           scale.right - scale.left - 20, { color: 'faint', small: true });
    const x = scale.left + width + 14;
    pen.fill('idle', x, middle - 1.5, Math.max(0, scale.right - x), 3);
    spots.push({ x: 0, width: scale.right, y: row.top, height: row.height, record: -1,
        words: 'show each of them', unfold: true });
}

export function drawLanes(pen: Pen, scale: Scale, run: Run, layout: Layout, spots: Spot[]): void {
    if (scale.x(run.ended) < scale.right) {
        const x = Math.max(scale.left, scale.x(run.ended));
        pen.fill('after', x, AXIS_HEIGHT, scale.right - x, layout.height - AXIS_HEIGHT);
    }
    drawBands(pen, scale, run, layout);
    drawAxis(pen, scale, run, layout.height);
    for (const row of layout.rows) {
        if (row.kind === 'store') {
            const x = Math.max(scale.left, scale.x(0));
            pen.fill('store', x, row.top + 6,
                     Math.max(0, Math.min(scale.right, scale.x(run.ended)) - x), 20);
        }
        if (row.kind === 'folded') {
            drawFolded(pen, scale, row, spots);
        } else {
            drawSpans(pen, scale, row,
                      run.spansOf(row.lanes[0].id).between(scale.from, scale.to), spots, run);
        }
        pen.fill('rule', 0, row.top, pen.width, 1);
    }
    for (const row of layout.rows)
        drawName(pen, row, scale.left);
    pen.fill('rule', scale.left - 1, 0, 1, layout.height);
}
