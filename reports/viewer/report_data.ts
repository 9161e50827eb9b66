/* SPDX-License-Identifier: Apache-2.0 */
/* The data in a report, as reports/run_json.c and reports/report_file.c write them. Times are
 * in nanoseconds; `record` is an index into `records`, -1: none. Each part of the data is gzipped
 * and in base64, in an element of its own, so that a report of many runs unpacks only what is
 * opened: `report` (ReportData), and for each run `run-N` (RunData), `trace-N` (a line for each
 * record), `payloads-N` (Payloads) and `states-N` (reports/node_states.h). */

export type LaneKind = 'faults' | 'store' | 'member' | 'actions';

export interface Lane {
    id: number;
    name: string;
    kind: LaneKind;
}

/* Something that lasts. `what` says how it is drawn (draw_spans.ts). */
export interface Span {
    lane?: number; /* absent: it concerns all members */
    what: string;
    from: number;
    to: number;
    record?: number;
    words?: string;
    more?: string;
}

/* One of the few events that explain what happened. */
export interface Step {
    record: number; /* -1: it has left none; Run.steps then has the index of a stand-in */
    time: number;
    lane: number;
    words: string;
    more?: string;
    hot?: boolean;
}

/* A datagram. `record` is its arrival or loss, whose cause is the send. */
export interface Message {
    record: number;
    to: number; /* lane */
    lost?: boolean;
    text?: string;
    type?: string;
}

/* Transaction `from` must precede `to`; the words of the record say why. */
export interface Dependency {
    from: number;
    to: number;
    relation: number; /* enum muster_relation */
    record: number;
}

/* A client operation. Its times count from the run's beginning. */
export interface Operation {
    client: number;
    lane: number;
    invoked: number; /* these two are numbers in the trace, which order equal times */
    ended: number;
    record: number;
    from: number;
    to: number;
    outcome: 'ok' | 'fail' | 'info';
    blame?: 'conflict' | 'culprit';
    words?: string;
    key?: string;
}

/* `all` counts the rows that a long run leaves out, too. */
export interface Rows<Row> {
    all: number;
    rows: Row[];
}

/* `kind` is that of the record, without "net.". Only a message has the optional fields; its latency
 * is -1 if no arrival was recorded. */
export type NetworkRow = [record: number, kind: string, peer: string, port: number,
    peerPort: number, connection: number, size?: number, latency?: number, drops?: number,
    protocol?: string, label?: string];

/* `invoked` counts from the run's beginning. */
export type LatencyRow = [record: number, invoked: number, latency: number,
    outcome: Operation['outcome'] | 'lost'];

/* The activity of real programs. */
export interface Programs {
    payload_limit: number; /* bytes */
    logs: Rows<[record: number, text: string]>;
    network: Rows<NetworkRow>;
    files: Rows<[record: number, change: string, path: string, size?: number]>;
}

/* By record, with one character for each byte. */
export type Payloads = Record<number, string | undefined>;

export type Part = 'trace' | 'states' | 'payloads';

/* What is known of a run before its part is unpacked. */
export interface RunHead {
    scenario: string;
    seed?: number; /* absent: members have recorded it on real machines */
    verdict: string;
    mood: 'good' | 'bad' | 'plain';
    title: string;
    topic?: string; /* the title without the names of nodes, if it has any */
    why?: string;
    clues?: string[]; /* likely causes, such as a damaged file */
    of?: number; /* in a suite: the index of its scenario */
}

/* What a run is called in a line of text. */
export function runName(run: RunHead): string {
    return run.seed === undefined ? run.scenario : `${run.scenario}, seed ${String(run.seed)}`;
}

export interface RunData extends RunHead {
    property?: string;
    rule?: string;
    explain?: string;
    text?: string;
    command?: string;
    began: number;
    ended: number;
    shown: number;
    failed?: { time: number; members: string[] };
    phases: { name: string; from: number; to: number }[]; /* from the run's beginning */
    lanes: Lane[];
    settings?: Record<string, string>; /* by config: a mapping in YAML's flow style */
    default_settings?: string; /* likewise */
    spans: Span[];
    steps: Step[];
    steps_left_out: number; /* further faults, elections, actions and decisions */
    unusual?: number[]; /* the records of log lines whose wording a fault-free run never prints */
    messages: Message[];
    history: { all: number; operations: Operation[]; cycle?: Dependency[] };
    latencies: Rows<LatencyRow>;
    programs?: Programs;
    records: {
        all: number; /* how many the trace has: of a long one only a part is here */
        number?: number[]; /* their numbers in the trace, if some are missing */
        time: number[];
        lane: number[];
        weight: number[];
        cause: number[];
        words: number[];
        texts: string[];
    };
}

