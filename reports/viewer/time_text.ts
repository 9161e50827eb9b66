/* SPDX-License-Identifier: Apache-2.0 */
/* Writes times and durations, which are in nanoseconds, for people. */

const MILLISECOND = 1e6;
const SECOND = 1e9;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;

/* A time of the run with so many digits behind the point; minutely: in minutes and seconds. */
function withDigits(time: number, digits: number, minutely: boolean): string {
    const seconds = time / SECOND;
    if (!minutely)
        return `${seconds.toFixed(digits)} s`;
    const scale = 10 ** digits;
    const all = Math.round(seconds * scale) / scale;
    const rest = (all % 60).toFixed(digits).padStart(digits ? digits + 3 : 2, '0');
    const minutes = Math.floor(all / 60);
    return minutes < 60 ? `${String(minutes)}m${rest}s`
        : `${String(Math.floor(minutes / 60))}h${String(minutes % 60).padStart(2, '0')}m${rest}s`;
}

/* A time of a run that lasts until `end`. span: how much time is in view; the more, the fewer
 * digits. */
export function timeText(time: number, span: number, end: number): string {
    const digits = Math.max(span < 10 * MINUTE ? 1 : 0,
                            Math.min(9, Math.ceil(-Math.log10(span / SECOND / 200))));
    return withDigits(time, digits, end >= 10 * MINUTE);
}

/* A label of a time axis whose labels are `step` apart. last: the latest time on it. */
export function axisText(time: number, step: number, last: number): string {
    const digits = Math.max(0, Math.min(9, Math.ceil(-Math.log10(step / SECOND))));
    return withDigits(time, digits, last >= 10 * MINUTE && time > 0);
}

/* A duration with the digits that the terminal prints: the rest is cut off, not rounded. */
export function durationText(duration: number): string {
    const whole = (unit: number) => Math.floor(duration / unit);
    const tenths = (unit: number) => String(whole(unit / 10) / 10);
    const sixtieths = (unit: number) => String(whole(unit) % 60).padStart(2, '0');
    if (duration >= 2 * HOUR)
        return `${whole(HOUR).toLocaleString('en')}h${sixtieths(MINUTE)}m`;
    if (duration >= 100 * SECOND)
        return `${String(whole(MINUTE))}m${sixtieths(SECOND)}s`;
    if (duration >= SECOND)
        return `${tenths(SECOND)} s`;
    if (duration >= MILLISECOND)
        return `${duration < 10 * MILLISECOND ? tenths(MILLISECOND)
            : String(whole(MILLISECOND))} ms`;
    return `${String(whole(1000))} µs`;
}

/* A duration with all its digits, in the largest unit that suits it. */
export function exactDurationText(duration: bigint): string {
    const units = [[HOUR, 'h'], [MINUTE, 'min']] as const;
    for (const [unit, name] of units)
        if (duration >= unit && duration % BigInt(unit) === 0n)
            return `${String(duration / BigInt(unit))} ${name}`;
    const [places, name] = duration >= SECOND || !duration ? [9, 's']
        : duration >= MILLISECOND ? [6, 'ms'] : [3, 'µs'];
    const digits = String(duration).padStart(places + 1, '0');
    const fraction = `.${digits.slice(-places)}`.replace(/\.?0*$/, '');
    return `${digits.slice(0, -places)}${fraction} ${name}`;
}

/* The smallest of 1, 2 and 5 times a power of ten that is at least `least`. */
export function roundStep(least: number): number {
    const power = 10 ** Math.floor(Math.log10(least));
    return [1, 2, 5, 10].map((n) => n * power).find((step) => step >= least) ?? 10 * power;
}

/* The distance between two labels of a time axis: round in seconds, minutes and hours. */
export function axisStep(least: number): number {
    const minutes = [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 43200, 86400];
    if (least <= 10 * SECOND)
        return roundStep(least);
    return (minutes.find((step) => step * SECOND >= least) ?? 86400 * Math.ceil(least / 86400e9))
        * SECOND;
}
