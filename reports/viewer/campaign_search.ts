/* SPDX-License-Identifier: Apache-2.0 */
/* What a fuzzing campaign has tried, and how its coverage grew. */
import { element, shape } from './element';
import type { Search } from './report_data';

const [LEFT, RIGHT, TOP, BOTTOM] = [56, 550, 24, 170];

function label(x: number, y: number, anchor: string, text: string): SVGElement {
    return shape('text', { x, y, 'text-anchor': anchor }, document.createTextNode(text));
}

export function growthPlot({ growth }: Search): SVGElement {
    const [runs, behaviors] = growth[growth.length - 1];
    const points = growth.map(([x, y]) => [LEFT + x / (runs || 1) * (RIGHT - LEFT),
        BOTTOM - y / (behaviors || 1) * (BOTTOM - TOP)].join(','));
    return shape('svg', { class: 'growth', viewBox: '0 0 560 194', role: 'img',
        'aria-label': `${String(behaviors)} distinct behaviors after ${String(runs)} runs` },
    shape('polyline', { class: 'axes', points: [LEFT, TOP, LEFT, BOTTOM, RIGHT, BOTTOM].join() }),
    shape('polyline', { class: 'curve', points: points.join(' ') }),
    label(LEFT, TOP - 10, 'start', 'distinct behaviors'),
    label(LEFT - 6, TOP + 4, 'end', behaviors.toLocaleString('en')),
    label(LEFT - 6, BOTTOM + 4, 'end', '0'),
    label(RIGHT, BOTTOM + 18, 'end', `run ${runs.toLocaleString('en')}`));
}

export function faultTable({ faults }: Search): HTMLElement {
    const row = (tag: 'td' | 'th', ...cells: (number | string)[]): HTMLElement =>
        element('tr', '', ...cells.map((cell) => element(tag, '', String(cell))));
    return element('table', '', row('th', 'Kind', 'Added', 'Had an effect'),
                   ...faults.map((one) => row('td', one.kind, one.added, one.effective)));
}
