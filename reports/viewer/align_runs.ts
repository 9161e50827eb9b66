/* SPDX-License-Identifier: Apache-2.0 */
/* Aligns two runs by what happened in them, not by when: the longest list of events that both have
 * in the same order. */
import { HEADLINE, type Run } from './run_index';

export const EVENTS_MAX = 1500; /* of each run: the table has their product */

export interface Pair {
    left: number; /* index of a record; -1: only the other run has this event */
    right: number;
}

/* What an event is, without how long something took, which always differs. */
export function essence(words: string): string {
    return words.replace(/\d+(\.\d+)? ?(ns|µs|ms|s|min)\b/g, '~');
}

function eventsOf(run: Run, least: number): number[] {
    return Array.from(run.between(0, run.ended, least).subarray(0, EVENTS_MAX));
}

/* For each pair of positions, how many events are common from there on. */
function commonLengths(left: string[], right: string[]): Uint16Array[] {
    const table = Array.from({ length: left.length + 1 },
                             () => new Uint16Array(right.length + 1));
    for (let i = left.length - 1; i >= 0; i--)
        for (let k = right.length - 1; k >= 0; k--)
            table[i][k] = left[i] === right[k] ? table[i + 1][k + 1] + 1
                : Math.max(table[i + 1][k], table[i][k + 1]);
    return table;
}

export function alignRuns(left: Run, right: Run): Pair[] {
    let least = 2; /* details come in any order */
    while (least < HEADLINE && Math.max(left.between(0, left.ended, least).length,
                                        right.between(0, right.ended, least).length) > EVENTS_MAX)
        least++;
    const [a, b] = [eventsOf(left, least), eventsOf(right, least)];
    const [first, second] = [a.map((i) => essence(left.words(i))),
        b.map((i) => essence(right.words(i)))];
    const common = commonLengths(first, second);
    const pairs: Pair[] = [];
    for (let i = 0, k = 0; i < a.length || k < b.length;) {
        if (i < a.length && k < b.length && first[i] === second[k])
            pairs.push({ left: a[i++], right: b[k++] });
        else if (k === b.length || (i < a.length
            && (common[i + 1][k] - common[i][k + 1] || right.time[b[k]] - left.time[a[i]]) >= 0))
            pairs.push({ left: a[i++], right: -1 });
        else
            pairs.push({ left: -1, right: b[k++] });
    }
    return pairs;
}

/* The first event that only one of the runs has; -1: none. */
export function firstDifference(pairs: Pair[]): number {
    return pairs.findIndex((pair) => pair.left < 0 || pair.right < 0);
}
