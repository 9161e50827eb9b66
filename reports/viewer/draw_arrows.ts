/* SPDX-License-Identifier: Apache-2.0 */
/* Draws the messages between nodes as labeled arrows. A lost one ends early, in a cross. */
import type { Layout } from './lane_layout';
import type { Pen } from './pen';
import type { Message } from './report_data';
import type { Scale, Scene, Spot } from './scene';

const LINES_MAX = 3000; /* with more messages in view, none is drawn */
const ARROW_ROOM = 8; /* pixels for each message in view; with less, it is a plain line */
const CONTENTS_ROOM = 100; /* likewise; with less, labels show only the type */
const SELF_RISE = 22; /* a message to its own sender is drawn as a hop above the lane */
const SHORT_TEXT = 20; /* characters; such a text is always preferred to the type */
const LABEL_HEIGHT = 13;
const LABEL_PLACES = [0.5, 0.3, 0.7, 0.4, 0.6, 0.2, 0.8]; /* along the arrow, the best first */

type Point = [number, number];

function along([x, y]: Point, [toX, toY]: Point, share: number): Point {
    return [x + (toX - x) * share, y + (toY - y) * share];
}

function drawArrow(pen: Pen, from: Point, to: Point, lost: boolean): void {
    const [x, y] = to;
    pen.context.setLineDash(lost ? [3, 3] : []);
    pen.line(lost ? 'cut' : 'faint', 1, [from, to]);
    pen.context.setLineDash([]);
    if (lost) {
        pen.line('cut', 2, [[x - 4, y - 4], [x + 4, y + 4]]);
        pen.line('cut', 2, [[x - 4, y + 4], [x + 4, y - 4]]);
        return;
    }
    const angle = Math.atan2(y - from[1], x - from[0]);
    const wing = (by: number): Point =>
        [x - 8 * Math.cos(angle + by), y - 8 * Math.sin(angle + by)];
    pen.line('faint', 1.5, [wing(0.4), to, wing(-0.4)]);
}

/* A place on an arrow where a label covers no other. */
function placeLabel(from: Point, to: Point, width: number, taken: Spot[]): Point | undefined {
    return LABEL_PLACES.map((share) => along(from, to, share))
        .map(([x, y]): Point => [x - width / 2, y - LABEL_HEIGHT / 2])
        .find(([x, y]) => taken.every((spot) => Math.abs(spot.y - y) >= LABEL_HEIGHT
            || x > spot.x + spot.width + 4 || x + width + 4 < spot.x));
}

/* Returns the places that select a message. */
export function drawArrows(pen: Pen, scale: Scale, { run }: Scene, layout: Layout): Spot[] {
    const messages = run.messagesBetween(scale.from, scale.to);
    const isDense = messages.length * ARROW_ROOM > scale.right - scale.left;
    if (messages.length > LINES_MAX)
        return [];
    const arrows: [Message, Point, Point][] = [];
    for (const message of messages) {
        const sent = run.cause[message.record];
        const [a, b] = [layout.rowOf.get(run.lane[sent]), layout.rowOf.get(message.to)];
        if (!a || !b || (a === b && (isDense || a.kind === 'folded')))
            continue;
        const short = (message.lost ? 11 : 2) * Math.sign(b.top - a.top);
        let from: Point = [scale.x(run.time[sent]), a.top + a.height / 2];
        const to: Point = [scale.x(run.time[message.record]), b.top + b.height / 2 - short];
        if (isDense) {
            pen.line(message.lost ? 'cut' : 'idle', 0.3, [from, to]);
            continue;
        }
        if (a === b) {
            const top: Point = [(from[0] + to[0]) / 2, from[1] - SELF_RISE];
            pen.line('idle', 1, [from, top]);
            from = top;
        }
        drawArrow(pen, from, to, message.lost ?? false);
        arrows.push([message, from, to]);
    }
    const spots = arrows.map(([{ record }, , [x, y]]): Spot =>
        ({ x: x - 4, y: y - 6, width: 8, height: 12, record, words: run.words(record) }));
    for (const [{ record, text, type, lost }, from, to] of arrows.reverse()) {
        const style = { small: true, color: lost ? 'cut' : 'ink' } as const;
        const brief = type ?? text;
        const fits = arrows.length * CONTENTS_ROOM <= scale.right - scale.left
            || text.length <= SHORT_TEXT;
        for (const label of fits ? [text, brief] : [brief]) {
            const width = pen.widthOf(label, style);
            const place = placeLabel(from, to, width, spots);
            if (!place)
                continue;
            const [x, y] = place;
            pen.fill('paper', x - 1, y, width + 2, LABEL_HEIGHT);
            pen.text(label, x, y + LABEL_HEIGHT / 2, width + 8, style);
            spots.push({ x, y, width, height: LABEL_HEIGHT, record, words: run.words(record) });
            break;
        }
    }
    return spots;
}