/* What a run was measured by; some in groups. Names of times end in _ns. */
export interface Numbers {
    [name: string]: number | Numbers;
}

/* A number over the seeds of a scenario: see reports/number_totals.h. */
export interface Total {
    runs: number;
    p50: number;
    worst: number;
    worst_seed: number;
}

export interface Totals {
    [name: string]: Total | Totals;
}

/* One seed of a scenario in the results of a suite. */
export interface SeedResult {
    seed: number;
    verdict: string;
    simulated_ns: number;
    cut_short?: boolean; /* by a failure, so its numbers are too small */
    expected_failure?: boolean;
    property?: string;
    text?: string;
    reproduce?: string;
    numbers?: Numbers;
}

export interface ScenarioResult {
    name: string;
    path: string;
    process?: string;
    with?: string;
    verdict: string;
    error?: string;
    defends?: string;
    nodes: number;
    not_run: number;
    not_played?: string; /* why it was skipped */
    dropped?: string[]; /* checks that are off */
    notes?: string[];
    warnings?: { text: string; file: string; line: number }[];
    numbers?: Totals;
    runs: SeedResult[];
}

/* Seeds of one scenario that failed for the same reason; `run` is one that can be opened. */
export interface Cause {
    scenario: number;
    run: number;
    seeds: number[];
}

/* What the command has printed, as without --quiet: see reports/printed_text.h. */
export interface Printed {
    scenarios: string[]; /* by index in the suite; the last ones may be missing */
    summary?: string;
    verbose?: string;
    messages?: string; /* on standard error */
    lacks_messages?: boolean; /* there were too many */
}

export interface ReportData {
    muster: string;
    printed: Printed;
    runs: RunHead[];
    suite?: ScenarioResult[];
    causes?: Cause[];
    campaign?: { runs: number; simulated_ns: number }; /* `suite` lists what fuzzing found */
    search?: Search;
    coverage?: Coverage;
    config?: ConfigRule[];
}

/* A rule of musterd's config: see reports/config_coverage.h. */
export interface ConfigRule {
    file: string;
    line: number;
    rule: string;
    covered_by?: 'scenario' | 'search';
    missing?: string;
    reason?: string;
    advice?: string;
}

/* For each fault: while it lasted and after it, which rules fired in which state. */
export type Coverage = Record<string, Record<string, Record<string, string[]>>>;

export async function unpack(id: string): Promise<string> {
    const block = document.getElementById(id);
    if (!block)
        throw new Error(`the part “${id}” is missing: was the file cut off?`);
    const packed = atob(block.textContent);
    const bytes = new Uint8Array(packed.length);
    for (let i = 0; i < packed.length; i++)
        bytes[i] = packed.charCodeAt(i);
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
    return new Response(stream).text();
}

/* The results as `muster run --json` writes them: the last element may be the coverage. */
type Results = (ScenarioResult |
    { muster_coverage: number; cells: Coverage; config?: ConfigRule[] })[];

export async function readReport(): Promise<ReportData> {
    const read = JSON.parse(await unpack('report')) as ReportData & { suite?: Results };
    const suite = read.suite as Results | undefined;
    const { cells: coverage, config } = suite?.find((one) => 'cells' in one) ?? {};
    return { ...read, ...coverage && { coverage }, ...config && { config },
        ...suite && { suite: suite.filter((one) => 'runs' in one) } };
}

export async function readRun(index: number): Promise<RunData> {
    return JSON.parse(await unpack(`run-${String(index)}`)) as RunData;
}

export async function readLines(part: Part, index: number): Promise<string> {
    return unpack(`${part}-${String(index)}`);
}

/* What a campaign has tried. */
export interface Search {
    faults: { kind: string; added: number; effective: number }[];
    growth: [runs: number, behaviors: number][]; /* ends with the totals */
    still_growing: boolean;
    leveled_off: boolean; /* neither is true after too few runs to tell */
    matrices?: Matrix[];
}

/* The fault matrix of one scenario, as tools/muster/fuzz/fuzz_matrix.c writes it. */
export interface Matrix {
    scenario: string;
    done: number;
    total: number;
    columns: { name: string; summary: string }[];
    rows: MatrixRow[];
}

export interface MatrixRow {
    kind: string;
    label: string;
    cells: MatrixCell[]; /* at least one */
}

export interface MatrixCell {
    column: string;
    state: 'passed' | 'failed' | 'not_judged' | 'not_run' | 'off';
    input?: number;
    earlier?: boolean;
    reason?: string; /* `no_effect`, `other_shard`, or why a drill is not judged */
    enable?: string;
    finding?: string; /* the `path` of a ScenarioResult */
}
