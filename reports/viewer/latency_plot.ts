/* SPDX-License-Identifier: Apache-2.0 */
/* The latency and outcome of each client operation over the faults, on the lanes' time axis. */
import { element } from './element';
import { Pen } from './pen';
import type { LatencyRow } from './report_data';
import { Scale, type Scene } from './scene';
import { durationText } from './time_text';

const HEIGHT = 84;
const MARGIN = 8;
const REACH = 8; /* pixels from which a click selects a point */
const FASTEST = 1e5; /* ns; the axis is logarithmic */
/* In the order of drawing. Each outcome has its own shape, for readers who cannot tell colors. */
const OUTCOMES = [
    { name: 'ok', words: 'ok', sign: '●', color: 'good' },
    { name: 'fail', words: 'failed', sign: '■', color: 'faint' },
    { name: 'info', words: 'unknown', sign: '△', color: 'cut' },
    { name: 'lost', words: 'acknowledged, then lost', sign: '✕', color: 'alarm' },
] as const;

export class LatencyPlot {
    readonly root = element('section', 'latency');
    private readonly pen = new Pen(element('canvas'));
    private readonly cursor = element('div', 'cursor');
    private readonly rows: LatencyRow[];
    private readonly low: number; /* powers of ten */
    private readonly high: number;
    private scale = new Scale(0, 1, 0, 0);

    constructor(private readonly scene: Scene, private readonly axisOf: () => Scale) {
        const { rows, all } = scene.run.data.latencies;
        const { canvas } = this.pen;
        this.rows = rows;
        const powers = rows.map((row) => Math.log10(Math.max(FASTEST, row[2])));
        this.low = Math.floor(powers.reduce((a, b) => Math.min(a, b), Infinity));
        this.high = Math.ceil(powers.reduce((a, b) => Math.max(a, b), this.low + 1));
        const heading = element('h2', '', 'Operation latency',
                                all > rows.length ? ` (sampled from ${String(all)})` : '');
        for (const { name, words, sign, color } of OUTCOMES) {
            const count = rows.filter((row) => row[3] === name).length;
            const key = element('span', '', ` ${sign} ${count.toLocaleString('en')} ${words}`);
            key.style.color = `var(--${color})`;
            heading.append(count ? key : '');
        }
        canvas.role = 'img';
        canvas.ariaLabel = heading.textContent;
        canvas.addEventListener('click', (event) => {
            const record = this.nearest(event)?.[0] ?? -1;
            if (record >= 0)
                scene.choose(record, true);
            else
                scene.seek?.(this.scale.time(event.offsetX));
        });
        canvas.addEventListener('pointermove', (event) => {
            const row = this.nearest(event);
            canvas.title = row ? `${durationText(row[2])}  ${scene.run.words(row[0])}` : '';
        });
        this.root.hidden = !all;
        this.root.append(heading, canvas, this.cursor);
    }

    refresh(): void {
        this.pen.refresh();
        this.scale = new Scale(0, 1, 0, 0);
    }

    /* The points are drawn again only if the axis or the colors have changed. */
    draw(): void {
        const { run, instant } = this.scene;
        if (!this.rows.length)
            return;
        const axis = this.axisOf();
        const edges = ['from', 'to', 'left', 'right'] as const;
        /* The same edges may enclose an axis that is not to scale. */
        const inner = [0.25, 0.5, 0.75].map((part) => axis.from + part * (axis.to - axis.from));
        if (edges.some((edge) => axis[edge] !== this.scale[edge])
            || inner.some((time) => axis.x(time) !== this.scale.x(time))) {
            this.scale = axis;
            this.pen.begin(this.pen.canvas.clientWidth, HEIGHT);
            this.drawBackground();
            this.drawPoints();
        }
        this.cursor.hidden = !this.shows(run.time[instant]);
        this.cursor.style.left = `${String(this.scale.x(run.time[instant]))}px`;
    }

    private shows(time: number): boolean {
        return time >= this.scale.from && time <= this.scale.to;
    }

    private y(latency: number): number {
        const share = (Math.log10(Math.max(FASTEST, latency)) - this.low) / (this.high - this.low);
        return HEIGHT - MARGIN - share * (HEIGHT - 2 * MARGIN);
    }

    private nearest({ offsetX, offsetY }: MouseEvent): LatencyRow | undefined {
        let best;
        let least = REACH;
        for (const row of this.rows) {
            const distance = Math.hypot(this.scale.x(row[1]) - offsetX, this.y(row[2]) - offsetY);
            if (distance < least && this.shows(row[1]))
                [best, least] = [row, distance];
        }
        return best;
    }

    private drawBackground(): void {
        const { pen, scale, scene: { run } } = this;
        const step = Math.ceil((this.high - this.low) / 4);
        for (let power = this.low; power <= this.high; power += step) {
            const y = Math.round(this.y(10 ** power));
            pen.fill('rule', scale.left, y, scale.right, 1);
            pen.text((10 ** power > FASTEST ? '' : '≤') + durationText(10 ** power), 10, y,
                     scale.left, { color: 'faint', small: true });
        }
        run.spansOf(run.lanes[0].id).all.forEach((fault, i, all) => {
            if (fault.to < scale.from)
                return;
            const x = scale.x(Math.max(fault.from, scale.from));
            pen.fill('nobody', x, 0, scale.x(fault.to) - x, HEIGHT);
            if (this.shows(fault.from))
                pen.fill('cut', x, 0, 1, HEIGHT);
            pen.text(fault.words ?? '', x + 5, HEIGHT - 2 * MARGIN,
                     scale.x(all.at(i + 1)?.from ?? scale.to) - x - 8,
                     { color: 'cut', small: true, halo: true });
        });
    }

    private drawPoints(): void {
        const { pen, scale, scene: { run } } = this;
        const shown = this.rows.filter((row) => this.shows(row[1]));
        for (const { name, color } of OUTCOMES)
            for (const [, time, latency] of shown.filter((row) => row[3] === name)) {
                const [x, y] = [scale.x(time), this.y(latency)];
                if (name === 'ok')
                    pen.dot(color, x, y, this.rows.length > 1000 ? 1 : 2);
                else if (name === 'fail')
                    pen.fill(color, x - 2, y - 2, 4, 4);
                else if (name === 'info')
                    pen.line(color, 1.5, [[x, y - 3], [x + 3, y + 3], [x - 3, y + 3], [x, y - 3]]);
                else
                    pen.cross(color, x, y, 3);
            }
        for (const op of run.data.history.operations.filter((one) => one.blame === 'culprit'))
            if (this.shows(op.from))
                pen.frame('alarm', scale.x(op.from) - 6, this.y(op.to - op.from) - 6, 12, 12);
    }
}
