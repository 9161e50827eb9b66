/* SPDX-License-Identifier: Apache-2.0 */
/* The page of one run: the verdict, the steps, the chart, and events as text. */
import { allRunsLink, type View } from './address';
import { Chart } from './chart';
import { compareMenu } from './compare_menu';
import { Details } from './details';
import { button, clueLines, element, prose } from './element';
import { EventList } from './event_list';
import { HistoryView } from './history_view';
import { listenToKeys } from './keyboard';
import { LatencyPlot } from './latency_plot';
import { Overview } from './overview';
import { Pointer } from './pointer';
import { runName } from './report_data';
import type { RunContext } from './run_context';
import type { Run } from './run_index';
import { runTables } from './run_tables';
import { count } from './scenario_state';
import { EvenScale, type Moment, type Scene } from './scene';
import { Search } from './search';
import { TabPanel, type Tab } from './tab_panel';
import { TableView } from './table_view';
import { terminalText } from './terminal_text';
import { watchTheme } from './theme';
import { durationText } from './time_text';
import { TimeWindow } from './time_window';

const LIST_PAUSE_MS = 90; /* the list follows when the chart rests */
const STORY_MAX = 60e9; /* in a run of programs, earlier steps are not in view at first */
const AFTER_SIGN = 10e9; /* the least time in view after the first sign of a hang */
const HANGS = ['recovery', 'majority_works']; /* these fail only after a long wait */
const MESSAGE_WIDTH = 42; /* pixels for each message before a failure */

/* How exactly the times of the steps are told: so that neighbours differ. */
function exactness(run: Run): number {
    const times = run.steps.map((step) => step.time);
    const gaps = times.slice(1).map((time, i) => time - times[i]).filter((gap) => gap > 1e5);
    return Math.max(2e9, Math.min(60e9, ...gaps.map((gap) => gap * 200)));
}

export class RunPage {
    readonly root = element('div', 'run');
    private readonly scene: Scene;
    private readonly chart: Chart;
    private readonly overview: Overview;
    private readonly list: EventList;
    private readonly details: Details;
    private readonly search: Search;
    private readonly history: HistoryView;
    private readonly latency: LatencyPlot;
    private readonly panel: TabPanel;
    private readonly even = button('tool', () => { this.space(!this.chart.spacesEvenly); },
                                   'Space messages evenly');
    private readonly allNodes = button('tool', () => { this.unfold(); }, 'All nodes');
    private frame = 0;
    private listTimer = 0;

    constructor(private readonly run: Run, private readonly view: View,
                private readonly context: RunContext) {
        const window = new TimeWindow(run.shown * 1.02, () => { this.redraw(); });
        this.scene = { run, window, chosen: -1, pointed: -1, found: [], instant: run.decisive(),
            moment: null, seek: (time, lane) => { this.seek(time, lane); },
            choose: (record, reveal) => { this.choose(record, reveal); } };
        this.chart = new Chart(element('canvas', 'chart'), this.scene);
        this.overview = new Overview(element('canvas', 'overview'), this.scene,
                                     () => this.chart.scale.left);
        this.list = new EventList(this.scene);
        this.list.onPoint = () => { this.redraw(); };
        this.details = new Details(this.scene, view);
        this.search = new Search(this.scene, () => { this.redraw(); });
        this.history = new HistoryView(this.scene, view);
        this.chart.unfolded = view.isOpen('nodes');
        this.latency = new LatencyPlot(this.scene, () => this.chart.scale);
        this.panel = new TabPanel(this.tabs(), () => { this.redraw(); });
        if (run.data.programs)
            this.root.classList.add('programs');
        else if (run.messages.length + run.data.history.all > 0)
            this.root.classList.add('protocol');
        this.build();
        this.listen(view.signal);
    }

    /* Show what the address asks for. The page must be in the document. */
    open(): void {
        const { view, run, scene } = this;
        const [from, to, at, event, lane, time] = ['from', 'to', 'at', 'event', 'lane', 'time']
            .map((key) => view.number(key));
        const tab = view.get('tab') || this.firstTab();
        this.chart.place();
        const isHang = this.showHang();
        if (!isHang)
            this.showStory();
        this.chart.place(); /* now that the scale is known */
        this.allNodes.hidden = !this.chart.isFolded;
        /* What matters in a hang is how long nothing happens. */
        this.space(view.has('even') ? view.get('even') === '1' : !isHang);
        if (from !== undefined && to !== undefined && from < to)
            scene.window.show(from, to);
        if (view.get('find'))
            void this.search.find(view.get('find'));
        if (at !== undefined)
            scene.instant = Math.max(0, run.withNumber(at));
        if (time !== undefined && run.lanes.some(({ id }) => id === lane))
            this.select(time, lane);
        else
            this.choose(event === undefined ? -1 : run.withNumber(event));
        this.draw(); /* gives the chart its height, and the panel the rest */
        this.panel.open(tab);
        this.updateTexts();
    }

