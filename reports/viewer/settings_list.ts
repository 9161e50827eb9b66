/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the settings that members were started with. Those that differ between their configs stand
 * first, then those that differ from the defaults. */
import { element } from './element';
import { exactDurationText } from './time_text';

/* A quoted text, a sign, or a plain value. */
const TOKEN = /"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[{}[\]]|, ?|: |(?:(?!: )[^{}[\],"])+/g;

function valueText(token: string): string {
    const [, digits, unit] = /^(\d+)(ns|ppm)$/.exec(token) ?? [];
    return !unit ? token
        : unit === 'ns' ? exactDurationText(BigInt(digits)) : String(Number(digits) / 1e6);
}

function unquoted(text: string): string {
    return /^'.+'$/.test(text) ? text.slice(1, -1).replaceAll("''", "'") : text;
}

/* Read a mapping such as {lease_ttl: 15000000000ns, thresholds: {failed_components: 2}}. What
 * stands inside another mapping gets a name such as `thresholds.failed_components`. A list is one
 * value. */
function readSettings(text: string): Map<string, string> {
    const found = new Map<string, string>();
    const path: string[] = [];
    let [part, lists] = ['', 0]; /* the key or value so far, and how deep it is in lists */
    for (const [token] of text.matchAll(TOKEN)) {
        lists += Number(token === '[') - Number(token === ']');
        if (lists > 0 || !/^([{},]|: )/.test(token)) {
            part += valueText(token);
            continue;
        }
        if (token === '{')
            path.push('');
        else if (token === ': ')
            path[path.length - 1] = unquoted(part);
        else if (part)
            found.set(path.join('.'), unquoted(part));
        if (token === '}')
            path.pop();
        part = '';
    }
    return found;
}

export function settingsList(configs: Record<string, string>,
                             defaults: string | undefined): HTMLElement | null {
    const all = Object.entries(configs).map(([name, text]) =>
        ({ name: name || 'at first', values: readSettings(text) }));
    const keys = [...new Set(all.flatMap((config) => [...config.values.keys()]))];
    if (!keys.length)
        return null;
    const list = element('dl', 'settings');
    const differs = (key: string) => new Set(all.map((one) => one.values.get(key))).size > 1;
    const usual = defaults ? readSettings(defaults) : all[0].values;
    const kindOf = (key: string) =>
        differs(key) ? 'differs' : all[0].values.get(key) !== usual.get(key) ? 'changed' : '';
    const ofKind = (kind: string) => keys.filter((key) => kindOf(key) === kind);
    for (const key of ['differs', 'changed', ''].flatMap(ofKind)) {
        const text = differs(key)
            ? all.map((one) => `${one.name}: ${one.values.get(key) ?? '–'}`).join(', ')
            : all[0].values.get(key) ?? '';
        list.append(element('dt', '', key), element('dd', kindOf(key), text));
    }
    return list;
}
