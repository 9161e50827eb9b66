/* SPDX-License-Identifier: Apache-2.0 */
/* The messages and connection events of a run, and what became of each message. */
import type { NetworkRow, RunData } from './report_data';
import { durationText } from './time_text';

/* A message is delayed if it takes this much longer than the fastest tenth on its route. */
const DELAY_FACTOR = 5;
const DELAY_MARGIN = 20e6;
const BRIEF_LENGTH = 22;
const EVENTS: Record<string, string | undefined> = { opened: 'connection opened',
    closed: 'connection closed', refused: 'connection refused', reset: 'connection reset',
    half_closed: 'connection half-closed',
    timed_out: 'connection timed out', lost: 'packet without data (SYN, ACK, FIN or RST)' };

export interface Transfer {
    record: number;
    from: number; /* lanes; -1: it has none */
    to: number;
    route: string;
    sent: number;
    ended: number; /* equals `sent` if no record ends it */
    /* '': a connection event, or the other end is a built-in server, which has no records. */
    fate: 'delivered' | 'delayed' | 'lost' | 'in flight' | 'failed' | '';
    isMessage: boolean;
    drops: number;
    text: string;
    brief: string;
    protocol: string;
    size?: number;
    socket?: { connection: number; fromPort: number; toPort: number };
}

export function fateText({ fate, sent, ended }: Transfer): string {
    if (fate === 'delivered')
        return durationText(ended - sent);
    return fate === 'delayed' ? `delayed ${durationText(ended - sent)}` : fate;
}

function firstFate(row: NetworkRow, isBuiltIn: boolean): Transfer['fate'] {
    const [, kind, , , , , , latency = -1, drops] = row;
    if (latency >= 0)
        return drops ? 'delayed' : 'delivered';
    if (drops || kind === 'lost')
        return 'lost';
    if (kind === 'sent')
        return isBuiltIn ? '' : 'in flight';
    return ['refused', 'reset', 'timed_out'].includes(kind) ? 'failed' : '';
}

function briefOf(text: string): string {
    return text.length > BRIEF_LENGTH ? `${text.slice(0, BRIEF_LENGTH - 1)}…` : text;
}

function ofPrograms(data: RunData, names: Map<number, string>): Transfer[] {
    const members = new Map(data.lanes.filter((lane) => lane.kind === 'member')
        .map((lane) => [lane.name, lane.id]));
    const store = data.lanes.find((lane) => lane.kind === 'store')?.id ?? -1;
    return (data.programs?.network.rows ?? []).map((row) => {
        const [record, kind, peer, port, peerPort, connection, size, latency = 0, drops = 0,
            protocol = '', label = ''] = row;
        const lane = data.records.lane[record];
        const self = { lane, port, name: names.get(lane) ?? '' };
        const other = { lane: members.get(peer) ?? (peer === 'dns' ? -1 : store), port: peerPort,
            name: peer };
        const [from, to] = kind === 'received' ? [other, self] : [self, other];
        const sent = data.records.time[record] - data.began;
        const text = EVENTS[kind] ?? (label || `(${String(size)} bytes)`);
        return { record, from: from.lane, to: to.lane, route: `${from.name} → ${to.name}`, sent,
            ended: sent + Math.max(0, latency), fate: firstFate(row, !members.has(peer)), drops,
            isMessage: size !== undefined, text, brief: label && briefOf(label), size,
            protocol: protocol || (connection ? 'TCP' : 'UDP'),
            socket: { connection, fromPort: from.port, toPort: to.port } };
    });
}

function ofModels(data: RunData, names: Map<number, string>): Transfer[] {
    const { time, lane, cause } = data.records;
    return data.messages.map(({ record, to, lost, text = '', type }) => {
        const from = lane[cause[record]];
        return { record, from, to, route: `${names.get(from) ?? ''} → ${names.get(to) ?? ''}`,
            sent: time[cause[record]] - data.began, ended: time[record] - data.began,
            fate: lost ? 'lost' : 'delivered', isMessage: true, drops: 0, text,
            brief: type ?? text, protocol: '' };
    });
}

function markOverdue(transfers: Transfer[], end: number): void {
    const routes = new Map<string, Transfer[]>();
    for (const one of transfers)
        (routes.get(one.route) ?? routes.set(one.route, []).get(one.route))?.push(one);
    for (const route of routes.values()) {
        const latencies = Float64Array.from(route.filter((one) => one.fate === 'delivered'),
                                            (one) => one.ended - one.sent).sort();
        const limit = (latencies.at(latencies.length / 10) ?? 0) * DELAY_FACTOR + DELAY_MARGIN;
        const slowest = Math.max(limit, 2 * (latencies.at(-1) ?? Infinity));
        const stuck = new Set<number>(); /* connections: TCP delivers nothing after a loss */
        for (const one of route) {
            const connection = one.socket?.connection ?? 0;
            if (one.fate === 'delivered' && one.ended - one.sent > limit)
                one.fate = 'delayed';
            else if (one.fate === 'in flight'
                && (end - one.sent > slowest || stuck.has(connection)))
                one.fate = 'lost';
            if (one.fate === 'lost' && one.isMessage && connection)
                stuck.add(connection);
        }
    }
}

/* In the order of their records. */
export function readTraffic(data: RunData): Transfer[] {
    const names = new Map(data.lanes.map((lane) => [lane.id, lane.name]));
    const all = ofPrograms(data, names).concat(ofModels(data, names));
    markOverdue(all, data.ended - data.began);
    return all.sort((a, b) => a.record - b.record);
}
