/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the settings that members were started with. Those that differ between their configs stand
 * first. */
import { element } from './element';
import { durationText } from './time_text';

/* Read a mapping such as {lease_ttl: 15000000000ns, thresholds: {failed_components: 2}}. What
 * stands inside another mapping gets a name such as `thresholds.failed_components`. */
function readSettings(text: string): Map<string, string> {
    const found = new Map<string, string>();
    const path: string[] = [];
    for (const [, key, value, end] of text.matchAll(/([\w-]+): (?:('[^']*'|[^{},]*))|(\})/g)) {
        if (end)
            path.pop();
        else if (value)
            found.set([...path, key].join('.'), value.replace(/^'|'$/g, '')
                .replace(/^\d+(?=ns$)/, (ns) => durationText(Number(ns))).replace(/ns$/, ''));
        else
            path.push(key);
    }
    return found;
}

export function settingsList(configs: Record<string, string>): HTMLElement | null {
    const all = Object.entries(configs).map(([name, text]) =>
        ({ name: name || 'at first', values: readSettings(text) }));
    const keys = [...new Set(all.flatMap((config) => [...config.values.keys()]))];
    if (!keys.length)
        return null;
    const list = element('dl', 'settings');
    const differs = (key: string) => new Set(all.map((one) => one.values.get(key))).size > 1;
    for (const key of [...keys.filter(differs), ...keys.filter((one) => !differs(one))]) {
        const text = differs(key)
            ? all.map((one) => `${one.name}: ${one.values.get(key) ?? '–'}`).join(', ')
            : all[0].values.get(key) ?? '';
        list.append(element('dt', '', key), element('dd', differs(key) ? 'differs' : '', text));
    }
    return list;
}
