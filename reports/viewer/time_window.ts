/* SPDX-License-Identifier: Apache-2.0 */
/* The part of a run that is in view. It moves smoothly, so that the eye can follow. */

const NARROWEST = 1000; /* ns */
const GLIDE_MS = 220;

export class TimeWindow {
    from = 0;
    to: number;
    private animation = 0;

    /* end: of the whole run, with what is shown behind it. changed: called after every move. */
    constructor(readonly end: number, private readonly changed: () => void) {
        this.to = end;
    }

    get span(): number {
        return this.to - this.from;
    }

    /* Show from..to, or the nearest that the run has. */
    show(from: number, to: number): void {
        cancelAnimationFrame(this.animation);
        this.set(from, to);
    }

    whole(): void {
        this.glide(0, this.end);
    }

    /* Change the span by a factor, so that `at` stays where it is. */
    zoom(factor: number, at = (this.from + this.to) / 2): void {
        const span = Math.min(this.end, Math.max(NARROWEST, this.span * factor));
        const share = (at - this.from) / this.span;
        this.show(at - span * share, at + span * (1 - share));
    }

    /* Move by a share of the span. */
    pan(share: number): void {
        this.show(this.from + this.span * share, this.to + this.span * share);
    }

    /* Bring a time into view, if it is not. */
    reveal(time: number): void {
        const margin = this.span * 0.04;
        if (time < this.from + margin || time > this.to - margin)
            this.glide(time - this.span / 2, time + this.span / 2);
    }

    glide(from: number, to: number): void {
        cancelAnimationFrame(this.animation);
        if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
            this.set(from, to);
            return;
        }
        const [oldFrom, oldTo] = [this.from, this.to];
        const begin = performance.now();
        const move = (now: number) => {
            const done = Math.min(1, Math.max(0, (now - begin) / GLIDE_MS));
            const eased = 1 - (1 - done) ** 3;
            this.set(oldFrom + (from - oldFrom) * eased, oldTo + (to - oldTo) * eased);
            if (done < 1)
                this.animation = requestAnimationFrame(move);
        };
        this.animation = requestAnimationFrame(move);
    }

    private set(from: number, to: number): void {
        const span = Math.min(this.end, Math.max(NARROWEST, to - from));
        this.from = Math.max(0, Math.min(from, this.end - span));
        this.to = this.from + span;
        this.changed();
    }
}
