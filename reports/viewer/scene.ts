/* SPDX-License-Identifier: Apache-2.0 */
/* What the parts of a run's page share: the run, the time in view, and what is chosen. */
import { firstIndex, type Run } from './run_index';
import type { TimeWindow } from './time_window';

/* A lane at a time, which need not be that of a record. */
export interface Moment {
    lane: number;
    time: number;
}

export interface Scene {
    run: Run;
    window: TimeWindow;
    chosen: number; /* index of a record; -1: none */
    instant: number; /* the record that the tables follow; -1: none */
    moment: Moment | null; /* it is selected in place of a record */
    pointed: number; /* the record under the pointer in the list; -1: none */
    found: number[]; /* records that the search has found */
    choose: (record: number, reveal?: boolean) => void;
    seek?: (time: number, lane?: number) => void; /* move the instant, and choose no record */
}

/* Turns times into places on a canvas, and back. */
export class Scale {
    constructor(readonly from: number, readonly to: number, readonly left: number,
                readonly right: number) {}

    x(time: number): number {
        return this.left + (time - this.from) / (this.to - this.from) * (this.right - this.left);
    }

    time(x: number): number {
        return this.from + (x - this.left) / (this.right - this.left) * (this.to - this.from);
    }

    /* How long a distance is. */
    length(pixels: number): number {
        return pixels * (this.to - this.from) / (this.right - this.left);
    }
}

/* A scale on which the given times are about equally far apart, so that bursts become readable. */
export class EvenScale extends Scale {
    private readonly places: number[]; /* the x of each time */

    /* times: ascending, distinct, and at least two; the first and last are the ends of the view.
     * A gap beside one of `landmarks` keeps at least half of the width that it has to scale. */
    constructor(readonly times: number[], landmarks: Set<number>, left: number, right: number) {
        super(times[0], times[times.length - 1], left, right);
        let sum = 0;
        const sums = times.map((time, i) => {
            const isKept = landmarks.has(time) || landmarks.has(times[i - 1]);
            const share = (time - times[i - 1]) / (this.to - this.from);
            return i ? sum += Math.max(1, isKept ? share * (times.length - 1) : 0) : 0;
        });
        this.places = sums.map((one) => left + one / sum * (right - left));
    }

    override x(time: number): number {
        return time < this.from || time > this.to ? super.x(time)
            : interpolate(this.times, this.places, time);
    }

    override time(x: number): number {
        return interpolate(this.places, this.times, x);
    }
}

function interpolate(from: number[], to: number[], value: number): number {
    const i = firstIndex(from.length - 2, (k) => from[k + 1] > value);
    return to[i] + (value - from[i]) / (from[i + 1] - from[i]) * (to[i + 1] - to[i]);
}

/* A place that can be pointed at. */
export interface Spot {
    x: number;
    y: number;
    width: number;
    height: number;
    record: number;
    words: string;
    unfold?: boolean;
}