    private space(evenly: boolean): void {
        this.chart.spacesEvenly = evenly;
        this.even.ariaPressed = String(evenly);
        this.redraw();
    }

    private unfold(): void {
        this.chart.canvas.focus({ preventScroll: true });
        this.chart.unfolded = this.allNodes.hidden = true;
        this.view.setOpen('nodes', true);
        this.chart.place();
        this.redraw();
    }

    private openTerminal(): void {
        this.panel.open('Terminal');
        this.panel.current.view.root.focus();
        this.redraw();
    }

    private updateTexts(): void {
        this.list.update();
        this.history.update();
        if (this.panel.current.view instanceof TableView)
            this.panel.current.view.update();
    }

    private tabs(): Tab[] {
        const { programs, history } = this.run.data;
        const events = { name: 'Events', view: this.list };
        const tabs = runTables(this.run).map((table): Tab => ({ name: table.name,
            count: table.records.length, view: new TableView(this.scene, table, this.view) }));
        if (programs && history.all)
            tabs.push({ name: 'History', count: history.all, view: this.history });
        const { printed } = this.context;
        return [...programs ? [...tabs, events] : [events, ...tabs], ...printed
            ? [{ name: 'Terminal', view: { root: terminalText(printed), update: () => 0 } }] : []];
    }

    private firstTab(): string {
        const { programs, history } = this.run.data;
        if (history.operations.some((op) => op.blame))
            return 'History';
        return programs?.logs.all ? 'Logs' : 'Events';
    }

    private build(): void {
        const { data } = this.run;
        const { index, notices, reservations, others, failsWithOthers } = this.context;
        const title = element('h1', '', failsWithOthers ? 'The scenario failed' : data.title);
        const phases = data.phases.map(({ name, from, to }) =>
            to > from ? `${name} (${durationText(to - from)})` : name);
        const facts = [runName(data), data.property ?? '', phases.join(' → '),
            data.steps_left_out && `${count(data.steps_left_out, 'further step')} not listed`];
        const header = element('header', failsWithOthers ? 'bad' : data.mood, title,
            element('p', 'why', ...prose(data.why ?? '')),
            element('div', 'clues', ...clueLines(data.clues)),
            ...notices.map((notice) => element('p', 'clue notice', ...prose(notice))),
            element('p', 'faint', facts.filter(Boolean).join(' · '), ...reservations ? [' · ',
                button('reservations', () => { this.openTerminal(); }, reservations)] : []));
        if (others.length)
            header.prepend(element('nav', '', allRunsLink(),
                others.length > 1 ? compareMenu(index, others, this.view.signal) : ''));
        const { canvas } = this.chart;
        canvas.tabIndex = 0;
        canvas.setAttribute('role', 'img');
        canvas.setAttribute('aria-label', [data.title, data.why ?? '',
            ...this.run.steps.map((step) => step.words)].join('. '));
        this.overview.canvas.setAttribute('aria-hidden', 'true');
        const scroller = element('div', 'lanes', canvas);
        const pointer = new Pointer(this.chart, scroller, this.scene, () => { this.unfold(); });
        const timeline = element('div', 'timeline', this.tools(), this.overview.canvas,
                                 this.latency.root, scroller);
        this.root.append(header, this.steps(), data.programs ? '' : this.history.root, timeline,
                         element('div', 'texts', this.panel.root, this.details.root), pointer.tip);
    }

    private steps(): HTMLElement {
        const list = element('ol', 'steps');
        const span = exactness(this.run);
        this.run.steps.forEach((step, i) => {
            const one = button(step.hot ? 'hot' : '', () => { this.openStep(i + 1); },
                               element('span', 'number', String(i + 1)),
                               element('time', '', this.run.timeText(step.time, span)),
                               element('b', '', step.words));
            if (step.more)
                one.append(element('small', '', step.more));
            list.append(element('li', '', one));
        });
        return list;
    }

    private tools(): HTMLElement {
        const { window } = this.scene;
        const tools = element('div', 'tools');
        if (this.run.failedAt !== null)
            tools.append(button('tool', () => { this.showFailure(); }, 'Failure'));
        tools.append(button('tool', () => { window.whole(); }, 'Whole run'));
        const nearer = button('tool', () => { this.zoom(0.5); }, '+');
        const farther = button('tool', () => { this.zoom(2); }, '−');
        nearer.setAttribute('aria-label', 'Zoom in');
        farther.setAttribute('aria-label', 'Zoom out');
        this.even.hidden = !this.run.messages.length;
        if (this.run.data.programs && this.run.messages.length)
            tools.append(button('tool', () => { this.showMessages(); }, 'Zoom to messages'));
        tools.append(nearer, farther, this.even, this.allNodes, element('span', 'hint'),
                     this.search.root);
        return tools;
    }

