/* SPDX-License-Identifier: Apache-2.0 */
/* Two runs side by side. Events that both have stand beside each other; the first one that only one
 * of them has, or that comes at another time, is marked. */
import { allRunsLink, link, type View } from './address';
import { alignRuns, essence, EVENTS_MAX, firstDifference, type Pair } from './align_runs';
import { Chart } from './chart';
import { button, element, expand } from './element';
import { runName } from './report_data';
import type { Run } from './run_index';
import type { Scene } from './scene';
import { watchTheme } from './theme';
import { TimeWindow } from './time_window';

const SAME_SHOWN = 3; /* equal events around a difference; the others are folded */

interface Side {
    run: Run;
    index: number; /* in the report */
}

function cell(side: Side, record: number, className: string): HTMLElement {
    if (record < 0)
        return element('td', `${className} missing`, '—');
    const a = element('a', '', element('time', '', side.run.timeText(side.run.time[record], 20e9)),
                      side.run.words(record));
    a.href = link({ run: String(side.index), event: String(side.run.numberOf(record)) });
    return element('td', className, a);
}

/* The line that stands for equal events that are not shown. */
function foldedLine(lines: HTMLElement[], opened: () => void): HTMLElement {
    const cell = element('td', 'folded');
    cell.colSpan = 2;
    const line = element('tr', '', cell);
    cell.append(button('more', () => { expand(line, lines); opened(); },
                       `${String(lines.length)} events are the same`));
    return line;
}

function differencesTable(left: Side, right: Side, pairs: Pair[], view: View): HTMLElement {
    const first = firstDifference(pairs);
    const differs = pairs.map((pair) => pair.differs);
    const isNear = (i: number) => differs.slice(Math.max(0, i - SAME_SHOWN), i + SAME_SHOWN + 1)
        .some(Boolean);
    const body = element('tbody');
    let same: HTMLElement[] = [];
    const flush = (end: number) => {
        const name = String(end);
        body.append(...same.length > SAME_SHOWN && !view.isOpen(name)
            ? [foldedLine(same, () => { view.setOpen(name, true); })] : same);
        same = [];
    };
    pairs.forEach((pair, i) => {
        const kind = i === first ? 'first' : differs[i] ? 'differs' : '';
        const line = element('tr', kind, cell(left, pair.left, ''), cell(right, pair.right, ''));
        if (first < 0 || !isNear(i)) {
            same.push(line);
            return;
        }
        flush(i);
        body.append(line);
    });
    flush(pairs.length);
    const head = element('tr');
    for (const { run } of [left, right])
        head.append(element('th', '', runName(run.data)));
    return element('table', 'pairs', element('thead', '', head), body);
}

/* A run as a small chart; both have one scale. */
class SmallRun {
    readonly root: HTMLElement;
    private readonly chart: Chart;

    constructor(side: Side, end: number, different: number) {
        const window = new TimeWindow(end, () => undefined);
        const scene: Scene = { run: side.run, window, chosen: -1, pointed: different, found: [],
            instant: -1, moment: null, choose: () => undefined };
        this.chart = new Chart(element('canvas', 'chart'), scene);
        const { data } = side.run;
        const title = element('a', data.mood, `${runName(data)}: ${data.title}`);
        title.href = link({ run: String(side.index) });
        this.root = element('section', 'small-run', element('h2', '', title), this.chart.canvas);
    }

    draw(): void {
        this.chart.refresh();
        this.chart.place();
        this.chart.draw();
    }
}

/* The records of a run that say the same as these words. */
function occurrences({ run }: Side, words: string): number[] {
    const wanted = essence(words);
    const matches = run.data.records.texts.map((text) => essence(text) === wanted);
    return run.data.records.words.flatMap((text, record) => matches[text] ? [record] : []);
}

/* What each run does next where they part; -1: nothing. */
function nextEvents(pairs: Pair[]): Pair {
    const first = firstDifference(pairs);
    const rest = first < 0 ? [] : pairs.slice(first);
    return { left: rest.find((pair) => pair.left >= 0)?.left ?? -1,
        right: rest.find((pair) => pair.right >= 0)?.right ?? -1 };
}

function describeDifference(left: Side, right: Side, pairs: Pair[]): string {
    const first = firstDifference(pairs);
    if (first < 0)
        return pairs.length < EVENTS_MAX ? 'Both have the same main events, in the same order.'
            : `Their first ${String(EVENTS_MAX)} main events are the same; no more were compared.`;
    const next = nextEvents(pairs);
    const timeOf = ({ run }: Side, record: number) => record < 0 ? Infinity : run.time[record];
    const [side, other, record] = timeOf(left, next.left) <= timeOf(right, next.right)
        ? [left, right, next.left] : [right, left, next.right];
    const at = ({ run }: Side, i: number) => run.timeText(run.time[i], 2e9);
    const words = side.run.words(record);
    const earlier = occurrences(side, words).filter((one) => one < record).length;
    const [own, others] = side === left ? ['left', 'right'] as const : ['right', 'left'] as const;
    const isPaired = pairs[first].left >= 0 && pairs[first].right >= 0;
    const counterpart = isPaired ? pairs[first][others] : occurrences(other, words).at(earlier);
    const isTaken = pairs.some((pair) => pair[others] === counterpart && pair[own] >= 0
        && pair[own] !== record);
    const [name, otherName] = [runName(side.run.data), runName(other.run.data)];
    const rest = counterpart === undefined
        ? earlier ? `more often in ${name} than in ${otherName}`
            : `only in ${name}, not in ${otherName}`
        : isTaken ? `in ${name}, but not at that point in ${otherName}`
            : `in ${name}. In ${otherName}, that comes at ${at(other, counterpart)}`
                + (isPaired ? '' : ', in another order');
    return `They differ first at ${at(side, record)}: “${words}” happens ${rest}.`;
}

export class ComparePage {
    readonly root = element('div', 'compare');
    private readonly small: SmallRun[];

    constructor(left: Side, right: Side, view: View) {
        const { signal } = view;
        const pairs = alignRuns(left.run, right.run);
        const next = nextEvents(pairs);
        const end = Math.max(left.run.shown, right.run.shown) * 1.02;
        this.small = [new SmallRun(left, end, next.left), new SmallRun(right, end, next.right)];
        this.root.append(
            element('header', '', allRunsLink(), element('h1', '', 'Two runs side by side'),
                    element('p', 'why', describeDifference(left, right, pairs))),
            element('div', 'small-runs', ...this.small.map((one) => one.root)),
            differencesTable(left, right, pairs, view));
        const draw = () => { this.open(); };
        watchTheme(draw, signal);
        addEventListener('resize', draw, { signal });
    }

    /* Draw the charts. The page must be in the document. */
    open(): void {
        for (const one of this.small)
            one.draw();
    }
}
