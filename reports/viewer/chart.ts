/* SPDX-License-Identifier: Apache-2.0 */
/* The chart of a run: lanes over time. It draws at most once a frame. */
import { drawLanes } from './draw_lanes';
import { drawMarks } from './draw_marks';
import { layOut, type Layout } from './lane_layout';
import { Pen } from './pen';
import type { Span } from './report_data';
import { EvenScale, Scale, type Scene, type Spot } from './scene';

const MESSAGE_ROOM = 10; /* pixels; with less for each message, even spacing does not help */

export class Chart {
    spacesEvenly = false; /* when few enough messages are in view */
    unfolded = false; /* quiet nodes of a large cluster have their own lanes */
    scale = new Scale(0, 1, 0, 1);
    private readonly pen: Pen;
    private layout: Layout | null = null;
    private spots: Spot[] = [];

    constructor(readonly canvas: HTMLCanvasElement, private readonly scene: Scene) {
        this.pen = new Pen(canvas);
    }

    /* The colours have changed. */
    refresh(): void {
        this.pen.refresh();
    }

    /* Place the lanes again: after the size has changed, and before the first picture. */
    place(): void {
        const width = this.canvas.clientWidth;
        const { window, run } = this.scene;
        const longest = Math.max(...run.lanes.map((lane) =>
            this.pen.widthOf(lane.name, { bold: true })));
        const left = Math.round(Math.min(Math.max(64, longest + 22), width * 0.24));
        this.scale = new Scale(window.from, window.to, left, width);
        const endOf = (span: Span) => Math.max(span.to, span.from
            + this.scale.length(this.pen.widthOf(span.words ?? '', { bold: true }) + 16));
        this.layout = layOut(run, this.unfolded, endOf);
    }

    private fitScale(): Scale {
        const { window: { from, to }, run } = this.scene;
        const [left, right] = [this.scale.left, this.canvas.clientWidth];
        const messages = this.spacesEvenly ? run.messagesBetween(from, to) : [];
        if (!messages.length || messages.length * MESSAGE_ROOM > right - left)
            return new Scale(from, to, left, right);
        const faults = run.faultsBetween(from, to).flatMap((span) => [span.from, span.to]);
        const times = messages.flatMap(({ sent, ended }) => [sent, ended])
            .concat(run.steps.map((step) => step.time), faults, from, to)
            .filter((time) => time >= from && time <= to);
        return new EvenScale([...new Set(times)].sort((a, b) => a - b), new Set(faults), left,
                             right);
    }

    draw(): void {
        if (!this.layout)
            this.place();
        if (!this.layout)
            return;
        const { run } = this.scene;
        this.scale = this.fitScale();
        this.spots = [];
        this.pen.begin(this.scale.right, this.layout.height);
        drawLanes(this.pen, this.scale, run, this.layout, this.spots);
        drawMarks({ pen: this.pen, scale: this.scale, scene: this.scene, layout: this.layout,
            spots: this.spots });
    }

    /* The smallest thing at a place; what is drawn later wins. */
    spotAt(x: number, y: number): Spot | null {
        let best: Spot | null = null;
        for (const spot of this.spots)
            if (x >= spot.x - 2 && x <= spot.x + spot.width + 2 && y >= spot.y
                && y <= spot.y + spot.height
                && (!best || spot.width * spot.height <= best.width * best.height))
                best = spot;
        return best;
    }

    /* Undefined on the axis, and on the row that quiet nodes share. */
    laneAt(y: number): number | undefined {
        const row = this.layout?.rows.find(({ top, height }) => y >= top && y < top + height);
        return row?.lanes.length === 1 ? row.lanes[0].id : undefined;
    }

    get isFolded(): boolean {
        return this.layout?.rows.some((row) => row.kind === 'folded') ?? false;
    }
}