    private listen(signal: AbortSignal): void {
        const { window } = this.scene;
        listenToKeys({
            pan: (share) => { window.pan(share); },
            zoom: (factor) => { this.zoom(factor); },
            neighbour: (by) => {
                const next = this.panel.current.view.neighbour?.(by) ?? this.list.neighbour(by);
                if (next >= 0)
                    this.choose(next, true);
            },
            step: (number) => { this.openStep(number); },
            failure: () => { this.showFailure(); },
            whole: () => { window.whole(); },
            cause: () => {
                const cause = this.scene.chosen < 0 ? -1 : this.run.cause[this.scene.chosen];
                if (cause >= 0)
                    this.choose(cause, true);
            },
            lane: () => { this.moveMoment(1, 0); },
            shift: (share) => { this.moveMoment(0, share); },
            search: () => { this.search.input.focus(); },
            leave: () => { this.choose(-1); },
        }, signal);
        watchTheme(() => {
            this.chart.refresh();
            this.overview.refresh();
            this.latency.refresh();
            this.redraw();
        }, signal);
        /* On a phone, the details are a sheet; style.css keeps room for it below these parts. */
        this.root.addEventListener('click', ({ target }) => {
            const isSheet = getComputedStyle(this.details.root).position === 'fixed';
            if (isSheet && target instanceof Element)
                target.closest('.scroller, .history, .steps li')
                    ?.scrollIntoView({ block: 'nearest' });
        });
        addEventListener('resize', () => { this.chart.place(); this.redraw(); }, { signal });
        signal.addEventListener('abort', () => {
            cancelAnimationFrame(this.frame);
            clearTimeout(this.listTimer);
        });
    }

    /* Zoom around the chosen event, if it is in view. */
    private zoom(factor: number): void {
        const { window, chosen } = this.scene;
        const time = chosen < 0 ? -1 : this.run.time[chosen];
        window.zoom(factor, time >= window.from && time <= window.to ? time : undefined);
    }

    /* The time of the last messages or operations before the decisive step; null without any. */
    private lastExchange(): [number, number] | null {
        const { run } = this;
        const end = run.steps.filter((step) => step.hot).at(-1)?.time ?? run.failedAt;
        if (end === null)
            return null;
        const times = run.messagesBetween(0, end)
            .slice(-Math.ceil(this.chart.canvas.clientWidth / MESSAGE_WIDTH))
            .map((message) => message.sent);
        const from = times.length ? Math.min(...times)
            : run.data.history.operations.find((op) => op.blame)?.from;
        const margin = (end - (from ?? 0)) * (times.length ? 0.001 : 0.1);
        return from === undefined ? null : [from - margin, end + margin];
    }

    /* As many messages around the instant as have room for their labels. */
    private showMessages(): void {
        const { run } = this;
        const time = run.time[this.scene.instant];
        const count = Math.ceil(this.chart.canvas.clientWidth / MESSAGE_WIDTH / 2);
        const after = run.messagesBetween(time, Infinity).slice(0, count);
        const before = run.messagesBetween(0, time).slice(after.length - 2 * count);
        const [from, to] = [before.at(0)?.ended ?? time, after.at(-1)?.ended ?? time];
        this.scene.window.glide(from - 1e3, to + 1e3);
    }

    /* When the steps shortly before a time begin; at the latest, with the last fault. */
    private storyBegin(end: number): number {
        const first = this.run.steps.find((step) => end - step.time < STORY_MAX)?.time ?? end;
        const begin = Math.min(first, this.run.lastFault(end)?.from ?? end);
        return begin < end ? begin : Math.max(0, end - STORY_MAX);
    }

    /* A program's last messages are mostly routine, so this shows the steps up to the failure. */
    private stepsOfPrograms(): [number, number] | null {
        const { run } = this;
        if (!run.data.programs || run.failedAt === null || !run.count)
            return null;
        const end = run.time[run.decisive()];
        const span = end - this.storyBegin(end);
        return [end - span * 1.08, end + span * 0.1];
    }

