/* SPDX-License-Identifier: Apache-2.0 */
/* The contents of the Logs, Network and Files views. */
import { decode } from './message_details';
import type { Programs, Rows } from './report_data';
import type { Run } from './run_index';
import type { Table } from './table_view';
import { fateText } from './traffic';

const STATES_MAX = 8; /* more values in one place of a log line are no states */

function count(number?: number): string {
    return number === undefined ? '' : String(number);
}

function omitted(table: Rows<unknown> | undefined, what: string): string {
    return !table || table.all === table.rows.length ? ''
        : `Left out: ${(table.all - table.rows.length).toLocaleString('en')} of `
            + `${table.all.toLocaleString('en')} ${what}, away from the steps and the end. `;
}

/* The wording of each line. Times, counters and identifiers all contain a digit, and are left out.
 * A number that mostly has one of a few values, such as a status, is a part of the wording. */
function wordings(lines: string[]): string[] {
    const numbered = /\b[^\W\d]*\d\w*/g;
    const parsed = lines.map((line) =>
        ({ shape: line.replace(numbered, '0'), numbers: line.match(numbered) ?? [] }));
    const shapes = new Map<string, { lines: number; counts: Map<string, number>[] }>();
    for (const { shape, numbers } of parsed) {
        const seen = shapes.get(shape)
            ?? { lines: 0, counts: numbers.map(() => new Map<string, number>()) };
        shapes.set(shape, seen);
        seen.lines++;
        numbers.forEach((one, i) => seen.counts[i].set(one, (seen.counts[i].get(one) ?? 0) + 1));
    }
    const kept = new Map([...shapes].map(([shape, seen]) => [shape, seen.counts.map((counts) =>
        counts.size <= Math.min(STATES_MAX, seen.lines / 2)
            || [...counts.values()].some((times) => times > seen.lines / 2))]));
    return parsed.map(({ shape, numbers }) =>
        [shape, ...numbers.filter((_, i) => kept.get(shape)?.[i])].join(' '));
}

function logs(run: Run, { logs: table }: Programs): Table {
    const unusual = new Set(run.data.unusual);
    const note = omitted(table, 'log lines');
    let patterns: string[] | undefined;
    return { name: 'Logs', columns: ['Node', 'Message'], records: table.rows.map((row) => row[0]),
        notable: unusual.size ? 'Unusual' : '',
        pattern: (i) => run.nodeOf(table.rows[i][0])
            + (patterns ??= wordings(table.rows.map((row) => row[1])))[i],
        omitted: note && `${note}“muster logs” prints them all.`,
        row: (i) => {
            const [record, text] = table.rows[i];
            return { lanes: [run.lane[record]], cells: [run.nodeOf(record), text],
                marks: unusual.has(record) ? 'unusual' : '', isNotable: unusual.has(record) };
        } };
}

function network(run: Run): Table {
    const { programs } = run.data;
    const limit = programs?.payload_limit ?? Infinity;
    const isCut = run.traffic.some(({ size = 0 }) => size > limit);
    const note = omitted(programs?.network, 'network events')
        + (isCut ? `Payloads may be cut after ${count(limit)} bytes. ` : '');
    return { name: 'Network', records: run.traffic.map((one) => one.record),
        columns: ['Route', 'Message', 'Delivery', ...programs ? ['Protocol', 'Bytes'] : []],
        notable: 'Problems', omitted: note && `${note}“muster export --pcapng” has the rest.`,
        hiddenText: programs && (async () => {
            const payloads = await run.payloads();
            return (record) => decode(payloads[record] ?? '');
        }),
        row: (i) => {
            const one = run.traffic[i];
            const isNotable = ['lost', 'delayed', 'failed'].includes(one.fate);
            return { lanes: [one.from, one.to], isNotable,
                marks: `${isNotable ? one.fate : ''} ${one.brief ? '' : 'minor'}`,
                cells: [one.route, one.text, fateText(one),
                    ...programs ? [one.protocol, count(one.size)] : []] };
        } };
}

/* The writes whose data a power failure has put at risk: those to a file that it has damaged, since
 * the last sync of that file. The text of the damage names the file, and often the first write. */
function unsyncedWrites(run: Run, rows: Programs['files']['rows']): Set<number> {
    const found = new Set<number>();
    rows.forEach(([damage, change, text], end) => {
        let name = change === 'damaged' && text.includes(' bytes')
            ? /`([^`]+)`/.exec(text)?.[1] : undefined;
        const since = Number(/ from ([\d.]+) s on/.exec(text)?.[1] ?? 0) * 1e9;
        const isFile = (path: string) => `/${path}`.endsWith(`/${name ?? ''}`);
        for (let i = end - 1; name && i >= 0 && run.time[rows[i][0]] >= since; i--) {
            const [record, what, paths] = rows[i];
            const [old, path = old] = what === 'renamed' ? paths.split(' -> ') : [paths];
            if (run.lane[record] !== run.lane[damage] || !isFile(path))
                continue;
            if (what === 'written')
                found.add(record);
            else
                name = what === 'renamed' ? old : undefined;
        }
    });
    return found;
}

function files(run: Run, { files: table }: Programs): Table {
    const unsynced = unsyncedWrites(run, table.rows);
    return { name: 'Files', columns: ['Node', 'Change', 'Path', 'Bytes'], notable: 'Hide writes',
        records: table.rows.map((row) => row[0]), omitted: omitted(table, 'file events'),
        row: (i) => {
            const [record, change, path, size] = table.rows[i];
            const isUnsynced = unsynced.has(record);
            return { lanes: [run.lane[record]], marks: isUnsynced ? 'unsynced' : change,
                isNotable: change !== 'written',
                cells: [run.nodeOf(record), isUnsynced ? 'unsynced write' : change,
                    path.replace(/(?<=^| -> )\/muster\/state\//g, ''), count(size)] };
        } };
}

export function runTables(run: Run): Table[] {
    const { programs } = run.data;
    if (programs)
        return [logs(run, programs), network(run), files(run, programs)];
    return run.traffic.length ? [network(run)] : [];
}
