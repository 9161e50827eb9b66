/* SPDX-License-Identifier: Apache-2.0 */
/* Small charts for a line of text. Each is one shape, however many seeds there are. */
import { element, shape } from './element';

const WIDTH = 150;
const HEIGHT = 22;
const BINS = 25;

function chart(label: string, ...shapes: Node[]): HTMLElement {
    const svg = shape('svg', { viewBox: `0 0 ${String(WIDTH)} ${String(HEIGHT)}`, width: WIDTH,
        height: HEIGHT, role: 'img', 'aria-label': label }, ...shapes);
    const box = element('span', 'small-chart');
    box.title = label;
    box.append(svg);
    return box;
}

/* The largest of any number of values; 0 if there is none above it. */
function largest(values: number[]): number {
    return values.reduce((most, value) => Math.max(most, value), 0);
}

/* A strip with a place for each seed, red where it failed. Many seeds share a place, which is then
 * red up to the share of them that failed. */
export function seedStrip(failed: boolean[], label: string): HTMLElement {
    const places = Math.min(failed.length, WIDTH / 2);
    const [all, bad] = [new Array<number>(places).fill(0), new Array<number>(places).fill(0)];
    failed.forEach((one, i) => {
        const place = Math.floor(i * places / failed.length);
        all[place]++;
        bad[place] += Number(one);
    });
    const step = WIDTH / places;
    const width = step.toFixed(2);
    const path = bad.map((count, i) => {
        const height = count / all[i] * HEIGHT;
        return count ? `M${(i * step).toFixed(2)} ${String(HEIGHT)}h${width}`
            + `v-${Math.max(2, height).toFixed(1)}h-${width}z` : '';
    }).join('');
    return chart(label, shape('rect', { class: 'passed', width: WIDTH, height: HEIGHT, rx: 2 }),
                 shape('path', { class: 'failed', d: path }));
}

/* How often each value occurs: from 0 at the left to the largest at the right. */
export function distribution(values: number[], label: string): HTMLElement {
    const most = largest(values) || 1;
    const bins = new Array<number>(BINS).fill(0);
    for (const value of values)
        bins[Math.min(BINS - 1, Math.floor(value / most * BINS))]++;
    const highest = Math.max(...bins);
    const step = WIDTH / BINS;
    const path = bins.map((count, i) => {
        const height = count ? Math.max(2, count / highest * (HEIGHT - 2)) : 0;
        return count ? `M${String(i * step)} ${String(HEIGHT - 1)}h${String(step - 1)}`
            + `v-${height.toFixed(1)}h-${String(step - 1)}z` : '';
    }).join('');
    return chart(label, shape('rect', { class: 'base', y: HEIGHT - 1, width: WIDTH, height: 1 }),
                 shape('path', { class: 'bars', d: path }));
}
