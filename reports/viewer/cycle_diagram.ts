/* SPDX-License-Identifier: Apache-2.0 */
/* A forbidden cycle of transactions as a ring of arrows, beside the reason for each arrow. */
import { element, shape } from './element';
import type { Dependency } from './report_data';
import type { Scene } from './scene';

const RELATIONS = ['ww', 'wr', 'rw', 'real time'];
const NODE_RADIUS = 22;
const MARGIN = 28;

function drawRing(cycle: Dependency[]): SVGElement {
    const radius = Math.max(44, 16 * cycle.length);
    const center = radius + MARGIN;
    const step = 2 * Math.PI / cycle.length;
    const gap = (NODE_RADIUS + 4) / radius;
    const at = (angle: number, distance = radius) =>
        [center - distance * Math.cos(angle), center - distance * Math.sin(angle)];
    const label = (text: string, [x, y]: number[]) =>
        shape('text', { x, y }, document.createTextNode(text));
    const parts = cycle.flatMap((edge, i) => {
        const [cx, cy] = at(i * step);
        const tip = (i + 1) * step - gap;
        const base = tip - 9 / radius;
        const node = [shape('circle', { cx, cy, r: NODE_RADIUS }),
            label(`T${String(edge.from)}`, [cx, cy])];
        const middle = at((i + 0.5) * step, radius + 13);
        if (edge.to !== cycle[(i + 1) % cycle.length].from) /* the rest of a long cycle */
            return [...node, label('…', middle)];
        const arc = ['M', ...at(i * step + gap), 'A', radius, radius, 0, 0, 1, ...at(base)];
        const head = [at(tip), at(base, radius - 5), at(base, radius + 5)];
        return [...node, shape('path', { d: arc.join(' ') }),
            shape('polygon', { points: head.join(' ') }), label(RELATIONS[edge.relation], middle)];
    });
    return shape('svg', { width: 2 * center, height: 2 * center, 'aria-hidden': 'true' }, ...parts);
}

/* Empty unless the run has such a cycle. */
export function cycleDiagram({ run }: Scene): HTMLElement[] {
    const { cycle } = run.data.history;
    if (!cycle)
        return [];
    const reasons = cycle.map((edge) => element(
        'li', '', element('b', '', `T${String(edge.from)} before T${String(edge.to)}`),
        ` (${RELATIONS[edge.relation]}): ${run.words(edge.record)}`));
    return [element('div', 'cycle', drawRing(cycle), element('ul', '', ...reasons))];
}
