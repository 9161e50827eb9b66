/* SPDX-License-Identifier: Apache-2.0 */
/* Draws single events on top of the lanes: messages, the chosen event with its causes, what the
 * search has found, the numbered steps, and the failure. */
import { drawArrows } from './draw_arrows';
import { endFlag } from './draw_lanes';
import { AXIS_HEIGHT, TRACK_HEIGHT, type Layout, type Row } from './lane_layout';
import type { Pen } from './pen';
import type { Step } from './report_data';
import type { Run } from './run_index';
import type { Scale, Scene, Spot } from './scene';

const MESSAGES_MAX = 400; /* in view; more would be a grey wall */
const MESSAGE_WIDTH = 2; /* pixels; a message that takes less time would be a mere upright line */
const EVENTS_MAX = 700;
const FOUND_MAX = 3000;
const STEP_RADIUS = 9;

interface Picture {
    pen: Pen;
    scale: Scale;
    scene: Scene;
    layout: Layout;
    spots: Spot[];
}

/* The height at which the events of a lane are drawn; null: the lane is not shown. */
function heightOf(layout: Layout, lane: number): number | null {
    const row = layout.rowOf.get(lane);
    if (!row)
        return null;
    return row.kind === 'store' ? row.top + 26 : row.top + row.height / 2;
}

function place(picture: Picture, record: number): [number, number] | null {
    const { run } = picture.scene;
    const y = heightOf(picture.layout, run.lane[record]);
    return y === null ? null : [picture.scale.x(run.time[record]), y];
}

/* True if a record was caused in another lane: a message, a reply, an order. */
function isMessage(run: Run, record: number): boolean {
    const cause = run.cause[record];
    return cause >= 0 && run.lane[cause] !== run.lane[record];
}

function drawMessages(picture: Picture, records: Int32Array): void {
    const { pen, scene, scale } = picture;
    const arrows = new Set(scene.run.messagesBetween(scale.from, scale.to).map((m) => m.record));
    pen.context.globalAlpha = 0.55;
    for (const record of records) {
        if (!isMessage(scene.run, record) || arrows.has(record))
            continue;
        const from = place(picture, scene.run.cause[record]);
        const to = place(picture, record);
        if (!from || !to || to[0] - from[0] < MESSAGE_WIDTH)
            continue;
        pen.line('faint', 1, [from, to]);
        pen.dot('faint', to[0], to[1], 2);
    }
    pen.context.globalAlpha = 1;
}

/* The words of an event in the lane of a member: its name already stands there. */
function wordsInLane(run: Run, record: number, name: string): string {
    const words = run.words(record);
    const prefix = [`${name} `, `${name}: `].find((one) => words.startsWith(one)) ?? '';
    return words.slice(prefix.length);
}

/* A tick for each event, with its words where there is room until the next one. What a bar tells
 * needs no words. */
function drawEvents(picture: Picture, records: Int32Array): void {
    const { pen, scale, scene: { run }, layout, spots } = picture;
    const nextOf = new Map<number, number>();
    for (let k = records.length - 1; k >= 0; k--) {
        const record = records[k];
        const row = layout.rowOf.get(run.lane[record]);
        if (row?.kind !== 'member')
            continue;
        const x = scale.x(run.time[record]);
        const next = nextOf.get(row.top) ?? scale.right;
        const y = row.top + row.height / 2 + Math.min(17, row.height / 2 - 7);
        /* A minor tick stands above the words of an earlier event. */
        const isMinor = run.weight[record] <= 1;
        pen.fill('faint', x, isMinor ? y - 5 : y, 1, isMinor ? 3 : 6);
        if (run.weight[record] > 1 && next - x > 60 && !run.told.has(record) && !run.data.programs)
            pen.text(wordsInLane(run, record, row.name), x + 4, y + 5, next - x - 8,
                     { color: 'faint', small: true, halo: true });
        if (run.weight[record] > 1)
            nextOf.set(row.top, x);
        spots.push({ x: x - 3, width: 7, y: y - 4, height: 14, record, words: run.words(record) });
    }
}

/* Client operations, as bars on the lanes of their nodes. */
function drawOperations({ pen, scale, scene: { run }, layout, spots }: Picture): void {
    for (const op of run.data.history.operations) {
        const y = heightOf(layout, op.lane);
        if (y === null || op.to < scale.from || op.from > scale.to)
            continue;
        const x = Math.max(scale.left, scale.x(op.from));
        const width = Math.max(1, Math.min(scale.right, scale.x(op.to)) - x);
        const words = op.words ?? '';
        const isBlamed = op.blame !== undefined || run.lostItems.has(op.record);
        pen.fill(isBlamed ? 'alarm' : 'store', x, y + 3, width, 14);
        pen.text(words, x + 4, y + 10, width - 6,
                 { small: true, color: isBlamed ? 'on-alarm' : 'on-store' });
        spots.push({ x, y: y + 3, width, height: 14, record: op.record, words });
    }
    for (const record of run.lostItems) {
        const [x, y] = [scale.x(run.time[record]), heightOf(layout, run.lane[record]) ?? 0];
        pen.cross('alarm', x, y + 10, 4);
        spots.push({ x: x - 4, y: y + 6, width: 8, height: 8, record, words: run.words(record) });
    }
}

