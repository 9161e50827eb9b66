/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the manual's website, which tools/test-report has built in ./site, at a phone's width. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile, readFileSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, extname, join } from 'node:path';

const WIDTH = 375;
const TYPES = { '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript' };
const SEARCHES = {
    fsync: ['how-to/crash-recovery.html', 'guide/run-your-service.html'],
    partition: ['guide/inject-faults.html'],
    health: ['musterd/health.html'],
};

/* Run `check` on a page that can reach only the site. It fails if the page asks for more. */
async function browse(reports, check) {
    const problems = [];
    const server = createServer((request, response) => {
        const path = join('site', request.url.split('?')[0]);
        readFile(path, (error, data) => {
            if (error)
                problems.push(error.message);
            response.writeHead(error ? 404 : 200, {
                'Content-Type': TYPES[extname(path)] ?? 'text/plain',
                'Content-Security-Policy': "default-src 'self' 'unsafe-inline' data:",
            }).end(data);
        });
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const origin = `http://127.0.0.1:${server.address().port}/`;
    const page = await reports.browser.newPage();
    try {
        page.setDefaultTimeout(60000);
        await page.setViewport({ width: WIDTH, height: 700, isMobile: true });
        page.on('pageerror', (error) => problems.push(error.message));
        page.on('console', (message) => {
            if (message.type() === 'error')
                problems.push(message.text());
        });
        await check(page, origin);
        assert.deepEqual(problems, []);
    } finally {
        await page.close();
        server.close();
        server.closeAllConnections();
    }
}

async function assertReadable(page) {
    const { right, size } = await page.$eval('main', (main) => ({
        right: main.getBoundingClientRect().left + main.scrollWidth,
        size: main.querySelector('p').computedStyleMap().get('font-size').value,
    }));
    assert.ok(right <= WIDTH && size >= 16, `${page.url()}: ${right} px wide, ${size} px text`);
}

function pagesIn(directory) {
    return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
        const path = join(directory, entry.name);
        return entry.isDirectory() ? pagesIn(path) : extname(path) === '.html' ? [path] : [];
    });
}

export const siteChecks = {
    'the site finds the page about a word': (reports) => browse(reports, async (page, origin) => {
        await page.goto(`${origin}index.html`);
        for (const [word, wanted] of Object.entries(SEARCHES)) {
            await Promise.all([page.waitForNavigation(), page.type('[name=q]', `${word}\n`)]);
            await page.waitForSelector('#mkdocs-search-results a');
            const first = await page.$$eval('#mkdocs-search-results a', (links) =>
                links.slice(0, 5).map((link) => link.pathname.slice(1)));
            for (const path of wanted) {
                assert.ok(first.includes(path), `${word} leads to ${first.join(', ')}`);
                await page.goto(origin + path);
                await assertReadable(page);
            }
        }
    }),

    'the site fits code and tables on a phone': (reports) => browse(reports, async (page, url) => {
        for (const name of ['guide/tutorial', 'guide/write-a-policy', 'results']) {
            await page.goto(`${url}${name}.html`);
            await assertReadable(page);
        }
    }),

    'the site has every section that a page links to': () => {
        const pages = new Map(pagesIn('site').map((path) => [path, readFileSync(path, 'utf8')]));
        assert.ok(pages.size > 60);
        for (const [path, text] of pages) {
            for (const [link, file, anchor] of text.matchAll(/href="([^":#]*)#([^"]+)"/g)) {
                const target = file ? pages.get(join(dirname(path), file)) : text;
                assert.ok(target?.includes(`id="${anchor}"`), `${path}: ${link}`);
            }
        }
    },
};