    /* Show the last fault, and the first sign of trouble after it. False if this is no hang. */
    private showHang(): boolean {
        const { run } = this;
        const fault = run.lastFault(run.ended);
        if (!fault || !run.data.programs || !HANGS.includes(run.data.property ?? ''))
            return false;
        /* Errors during a fault are normal, unless the system had to work in spite of it. */
        const hasHealed = fault.to - fault.from < STORY_MAX && fault.to < run.ended;
        const since = hasHealed ? fault.to : fault.from;
        this.scene.instant = run.firstTrouble(since) ?? run.recordAt(since);
        const sign = Math.max(since, run.time[this.scene.instant]);
        const begin = this.storyBegin(sign + 1);
        const end = sign + Math.max(AFTER_SIGN, sign - fault.from);
        this.scene.window.show(begin - (end - begin) * 0.15, end);
        return true;
    }

    /* The steps and what follows them, which is where a failure is understood. */
    private showStory(): void {
        const { window } = this.scene;
        const first = this.run.failedAt === null || !this.run.steps.length ? 0
            : this.run.steps[0].time;
        const from = first - (window.end - first) * 0.07;
        const isSudden = !this.run.twoLead.length && this.run.steps.some((step) => step.hot);
        const exchange = this.stepsOfPrograms() ?? (isSudden ? this.lastExchange() : null);
        if (exchange)
            window.show(...exchange);
        else if (from > window.end * 0.1)
            window.show(from, window.end);
        else
            window.show(0, window.end);
    }

    /* So near that the last steps before the failure stand apart. */
    private showFailure(): void {
        const failed = this.run.failedAt;
        if (failed === null)
            return;
        const near = this.run.steps.filter((step) => failed - step.time < 5e9
            && failed - step.time > 1e5);
        const before = near.length ? failed - near[0].time : Math.min(10e9, failed / 4);
        this.scene.instant = this.run.decisive();
        this.choose(-1);
        this.scene.window.glide(...this.stepsOfPrograms() ?? this.lastExchange()
            ?? [failed - before * 1.4, failed + before * 0.5]);
    }

    private openStep(number: number): void {
        if (number > this.run.steps.length)
            return;
        const step = this.run.steps[number - 1];
        this.scene.window.reveal(step.time);
        this.choose(step.record);
    }

    private seek(time: number, lane?: number): void {
        this.scene.window.reveal(time);
        this.select(time, lane);
    }

    private select(wanted: number, lane?: number): void {
        const time = Math.max(0, Math.min(this.scene.window.end, wanted));
        this.scene.instant = this.run.recordAt(time);
        this.choose(-1, false, lane === undefined ? null : { lane, time });
    }

    /* The keyboard's click on a lane: go on by some nodes, and by a share of the time in view. */
    private moveMoment(nodes: number, share: number): void {
        const { moment, instant, window } = this.scene;
        const lanes = this.run.lanes.filter(({ kind }) => kind === 'member' || kind === 'store');
        const now = lanes.findIndex(({ id }) => id === moment?.lane);
        const lane = now < 0 ? this.run.members.at(0) : lanes[(now + nodes) % lanes.length];
        this.seek((moment?.time ?? this.run.time[instant]) + share * window.span, lane?.id);
    }

    private choose(record: number, reveal = false, moment: Moment | null = null): void {
        this.scene.chosen = record;
        this.scene.moment = moment;
        if (record >= 0)
            this.scene.instant = record;
        this.root.querySelectorAll('.steps button').forEach((step, i) => {
            step.ariaCurrent = String(this.run.steps[i].record === this.scene.instant);
        });
        if (reveal && record >= 0)
            this.scene.window.reveal(this.run.time[record]);
        this.details.update();
        this.redraw();
    }

    /* Draw with the next frame, however often it is asked for until then. */
    private redraw(): void {
        cancelAnimationFrame(this.frame);
        this.frame = requestAnimationFrame(() => { this.draw(); });
        clearTimeout(this.listTimer);
        this.listTimer = setTimeout(() => { this.updateTexts(); }, LIST_PAUSE_MS);
    }

    private draw(): void {
        const { window, chosen, moment } = this.scene;
        this.chart.draw();
        this.overview.draw();
        this.latency.draw();
        const hint = this.root.querySelector('.hint');
        if (hint)
            hint.textContent = `${durationText(window.span)} in view`
                + (this.chart.scale instanceof EvenScale ? ', not to scale' : '');
        this.view.set({ from: window.from.toFixed(0), to: window.to.toFixed(0),
            tab: this.panel.current.name, at: String(this.run.numberOf(this.scene.instant)),
            event: chosen < 0 ? '' : String(this.run.numberOf(chosen)),
            lane: moment ? String(moment.lane) : '', time: moment?.time.toFixed(0) ?? '',
            even: this.even.hidden ? '' : String(Number(this.chart.spacesEvenly)),
            find: this.search.input.value });
    }
}
