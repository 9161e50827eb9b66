/* SPDX-License-Identifier: Apache-2.0 */
/* The state of every node after an event, with the values that the event's step has changed. */
import { element } from './element';
import type { Run } from './run_index';

type Change = [number: number, node?: number, text?: string | null];
type State = Map<string, string>;

const NODES_SHOWN = 9;

const unpacked = new WeakMap<Run, Promise<Change[]>>();

function changesOf(run: Run): Promise<Change[]> {
    const changes = unpacked.get(run) ?? run.readLines('states').then((text) =>
        text.split('\n').slice(0, -1).map((line) => JSON.parse(line) as Change));
    unpacked.set(run, changes);
    return changes;
}

/* After the record with this number; null if the node is down. */
function stateOf(changes: Change[], node: number, number: number): State | null {
    const text = changes.filter((change) => change[1] === node && change[0] <= number).at(-1)?.[2];
    if (typeof text !== 'string')
        return null;
    return new Map(text.split('\n').filter(Boolean).map((line) => {
        const [name, ...value] = line.split('=');
        return [name, value.join('=')];
    }));
}

/* A value whose lines may break after commas. */
function breakable(value: string): (Node | string)[] {
    return value.split(',').flatMap((part, i) => i ? [',', element('wbr'), part] : [part]);
}

/* Null if the run has no states, as with real programs. selected: a lane that is looked at some
 * time after the record, whose changes are then not marked. */
export async function stateTable(run: Run, record: number,
                                 selected?: number): Promise<HTMLElement | null> {
    const changes = await changesOf(run);
    if (!changes.some((change) => change[2]))
        return null;
    const [first, last] = [changes[0][0], changes[changes.length - 1][0]];
    const number = run.numberOf(record);
    if (number < first || number > last)
        return element('p', 'faint', `Known only for records ${String(first)} to ${String(last)}.`);
    const cause = run.cause[record];
    const isEffect = run.time[cause] === run.time[record] && run.lane[cause] === run.lane[record];
    const step = selected !== undefined ? number + 1 : isEffect ? run.numberOf(cause) : number;
    const own = selected ?? run.lane[record];
    const nodes = run.members.flatMap((lane, i) => i < NODES_SHOWN || lane.id === own
        ? [{ lane, now: stateOf(changes, i, number), old: stateOf(changes, i, step - 1) }] : []);
    const table = element('table', 'states', element('tr', '', element('th'),
        ...nodes.map(({ lane, now }) =>
            element('th', lane.id === own ? 'own' : '', lane.name, now ? '' : ' (down)'))));
    const names = [...new Set(nodes.flatMap(({ now }) => [...now?.keys() ?? []]))];
    const states = nodes.flatMap(({ now, old }) => [now, old ?? now]);
    const common = names.filter((name) =>
        states.every((s) => s && s.get(name) === states[0]?.get(name)));
    for (const name of names.filter((one) => !common.includes(one)))
        table.append(element('tr', '', element('th', '', name), ...nodes.map(({ now, old }) => {
            const [value, before] = [now?.get(name) ?? '', old?.get(name) ?? ''];
            return !now || !old || !value || value === before
                ? element('td', '', ...breakable(value))
                : element('td', 'changed', element('del', '', ...breakable(before)), ' ',
                          ...breakable(value));
        })));
    const hidden = run.members.length - nodes.length;
    for (const name of common) {
        const cell = element('td', '', element('small', '', hidden ? 'these: ' : 'all: '),
                             ...breakable(states[0]?.get(name) ?? ''));
        cell.colSpan = nodes.length;
        table.append(element('tr', '', element('th', '', name), cell));
    }
    return element('div', 'wide', table,
                   hidden ? `For the other ${String(hidden)} nodes, select their events.` : '');
}
