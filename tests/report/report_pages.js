/* SPDX-License-Identifier: Apache-2.0 */
/* Makes reports, opens them in a headless Chromium or Firefox, and reads what they show. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import puppeteer from 'puppeteer-core';

export class Reports {
    constructor(muster) {
        this.muster = muster;
        this.folder = mkdtempSync(join(tmpdir(), 'muster-report-'));
        this.pages = [];
        this.printed = {}; /* by the name of a report */
    }

    async start() {
        this.browser = await puppeteer.launch({ executablePath: '/usr/bin/chromium',
            args: ['--no-sandbox', '--disable-gpu', '--no-proxy-server',
                '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'] });
    }

    /* Only a few checks need it. Like Chromium, it can look up no host. */
    async startFirefox() {
        this.firefox ??= await puppeteer.launch({ browser: 'firefox',
            executablePath: '/usr/bin/firefox-esr',
            extraPrefsFirefox: { 'network.dns.disabled': true, 'network.proxy.type': 0 } });
        return this.firefox;
    }

    async stop() {
        await this.browser?.close();
        await this.firefox?.close();
        rmSync(this.folder, { recursive: true });
    }

    /* Write a file into the folder, and return its path. */
    write(name, text) {
        mkdirSync(dirname(join(this.folder, name)), { recursive: true });
        writeFileSync(join(this.folder, name), text);
        return join(this.folder, name);
    }

    /* Run muster in the folder. Returns its exit code. */
    run(...words) {
        const { status, stdout, stderr } = spawnSync(this.muster, words,
                                                     { cwd: this.folder, encoding: 'utf8' });
        if (status === null || status > 2)
            throw new Error(`muster ${words.join(' ')}: exit ${status}: ${stderr}`);
        /* A report shortens the path of the program, and has no lines of progress. */
        this.printed[words[words.indexOf('--html') + 1]] = (stdout + stderr)
            .replaceAll(this.muster, 'muster').replaceAll(`${this.folder}/`, '')
            .replace(/^[\d.]+ s: .*\n/gm, '');
        return status;
    }

    /* Write the files and make a report, unless a check has done so. Returns what was printed. */
    once(name, files, ...words) {
        if (!(name in this.printed)) {
            for (const [path, text] of Object.entries(files))
                this.write(path, text);
            this.run(...words, '--html', name);
        }
        return this.printed[name];
    }

    /* All data of a report, unpacked, by the names of its parts. */
    parts(name) {
        const text = readFileSync(join(this.folder, name), 'latin1');
        const found = text.matchAll(/<script type="text\/plain" id="([^"]+)">([^<]*)</g);
        return Object.fromEntries([...found].map(([, id, data]) =>
            [id, gunzipSync(Buffer.from(data, 'base64')).toString()]));
    }

    /* Open a report. errors collects what the browser complains about, requests what it loads. */
    async open(name, { hash = '', width = 1400, height = 900, touch = false, firefox = false } = {}) {
        const page = await (firefox ? await this.startFirefox() : this.browser).newPage();
        page.errors = [];
        page.requests = [];
        page.on('console', (message) => page.errors.push(message.text()));
        page.on('pageerror', (error) => page.errors.push(error.message));
        page.on('request', (request) => page.requests.push(request.url()));
        await page.setViewport({ width, height, hasTouch: touch });
        if (!firefox) {
            page.client = await page.createCDPSession();
            /* The time of the page's thread: another program's work does not count. */
            await page.client.send('Performance.enable', { timeDomain: 'threadTicks' });
        }
        await page.goto(`file://${join(this.folder, name)}${hash}`);
        await page.waitForSelector('[data-state]', { timeout: 60000 });
        this.pages.push(page);
        return page;
    }

    async closePages() {
        await Promise.all(this.pages.splice(0).map((page) => page.close()));
    }
}

/* Seconds that the page's thread has worked so far. */
export async function workOf(page) {
    const { metrics } = await page.client.send('Performance.getMetrics');
    return metrics.find((one) => one.name === 'TaskDuration').value;
}

export async function textOf(page, selector) {
    return page.$eval(selector, (element) => element.innerText);
}

/* Wait until `read`, which runs in the page, gives a true value, and return that. */
export async function waitFor(page, read, ...words) {
    const handle = await page.waitForFunction(read, { timeout: 20000, polling: 50 }, ...words);
    return handle.jsonValue();
}

export async function shows(page, selector, pattern) {
    await waitFor(page, (where, source) =>
        new RegExp(source).test(document.querySelector(where)?.innerText), selector, pattern.source)
        .catch(async () => { assert.match(await textOf(page, selector), pattern); });
}

export async function press(page, ...keys) {
    for (const key of keys)
        await page.keyboard.press(key);
}

/* Runs in the page: whether nothing covers the element, and it is in the window. */
export function isInView(element) {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

/* Every line that a command has printed is visible in the page. */
export async function assertSays(page, printed) {
    const lines = printed.split('\n').filter((line) => line.trim());
    assert.ok(lines.length > 2, printed);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    const shown = await textOf(page, 'main');
    assert.deepEqual(lines.filter((line) => !shown.includes(line.trim())), []);
}

export async function assertInert(page) {
    assert.equal(await page.$('img'), null);
    // eslint-disable-next-line no-control-regex -- these are what it looks for
    assert.doesNotMatch(await page.$eval('main', (main) => main.textContent), /[\u202e\0\x1b]/);
    assert.deepEqual([page.errors, page.requests.length], [[], 1]);
}

/* The time in view, in seconds, when it has come to rest. */
export async function viewOf(page) {
    let before = '';
    for (;;) {
        await new Promise((resolve) => { setTimeout(resolve, 400); });
        const now = await page.evaluate(() => location.hash);
        if (now === before && now.includes('from='))
            break;
        before = now;
    }
    const address = new URLSearchParams(before.slice(1));
    return { from: address.get('from') / 1e9, to: address.get('to') / 1e9, address };
}