/* The chosen event, and the way to it through its causes. */
function drawChosen(picture: Picture): void {
    const { pen, scene } = picture;
    const here = scene.chosen < 0 ? null : place(picture, scene.chosen);
    if (!here)
        return;
    const chain = [scene.chosen, ...scene.run.causes(scene.chosen)]
        .map((record) => place(picture, record)).filter((point) => point !== null);
    pen.line('paper', 5, chain);
    pen.line('ink', 2, chain);
    for (const [x, y] of chain.slice(1))
        pen.dot('ink', x, y, 3);
    pen.dot('paper', ...here, 8);
    pen.dot('ink', ...here, 6.5);
    pen.dot('found', ...here, 4);
}

function drawInstant({ pen, scale, scene: { run, instant, moment }, layout }: Picture): void {
    if (!moment && (instant < 0 || !(run.data.programs ?? run.traffic.length)))
        return;
    const x = scale.x(moment?.time ?? run.time[instant]);
    const y = moment && heightOf(layout, moment.lane);
    pen.fill('lead', x - 1, 0, 2, layout.height);
    if (y !== null) {
        pen.dot('paper', x, y, 7);
        pen.dot('lead', x, y, 5);
    }
}

function drawFound({ pen, scale, scene }: Picture): void {
    if (scene.found.length > FOUND_MAX)
        return;
    for (const record of scene.found) {
        const x = scale.x(scene.run.time[record]);
        if (x >= scale.left && x <= scale.right)
            pen.fill('found', x - 1, AXIS_HEIGHT - 6, 3, 6);
    }
}

/* Where the run failed, or ended: behind it is only what the leases allow. */
function drawEnd({ pen, scale, scene: { run }, layout }: Picture): void {
    const flag = endFlag(pen, scale, run);
    if (!flag)
        return;
    const { x, left, width, words } = flag;
    const color = run.failedAt === null ? 'faint' : 'alarm';
    pen.fill(color, x - 1, 0, 2, layout.height);
    pen.fill(color, left, 2, width, AXIS_HEIGHT - 5);
    pen.text(words, left + 6, AXIS_HEIGHT / 2, width, { color: 'on-alarm', bold: true });
}

/* How far below the top of its row a step stands: beside its words, if they are on a track. */
function topOfStep(row: Row, step: Step): number {
    for (const [span, track] of row.tracks)
        if (span.record === step.record)
            return track * TRACK_HEIGHT + 3;
    return 0;
}

/* The numbers of the steps, at the time and in the lane of what they tell. */
function drawSteps({ pen, scale, scene: { run }, layout, spots }: Picture): void {
    const lastOf = new Map<number, number>();
    run.steps.forEach((step, i) => {
        const row = layout.rowOf.get(step.lane) ?? layout.rows[0];
        let x = scale.x(step.time);
        if (x < scale.left - 1 || x > scale.right + 1)
            return;
        const y = row.top + topOfStep(row, step) + STEP_RADIUS + 1;
        const last = lastOf.get(y);
        x = Math.min(scale.right - STEP_RADIUS, Math.max(scale.left + STEP_RADIUS, x));
        if (last !== undefined && x - last < 2 * STEP_RADIUS + 1)
            x = last + 2 * STEP_RADIUS + 1;
        lastOf.set(y, x);
        const number = String(i + 1);
        pen.dot('paper', x, y, STEP_RADIUS + 1.5);
        pen.dot(step.hot ? 'alarm' : 'ink', x, y, STEP_RADIUS);
        const font = { bold: true, small: number.length > 1 };
        pen.text(number, x - pen.widthOf(number, font) / 2, y + 0.5, 20,
                 { color: step.hot ? 'on-alarm' : 'paper', ...font });
        spots.push({ x: x - STEP_RADIUS, width: 2 * STEP_RADIUS, y: y - STEP_RADIUS,
            height: 2 * STEP_RADIUS, record: step.record, words: step.words });
    });
}

export function drawMarks(picture: Picture): void {
    const { pen, scale, scene } = picture;
    const { run } = scene;
    const records = run.between(scale.from, scale.to, 0);
    const events = run.between(scale.from, scale.to, 1);
    pen.context.save();
    pen.context.beginPath();
    pen.context.rect(scale.left, 0, scale.right - scale.left, picture.layout.height);
    pen.context.clip();
    if (records.length <= MESSAGES_MAX)
        drawMessages(picture, records);
    if (events.length <= EVENTS_MAX)
        drawEvents(picture, events);
    drawOperations(picture);
    drawInstant(picture);
    drawEnd(picture);
    if (scene.pointed >= 0)
        pen.fill('found', scale.x(run.time[scene.pointed]) - 1, AXIS_HEIGHT, 2,
                 picture.layout.height);
    drawChosen(picture);
    picture.spots.push(...drawArrows(pen, scale, scene, picture.layout));
    drawFound(picture);
    pen.context.restore();
    drawSteps(picture);
}
