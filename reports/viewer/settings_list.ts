/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the settings that members were started with. Those that differ between their configs stand
 * first, then those that differ from the defaults. */
import { element } from './element';
import { readSettings } from './settings_reader';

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
