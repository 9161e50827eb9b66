/* SPDX-License-Identifier: Apache-2.0 */
/* The strip above the chart: the whole run, small, with a frame around what is in view. */
import { Pen } from './pen';
import { Scale, type Scene } from './scene';
import type { ColorName } from './theme';

const HEIGHT = 40;
const LED: [what: string, color: ColorName][] = [['leads', 'lead'], ['would_lead', 'lead'],
    ['also_leads', 'alarm']];

export class Overview {
    private readonly pen: Pen;

    /* leftOf: where the chart's lanes begin, so that both stand below each other. */
    constructor(readonly canvas: HTMLCanvasElement, private readonly scene: Scene,
                private readonly leftOf: () => number) {
        this.pen = new Pen(canvas);
        const move = (event: PointerEvent) => {
            if (event.buttons & 1)
                this.center(event.clientX - canvas.getBoundingClientRect().left);
        };
        canvas.addEventListener('pointerdown', (event) => {
            canvas.setPointerCapture(event.pointerId);
            move(event);
        });
        canvas.addEventListener('pointermove', move);
    }

    refresh(): void {
        this.pen.refresh();
    }

    draw(): void {
        const { run, window } = this.scene;
        const left = this.leftOf();
        const scale = new Scale(0, window.end, left, this.canvas.clientWidth);
        const pen = this.pen;
        pen.begin(this.canvas.clientWidth, HEIGHT);
        pen.fill('panel', left, 2, scale.right - left, HEIGHT - 4);
        pen.text(left > 74 ? 'Whole run' : 'All', 10, HEIGHT / 2, left, { color: 'faint',
            small: true });
        this.drawLeaders(scale);
        if (run.failedAt !== null)
            pen.fill('alarm', scale.x(run.failedAt) - 1, 2, 2, HEIGHT - 4);
        for (const record of this.scene.found.slice(0, 2000))
            pen.fill('found', scale.x(run.time[record]) - 1, HEIGHT - 6, 2, 4);
        this.drawFrame(scale);
    }

    private drawLeaders(scale: Scale): void {
        const { run } = this.scene;
        const faults = run.lanes.find((lane) => lane.kind === 'faults');
        let last = -Infinity;
        for (const span of faults ? run.spansOf(faults.id).all : []) {
            const x = scale.x(span.from);
            if (x - last < 1)
                continue;
            this.pen.fill('ink', x, 3, 1.5, 5);
            last = x;
        }
        const height = Math.min(5, (HEIGHT - 16) / Math.max(1, run.members.length));
        run.members.forEach((lane, i) => {
            const spans = run.spansOf(lane.id).all;
            for (const [what, color] of LED)
                for (const span of spans.filter((one) => one.what === what)) {
                    const x = scale.x(span.from);
                    this.pen.fill(color, x, 10 + i * height, Math.max(1, scale.x(span.to) - x),
                                  Math.max(1, height - 1));
                }
        });
    }

    private drawFrame(scale: Scale): void {
        const { window } = this.scene;
        const from = scale.x(window.from);
        const width = Math.max(4, scale.x(window.to) - from);
        this.pen.context.globalAlpha = 0.6;
        this.pen.fill('paper', scale.left, 2, from - scale.left, HEIGHT - 4);
        this.pen.fill('paper', from + width, 2, scale.right - from - width, HEIGHT - 4);
        this.pen.context.globalAlpha = 1;
        this.pen.frame('ink', from, 1, width, HEIGHT - 2);
    }

    /* Bring the time at this place into the middle of the chart. */
    private center(x: number): void {
        const { window } = this.scene;
        const left = this.leftOf();
        const time = (x - left) / (this.canvas.clientWidth - left) * window.end;
        window.show(time - window.span / 2, time + window.span / 2);
    }
}
