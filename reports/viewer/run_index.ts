/* SPDX-License-Identifier: Apache-2.0 */
/* A run, prepared so that drawing and searching need not look at every record. All times count from
 * the run's beginning. A step that has left no record, such as the end of a lease, gets a stand-in
 * with an index from `count` on. Compare indices by `numberOf`, which puts those in their place. */
import type { Lane, Part, Payloads, RunData, Span, Step } from './report_data';
import { timeText } from './time_text';
import { readTraffic, type Transfer } from './traffic';

/* The first index in 0..count at which `isBehind` is true; it must be true from there on. */
export function firstIndex(count: number, isBehind: (i: number) => boolean): number {
    let low = 0;
    let high = count;
    while (low < high) {
        const middle = (low + high) >> 1;
        if (isBehind(middle))
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

/* The spans of a lane in the order of their beginning. */
export class SpanList {
    private readonly reach: number[] = []; /* the latest end of the spans up to here */

    constructor(readonly all: Span[]) {
        let latest = -Infinity;
        for (const span of all)
            this.reach.push(latest = Math.max(latest, span.to));
    }

    /* Those that overlap from..to. */
    between(from: number, to: number): Span[] {
        const found = [];
        for (let i = firstIndex(this.all.length, (k) => this.reach[k] >= from);
            i < this.all.length && this.all[i].from <= to; i++)
            if (this.all[i].to >= from)
                found.push(this.all[i]);
        return found;
    }
}

/* Spans that are drawn as a thin line, beside which the words of their first event stand. */
const WORDLESS = new Set(['up', 'ill', 'slow']);

export const HEADLINE = 3; /* the greatest weight of a record; 0: traffic */

export class Run {
    readonly count: number;
    readonly time: Float64Array;
    readonly lane: Int16Array;
    readonly weight: Uint8Array;
    readonly cause: Int32Array;
    readonly lanes: Lane[];
    readonly members: Lane[];
    readonly steps: Step[];
    readonly ended: number;
    readonly shown: number;
    readonly failedAt: number | null;
    readonly everywhere: SpanList;
    readonly told: Set<number>; /* records whose words stand in a bar */
    readonly twoLead: { from: number; to: number }[]; /* when two members led at once */
    readonly traffic: Transfer[];
    readonly messages: Transfer[]; /* those between two lanes, in the order of their ends */
    readonly delayed: Transfer[];
    readonly lostItems: Set<number>; /* the records that acknowledged them */
    private readonly standIns: Step[];
    private unpacked: Promise<Payloads> | null = null;
    private readonly spans = new Map<number, SpanList>();
    private readonly atLeast: Int32Array[]; /* for each weight: the records that have it or more */
    private damage: Set<number> | null = null;
    private effectStart: Int32Array | null = null;
    private effectOf: Int32Array | null = null;
    private trace: Promise<string> | null = null;
    private lineStart: number[] = [];

    /* readLines: unpacks a part of the run, when somebody asks for it. */
    constructor(readonly data: RunData,
                readonly readLines: (part: Part) => Promise<string>) {
        const { records, began } = data;
        this.count = records.time.length;
        const extra = data.steps.filter((step) => step.record < 0);
        this.time = Float64Array.from(records.time.concat(extra.map((step) => step.time)),
                                      (t) => t - began);
        this.lane = Int16Array.from(records.lane.concat(extra.map((step) => step.lane)));
        this.weight = Uint8Array.from(records.weight.concat(extra.map(() => HEADLINE)));
        this.cause = Int32Array.from(records.cause.concat(extra.map(() => -1)));
        this.lanes = data.lanes;
        this.members = data.lanes.filter((lane) => lane.kind === 'member');
        this.steps = data.steps.map((step) => {
            const crash = data.spans.find(({ what, record = -1 }) =>
                what === 'down' && step.record >= 0 && this.cause[record] === step.record);
            return { ...step, time: step.time - began,
                record: step.record < 0 ? this.count + extra.indexOf(step) : step.record,
                more: [crash?.more, step.more].filter(Boolean).join(', ') };
        });
        this.ended = data.ended - began;
        this.shown = Math.max(data.shown - began, this.ended, 1);
        this.failedAt = data.failed ? data.failed.time - began : null;
        const spans = data.spans.map((s) => ({ ...s, from: s.from - began, to: s.to - began }));
        this.told = new Set(spans.filter((span) => !WORDLESS.has(span.what))
            .map((span) => span.record ?? -1));
        this.everywhere = new SpanList(spans.filter((span) => span.lane === undefined));
        for (const lane of data.lanes)
            this.spans.set(lane.id, new SpanList(spans.filter((span) => span.lane === lane.id)));
        this.traffic = readTraffic(data);
        this.messages = this.traffic.filter((one) => one.isMessage && one.from >= 0 && one.to >= 0)
            .sort((a, b) => a.ended - b.ended);
        this.delayed = this.messages.filter((one) => one.fate === 'delayed');
        this.standIns = this.steps.filter((step) => !this.isRecorded(step.record));
        this.lostItems = new Set(data.latencies.rows
            .filter((row) => row[3] === 'lost' && row[0] >= 0).map((row) => row[0]));
        this.twoLead = this.findTwoLeaders();
        this.atLeast = [0, 1, 2, HEADLINE].map((least) => {
            const found: number[] = [];
            for (let i = 0; i < this.count; i++)
                if (this.weight[i] >= least)
                    found.push(i);
            for (const { record, time } of this.standIns)
                found.splice(firstIndex(found.length, (k) => this.time[found[k]] > time), 0,
                             record);
            return Int32Array.from(found);
        });
    }

    private findTwoLeaders(): { from: number; to: number }[] {
        const found: { from: number; to: number }[] = [];
        const spans = this.members.flatMap((lane) => this.spansOf(lane.id).all)
            .filter((span) => span.what === 'also_leads').sort((a, b) => a.from - b.from);
        for (const { from, to } of spans) {
            const last = found.at(-1);
            if (last && from <= last.to)
                last.to = Math.max(last.to, to);
            else
                found.push({ from, to });
        }
        return found;
    }

    spansOf(lane: number): SpanList {
        return this.spans.get(lane) ?? new SpanList([]);
    }

    isRecorded(i: number): boolean {
        return i < this.count;
    }

    /* The number of a record in the trace, from 1. That of a stand-in lies between two. */
    numberOf(i: number): number {
        if (!this.isRecorded(i))
            return this.numberOf(this.recordAt(this.time[i])) + 0.5;
        return this.data.records.number?.[i] ?? i + 1;
    }

    /* The record with this number, or the next one that the report has; -1: none. */
    withNumber(number: number): number {
        const i = firstIndex(this.count, (k) => this.numberOf(k) >= number);
        return this.standIns.find(({ record }) => this.numberOf(record) === number)?.record
            ?? (i < this.count ? i : -1);
    }

    /* A time as text; span: how much time is in view. */
    timeText(time: number, span: number): string {
        return timeText(time, span, this.shown);
    }

    words(i: number): string {
        if (!this.isRecorded(i))
            return this.standIns[i - this.count].words;
        const words = this.data.records.texts[this.data.records.words[i]] ?? '';
        return this.lostItems.has(i) ? `${words} · later lost` : words;
    }

    /* Whether its words name files in backquotes. Those of other records may be a program's. */
    isDamage(i: number): boolean {
        this.damage ??= new Set(this.data.programs?.files.rows
            .filter((row) => row[1] === 'damaged').map((row) => row[0]));
        return this.damage.has(i);
    }

    /* The records from..to of at least this weight: a part of a sorted list, not copied. */
    between(from: number, to: number, least: number): Int32Array {
        const list = this.atLeast[least];
        return list.subarray(firstIndex(list.length, (k) => this.time[list[k]] >= from),
                             firstIndex(list.length, (k) => this.time[list[k]] > to));
    }

    /* The messages that end in from..to. */
    messagesBetween(from: number, to: number): Transfer[] {
        const all = this.messages;
        return all.slice(firstIndex(all.length, (k) => all[k].ended >= from),
                         firstIndex(all.length, (k) => all[k].ended > to));
    }

    nodeOf(i: number): string {
        return this.lanes.find((lane) => lane.id === this.lane[i])?.name ?? '';
    }

    /* The last record at or before a time, or else the first. */
    recordAt(time: number): number {
        return Math.max(0, firstIndex(this.count, (i) => this.time[i] > time) - 1);
    }

    /* The record at which the run went wrong, or else ended. */
    decisive(): number {
        return this.steps.filter((step) => step.hot).at(-1)?.record
            ?? this.recordAt(this.failedAt ?? this.ended);
    }

    faultsBetween(from: number, to: number): Span[] {
        return this.spansOf(this.lanes[0].id).between(from, to);
    }

    /* The last fault that began before a time. */
    lastFault(before: number): Span | undefined {
        return this.spansOf(this.lanes[0].id).all.filter((span) => span.from < before).at(-1);
    }

    /* The record of the first unusual log line or unsuccessful operation from a time on. */
    firstTrouble(since: number): number | undefined {
        const failed = this.data.latencies.rows.filter((row) => row[3] !== 'ok');
        return [...this.data.unusual ?? [], ...failed.map((row) => row[0])]
            .filter((record) => this.time[record] >= since).sort((a, b) => a - b).at(0);
    }

    /* The records of the steps and the faults. */
    landmarks(): number[] {
        return [...this.steps, ...this.spansOf(this.lanes[0].id).all]
            .map((one) => one.record ?? -1).filter((record) => record >= 0);
    }

    async payloads(): Promise<Payloads> {
        this.unpacked ??= this.readLines('payloads').then((text) => JSON.parse(text) as Payloads);
        return this.unpacked;
    }

    /* The causes of a record, the nearest first. */
    causes(i: number): number[] {
        const chain = [];
        for (let c = this.cause[i] ?? -1; c >= 0 && c < i; c = this.cause[i]) {
            chain.push(c);
            i = c;
        }
        return chain;
    }

    /* The records that a record has caused, in their order. */
    effects(i: number): Int32Array {
        if (!this.effectStart || !this.effectOf)
            [this.effectStart, this.effectOf] = this.sortByCause();
        return this.effectOf.subarray(this.effectStart[i], this.effectStart[i + 1]);
    }

    private sortByCause(): [Int32Array, Int32Array] {
        const start = new Int32Array(this.count + 2);
        for (const cause of this.cause)
            if (cause >= 0)
                start[cause + 2]++;
        for (let i = 2; i < start.length; i++)
            start[i] += start[i - 1];
        const sorted = new Int32Array(start[this.count + 1]);
        for (let i = 0; i < this.count; i++)
            if (this.cause[i] >= 0)
                sorted[start[this.cause[i] + 1]++] = i;
        return [start, sorted];
    }

    /* The record as it stands in the trace. */
    async line(i: number): Promise<string> {
        const trace = await this.lines();
        return trace.slice(this.lineStart[i], this.lineStart[i + 1] - 1);
    }

    /* The records whose lines have a text, whatever its case. */
    async search(wanted: string): Promise<number[]> {
        const trace = (await this.lines()).toLowerCase();
        const found: number[] = [];
        for (let place = trace.indexOf(wanted); place >= 0;) {
            const line = firstIndex(this.lineStart.length, (i) => this.lineStart[i] > place) - 1;
            found.push(line);
            place = trace.indexOf(wanted, this.lineStart[line + 1]);
        }
        return found;
    }

    private async lines(): Promise<string> {
        this.trace ??= this.readLines('trace');
        const trace = await this.trace;
        if (!this.lineStart.length) {
            this.lineStart = [0];
            for (let end = trace.indexOf('\n'); end >= 0; end = trace.indexOf('\n', end + 1))
                this.lineStart.push(end + 1);
        }
        return trace;
    }
}
