/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the text in which a trace records a config. */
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
export function readSettings(text: string): Map<string, string> {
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
