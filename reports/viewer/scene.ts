/* SPDX-License-Identifier: Apache-2.0 */
/* What the parts of a run's page share: the run, the time in view, and what is chosen. */
import type { Run } from './run_index';
import type { TimeWindow } from './time_window';

export interface Scene {
    run: Run;
    window: TimeWindow;
    chosen: number; /* index of a record; -1: none */
    pointed: number; /* the record under the pointer in the list; -1: none */
    found: number[]; /* records that the search has found */
    choose: (record: number, reveal?: boolean) => void;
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
