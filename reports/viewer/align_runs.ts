/* SPDX-License-Identifier: Apache-2.0 */
/* Aligns two runs by what happened in them: the longest list of events that both have in the same
 * order. An event that repeats is paired with the one at the same time, if there is one. */
import { HEADLINE, type Run } from './run_index';

export const EVENTS_MAX = 1500; /* of each run: the table has their product */
/* Times are equal if they are this close. Another seed moves elections and timeouts a little. */
const NEAR = { sameSeed: 0.1e9, otherSeed: 2e9 };

export interface Pair {
    left: number; /* index of a record; -1: only the other run has this event */
    right: number;
    differs?: boolean; /* only one run has it, or its times are apart by a new amount */
}

/* What an event is, without how long something took, which always differs. */
export function essence(words: string): string {
    return words.replace(/\d+(\.\d+)? ?(ns|µs|ms|s|min)\b/g, '~');
}

function eventsOf(run: Run, least: number): number[] {
    return Array.from(run.between(0, run.ended, least).subarray(0, EVENTS_MAX))
        .filter((event) => run.isRecorded(event));
}

/* For each pair of positions, the worth of the best pairs from there on. */
function bestWorths(rows: number, columns: number,
                    worth: (i: number, k: number) => number): Uint16Array[] {
    const table = Array.from({ length: rows + 1 }, () => new Uint16Array(columns + 1));
    for (let i = rows - 1; i >= 0; i--)
        for (let k = columns - 1; k >= 0; k--)
            table[i][k] = Math.max(table[i + 1][k + 1] + worth(i, k), table[i + 1][k],
                                   table[i][k + 1]);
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
    const near = left.data.seed === right.data.seed ? NEAR.sameSeed : NEAR.otherSeed;
    const delay = (i: number, k: number) => right.time[b[k]] - left.time[a[i]];
    const worth = (i: number, k: number) =>
        first[i] !== second[k] ? 0 : Math.abs(delay(i, k)) <= near ? 3 : 2;
    const best = bestWorths(a.length, b.length, worth);
    const pairs: Pair[] = [];
    let known = 0; /* the last delay that was marked; later events often keep it */
    for (let i = 0, k = 0; i < a.length || k < b.length;) {
        if (i < a.length && k < b.length && worth(i, k)
            && best[i][k] === best[i + 1][k + 1] + worth(i, k)) {
            const differs = [0, known].every((one) => Math.abs(delay(i, k) - one) > near);
            known = differs ? delay(i, k) : known;
            pairs.push({ left: a[i++], right: b[k++], differs });
        } else if (k === b.length
            || (i < a.length && (best[i + 1][k] - best[i][k + 1] || delay(i, k)) >= 0)) {
            pairs.push({ left: a[i++], right: -1, differs: true });
        } else {
            pairs.push({ left: -1, right: b[k++], differs: true });
        }
    }
    return pairs;
}

/* -1: there is none. */
export function firstDifference(pairs: Pair[]): number {
    return pairs.findIndex((pair) => pair.differs);
}
