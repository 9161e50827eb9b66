/* SPDX-License-Identifier: Apache-2.0 */
/* Mouse, touchpad and fingers on the chart: zoom, move, point and choose. */
import type { Chart } from './chart';
import { element } from './element';
import type { Scene } from './scene';

const CLICK_MOVES = 5; /* pixels that a finger or a mouse may move in a click */
const LINE = 20; /* pixels of a wheel that counts in lines */

export class Pointer {
    readonly tip = element('div', 'tip');
    private readonly down = new Map<number, { x: number; y: number }>();
    private moved = 0;

    constructor(private readonly chart: Chart, private readonly scroller: HTMLElement,
                private readonly scene: Scene, private readonly unfold: () => void) {
        const { canvas } = chart;
        this.tip.hidden = true;
        canvas.addEventListener('wheel', (event) => { this.wheel(event); }, { passive: false });
        canvas.addEventListener('pointerdown', (event) => { this.press(event); });
        canvas.addEventListener('pointermove', (event) => { this.move(event); });
        canvas.addEventListener('pointerup', (event) => { this.release(event, true); });
        canvas.addEventListener('pointercancel', (event) => { this.release(event, false); });
        canvas.addEventListener('pointerleave', () => { this.tip.hidden = true; });
        canvas.addEventListener('dblclick', (event) => {
            this.scene.window.zoom(0.25, this.timeAt(event));
        });
    }

    private place(event: MouseEvent): { x: number; y: number } {
        const box = this.chart.canvas.getBoundingClientRect();
        return { x: event.clientX - box.left, y: event.clientY - box.top };
    }

    private timeAt(event: MouseEvent): number {
        return this.chart.scale.time(this.place(event).x);
    }

    private wheel(event: WheelEvent): void {
        event.preventDefault();
        const { window } = this.scene;
        const unit = event.deltaMode ? LINE : 1;
        if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
            window.pan((event.deltaX || event.deltaY) * unit / this.chart.canvas.clientWidth);
            return;
        }
        /* A pinch on a touchpad arrives as a wheel with the control key, and smaller steps. */
        const speed = event.ctrlKey ? 100 : 400;
        const power = Math.max(-1, Math.min(1, event.deltaY * unit / speed));
        window.zoom(Math.exp(power), this.timeAt(event));
    }

    private press(event: PointerEvent): void {
        this.down.set(event.pointerId, this.place(event));
        this.moved = 0;
    }

    private move(event: PointerEvent): void {
        const now = this.place(event);
        const before = this.down.get(event.pointerId);
        if (!before) {
            this.showTip(event, now);
            return;
        }
        if (this.down.size === 2)
            this.pinch(event.pointerId, before, now);
        else
            this.drag(event, before, now);
        this.down.set(event.pointerId, now);
    }

    private drag(event: PointerEvent, before: { x: number; y: number },
                 now: { x: number; y: number }): void {
        this.moved += Math.abs(now.x - before.x) + Math.abs(now.y - before.y);
        if (this.moved <= CLICK_MOVES)
            return;
        if (!this.chart.canvas.hasPointerCapture(event.pointerId))
            this.chart.canvas.setPointerCapture(event.pointerId);
        this.tip.hidden = true;
        const { scale } = this.chart;
        this.scene.window.pan((before.x - now.x) / (scale.right - scale.left));
        if (event.pointerType === 'mouse')
            this.scroller.scrollTop += before.y - now.y;
    }

    /* Two fingers: what is below the resting one stays there. */
    private pinch(id: number, before: { x: number }, now: { x: number }): void {
        this.moved = Infinity;
        for (const [other, rest] of this.down) {
            const [old, distance] = [Math.abs(before.x - rest.x), Math.abs(now.x - rest.x)];
            if (other !== id && old > 8 && distance > 8)
                this.scene.window.zoom(old / distance, this.chart.scale.time(rest.x));
        }
    }

    private release(event: PointerEvent, ended: boolean): void {
        const pressed = this.down.delete(event.pointerId);
        if (!ended || !pressed || this.moved > CLICK_MOVES)
            return;
        const { x, y } = this.place(event);
        const spot = this.chart.spotAt(x, y);
        if (spot?.unfold)
            this.unfold();
        else if (spot && spot.record >= 0 && spot.words)
            this.scene.choose(spot.record);
        else
            this.scene.seek?.(this.timeAt(event), this.chart.laneAt(y));
    }

    private showTip(event: PointerEvent, now: { x: number; y: number }): void {
        const spot = event.pointerType === 'mouse' ? this.chart.spotAt(now.x, now.y) : null;
        this.tip.hidden = !spot?.words;
        this.chart.canvas.style.cursor = spot ? 'pointer' : '';
        if (!spot?.words)
            return;
        this.tip.textContent = spot.words;
        this.tip.style.left = `${String(Math.min(event.clientX + 12, innerWidth - 320))}px`;
        this.tip.style.top = `${String(event.clientY + 18)}px`;
    }
}
