// Evaluates the results of bench/compare: reads OUT/raw, writes the table of targets to OUT/table.md, and draws OUT/*.svg. Ratios are computed for
// each round, from runs that followed each other. The output has their median and all values.
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const out = process.argv[2];
const raw = join(out, 'raw');

// Returns a sample for each measurement: {part, round, system, clients, perSecond, p50, p99, ...}, with times in ms.
function conclaveSamples(text, head) {
    return JSON.parse(text).map((run) => ({
        ...head,
        clients: run.connections * run.pipeline,
        questions: run.questions,
        accepted: run.accepted,
        perSecond: run.per_second,
        p50: run.p50_us / 1000,
        p99: run.p99_us / 1000,
        anonymousKb: Math.max(0, ...run.nodes.map((node) => node.anonymous_kb)),
        busiestCores: Math.max(0, ...run.nodes.map((node) => node.cores)),
        stolen: run.steal_cores,
    }));
}

function anchorSamples(text, head) {
    const samples = [];
    for (const line of text.split('\n')) {
        const values = Object.fromEntries([...line.matchAll(/(\w+)=(\S+)/g)].map((match) => [match[1], match[2]]));
        if (values.ops_s === undefined || line.startsWith('warmup') || values.pg === 'read') continue;
        samples.push({
            ...head,
            clients: Number(values.c),
            perSecond: Number(values.ops_s),
            p50: Number(values.p50_ms),
            p99: Number(values.p99_ms),
            busiestCores: Number(values.srv_cores),
            stolen: Number(values.steal_cores ?? 0),
        });
    }
    return samples;
}

function readSamples() {
    const samples = [];
    for (const name of readdirSync(raw).sort()) {
        const match = /^(\w+)\.(\d+)\.(\w+)(?:\.\d+)?\.(json|txt)$/.exec(name);
        if (match === null) continue;
        const head = { part: match[1], round: Number(match[2]), system: match[3] };
        const text = readFileSync(join(raw, name), 'utf8');
        samples.push(...(match[4] === 'json' ? conclaveSamples(text, head) : anchorSamples(text, head)));
    }
    return samples;
}

function median(values) {
    const sorted = [...values].sort((a, b) => a - b);
    return sorted.length === 0 ? NaN : sorted[Math.floor((sorted.length - 1) / 2)];
}

const samples = readSamples();
const pick = (part, system, clients) =>
    samples.filter((sample) => sample.part === part && sample.system === system &&
        (clients === undefined || sample.clients === clients) && sample.round > 0);

// Returns the value of each round: the best one of all numbers of clients.
function perRound(part, system, value, clients, best = Math.max) {
    const rounds = new Map();
    for (const sample of pick(part, system, clients)) {
        const before = rounds.get(sample.round);
        rounds.set(sample.round, before === undefined ? value(sample) : best(before, value(sample)));
    }
    return rounds;
}

// Returns the ratios for the rounds that both systems have.
function ratios(ours, theirs) {
    return [...ours].filter(([round]) => theirs.has(round)).map(([round, value]) => value / theirs.get(round));
}

const format = (value) => (Number.isNaN(value) ? 'not run' : value === 0 || value >= 100 ? value.toFixed(0) : value.toPrecision(3));
const rows = [];

// Adds a row, unless nothing was measured. `reached` is null if there is no target.
function row(what, target, values, reached, shown = '') {
    if (values.length === 0) return;
    const middle = median(values);
    const verdict = reached === null ? '' : reached(middle) ? 'reached' : 'NOT REACHED';
    rows.push(`| ${what} | ${target} | ${format(middle)} | ${values.map(format).join(' ')} | ${shown} | ${verdict} |`);
}

const rate = (sample) => sample.perSecond;
const text = (part, system, value, clients) => format(median([...perRound(part, system, value, clients).values()]));

// What a row compares. Of several numbers of clients, each system gets its best.
const throughput = { value: rate, best: Math.max, unit: 'a second' };
const processorTime = { value: (sample) => 1e6 * sample.busiestCores / sample.perSecond, best: Math.min, unit: 'us' };
const p99Of64 = { value: (sample) => sample.p99, best: Math.min, unit: 'ms', clients: 64 };

// Adds a row that divides one system's figure by another's. Both are named as PART.SYSTEM. Leaves it out if one of them has not run.
function ratioRow(what, { value, best, unit, clients }, ours, theirs, target) {
    const [above, below] = [ours, theirs].map((name) => perRound(...name.split('.'), value, clients, best));
    const values = ratios(above, below);
    if (values.length === 0) return;
    const shown = `${format(median([...above.values()]))} and ${format(median([...below.values()]))} ${unit}`;
    if (target === undefined) row(what, '', values, null, shown);
    else if (best === Math.max) row(what, `at least ${target}`, values, (ratio) => ratio >= target, shown);
    else row(what, `at most ${target}`, values, (ratio) => ratio <= target, shown);
}

function ratioRows() {
    ratioRow('ballots a second, every node checks, of etcd', throughput, 'ballots.three', 'ballots.etcd', 1.3);
    ratioRow('the same, of the skeleton that checks as often', throughput, 'ballots.three', 'ballots.floor_checking', 0.9);
    ratioRow('that skeleton, of etcd', throughput, 'ballots.floor_checking', 'ballots.etcd');
    ratioRow('ballots a second, one check, of etcd', throughput, 'ballots.receiver', 'ballots.etcd');
    ratioRow('the same, of the skeleton', throughput, 'ballots.receiver', 'ballots.floor', 0.9);
    ratioRow('the same, of the last release', throughput, 'ballots.receiver', 'ballots.release');
    ratioRow('processor time of the busiest node, every node checks, of etcd', processorTime, 'ballots.three', 'ballots.etcd', 0.6);
    ratioRow('the same with one check, of the last release', processorTime, 'ballots.receiver', 'ballots.release');
    ratioRow('p99 with 64 clients, one check, of etcd', p99Of64, 'ballots.receiver', 'ballots.etcd', 0.3);
    ratioRow('the same, of the skeleton', p99Of64, 'ballots.receiver', 'ballots.floor');
    ratioRow('the same, of the last release', p99Of64, 'ballots.receiver', 'ballots.release');
    ratioRow('p99 with 64 clients, every node checks, of etcd', p99Of64, 'ballots.three', 'ballots.etcd');
    ratioRow('one client, one check, of the release before the last', throughput, 'one.receiver', 'one.earlier', 1);
    ratioRow('the same, of the last release', throughput, 'one.receiver', 'one.release');
    ratioRow('the same, of the skeleton', throughput, 'one.receiver', 'one.floor');
    ratioRow('one client, every node checks, of etcd', throughput, 'one.three', 'one.etcd');
    ratioRow('the same, of PostgreSQL', throughput, 'one.three', 'one.postgres');
    ratioRow('ballots a second through the gateway, every node checks, of the protocol', throughput, 'gateway_commands.three', 'protocol.three', 0.6);
    ratioRow('the same by POST rpc', throughput, 'gateway_rpc.three', 'protocol.three', 0.6);
    ratioRow('ballots a second through the gateway, one check, of the protocol', throughput, 'gateway_commands.receiver', 'protocol.receiver');
    ratioRow('ballots a second, a connection for each client, of etcd', throughput, 'apart.three', 'apart.etcd');
    ratioRow('ballots of 24 questions a second, of those with one', throughput, 'questions.three', 'ballots.three');
    ratioRow('linearizable reads a second, of etcd', throughput, 'reads.three', 'reads.etcd');
    ratioRow('the same, of the last release', throughput, 'reads.three', 'reads.release');
    ratioRow('ballots a second with five nodes, of three', throughput, 'nodes.five', 'nodes.three');
}

function numbers(name) {
    const file = join(raw, name);
    return existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').map(Number) : [];
}

function closeRows() {
    const full = numbers('close.full_ms');
    const empty = numbers('close.empty_ms');
    row('closing a poll with every ballot of the electorate, ms more than an empty one', 'under 50 (1 million)', full.map((ms, i) => ms - empty[i]),
        (ms) => ms < 50, `${full.join(' ')} and ${empty.join(' ')} ms by the command line`);
    const quiet = pick('quiet', 'crowd').map((sample) => sample.p99);
    row('p99 of others who vote meanwhile (1,000 a second), of the same without a closing', 'about 1', pick('closing', 'crowd').map((sample) => sample.p99 / median(quiet)),
        (ratio) => ratio <= 1.25, `${pick('closing', 'crowd').map((sample) => format(sample.p99)).join(' ')} and ${quiet.map(format).join(' ')} ms`);
}

function failoverRow() {
    const ours = existsSync(join(raw, 'failover_gaps_us'))
        ? readFileSync(join(raw, 'failover_gaps_us'), 'utf8').trim().split('\n').map((us) => Number(us) / 1000) : [];
    const theirs = existsSync(join(raw, 'failover.etcd.txt'))
        ? [...readFileSync(join(raw, 'failover.etcd.txt'), 'utf8').matchAll(/gap_ms=(\d+)/g)].map((match) => Number(match[1])) : [];
    const values = ours.length > 0 && theirs.length > 0 ? [median(ours) / median(theirs)] : [];
    row('kill -9 of the leader to the next acknowledged ballot, of etcd\'s', 'at most 0.25', values, (ratio) => ratio <= 0.25,
        `${ours.map(format).join(' ')} and ${theirs.map(format).join(' ')} ms`);
}

function steadyRow() {
    const elections = numbers('steady.elections');
    const millions = (part) => (pick(part, 'full').reduce((sum, sample) => sum + sample.accepted, 0) / 1e6).toFixed(1);
    row('elections without cause under full load', 'none in an hour', elections, (count) => count === 0,
        elections.length === 0 ? '' : `${numbers('steady.minutes')} minutes, ${millions('steady')} million ballots, ${millions('beside')} million reads`);
}

function sizeRows() {
    const [stored] = numbers('size.stored');
    row('ballots a second with many stored, of those with few', 'at least 0.95',
        ratios(perRound('size', 'full', rate), perRound('size', 'three', rate)), (ratio) => ratio >= 0.95,
        `${text('size', 'full', rate)} and ${text('size', 'three', rate)} a second`);
    const memory = pick('size', 'full').map((sample) => sample.anonymousKb / 1024);
    row('anonymous memory of a node with many stored, MB', 'at most 48', memory.length === 0 ? [] : [Math.max(...memory)],
        (mb) => mb <= 48, stored === undefined ? '' : `${(stored / 1e6).toFixed(1)} million ballots`);
    const file = join(raw, 'size.serving_ms');
    row('kill -9 of all three to serving, ms', 'under 1000 (10 million)', existsSync(file) ? [Number(readFileSync(file, 'utf8'))] : [],
        (ms) => ms < 1000, existsSync(join(raw, 'size.disk_kb')) ? `${format(Number(readFileSync(join(raw, 'size.disk_kb'), 'utf8')) / 1024)} MB on disk` : '');
}

// Returns a table of how the files of a node grow with the ballots. Their sizes for 100 million ballots are extrapolated from the second half of
// the measurements.
function growthTable() {
    const file = join(raw, 'size.growth');
    const steps = existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').map((line) => line.split(' ').map(Number)) : [];
    if (steps.length < 4) return [];
    const [quarter, half, last] = [4, 2, 1].map((part) => steps[Math.floor(steps.length / part) - 1]);
    const perBallot = (from, to, column) => (to[column] - from[column]) / (to[0] - from[0]);
    return ['', `| file | bytes a ballot, second quarter | second half | MB with ${last[0]} ballots | depth of the tree | GB with 100 million |`,
        '| --- | ---: | ---: | ---: | ---: | ---: |',
        ...[['log', 1], ['state', 3]].map(([name, column]) => `| ${name} | ${format(perBallot(quarter, half, column))} | ${format(perBallot(half, last, column))} | ` +
            `${format(last[column] / 1e6)} | ${last[column + 1]} | ${format((last[column] + perBallot(half, last, column) * (1e8 - last[0])) / 1e9)} |`)];
}

// --- Charts -----

const systems = {
    three: { name: 'Conclave', colour: '#1b6ca8' },
    receiver: { name: 'Conclave, one check', colour: '#5bb0e8' },
    release: { name: 'the last release', colour: '#1ba88a' },
    earlier: { name: 'the release before it', colour: '#a8a21b' },
    five: { name: 'Conclave, 5 nodes', colour: '#6ca81b' },
    full: { name: 'Conclave, many ballots stored', colour: '#a81b6c' },
    etcd: { name: 'etcd', colour: '#d9822b' },
    postgres: { name: 'PostgreSQL', colour: '#8a4fb0' },
    floor_checking: { name: 'skeleton, every node checks', colour: '#333333' },
    floor: { name: 'skeleton, one check', colour: '#888888' },
};

function scale(values, from, to) {
    const low = Math.log10(Math.min(...values)) - 0.1;
    const high = Math.log10(Math.max(...values)) + 0.1;
    const place = (value) => from + (to - from) * (Math.log10(value) - low) / (high - low);
    const ticks = [];
    for (let power = Math.floor(low); power <= Math.ceil(high); power++) {
        for (const step of [1, 2, 5]) {
            const value = step * 10 ** power;
            if (Math.log10(value) >= low && Math.log10(value) <= high) ticks.push(value);
        }
    }
    return { place, ticks };
}

function chart(file, title, xName, yName, series) {
    const points = series.flatMap((line) => line.points);
    if (points.length === 0) return;
    const [width, height, left, bottom, top, right] = [760, 460, 80, 400, 50, 560];
    const x = scale(points.map((point) => point[0]), left, right);
    const y = scale(points.map((point) => point[1]), bottom, top);
    const parts = [`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="sans-serif" font-size="12">`,
        '<rect width="100%" height="100%" fill="white"/>', `<text x="${left}" y="28" font-size="16">${title}</text>`,
        `<text x="${(left + right) / 2}" y="${bottom + 45}" text-anchor="middle">${xName}</text>`,
        `<text transform="translate(22 ${(top + bottom) / 2}) rotate(-90)" text-anchor="middle">${yName}</text>`];
    for (const tick of x.ticks) {
        const at = x.place(tick).toFixed(1);
        parts.push(`<path d="M${at} ${top}V${bottom}" stroke="#ddd"/><text x="${at}" y="${bottom + 18}" text-anchor="middle">${tick}</text>`);
    }
    for (const tick of y.ticks) {
        const at = y.place(tick).toFixed(1);
        parts.push(`<path d="M${left} ${at}H${right}" stroke="#ddd"/><text x="${left - 6}" y="${Number(at) + 4}" text-anchor="end">${tick}</text>`);
    }
    series.filter((line) => line.points.length > 0).forEach((line, i) => {
        const places = line.points.map((point) => `${x.place(point[0]).toFixed(1)} ${y.place(point[1]).toFixed(1)}`);
        parts.push(`<path d="M${places.join('L')}" fill="none" stroke="${line.colour}" stroke-width="2"/>`);
        places.forEach((place, j) => {
            const [cx, cy] = place.split(' ');
            parts.push(`<circle cx="${cx}" cy="${cy}" r="4" fill="${line.colour}"/><text x="${Number(cx) + 6}" y="${Number(cy) - 6}" fill="${line.colour}">${line.labels?.[j] ?? ''}</text>`);
        });
        parts.push(`<rect x="${right + 12}" y="${top + 22 * i}" width="12" height="12" fill="${line.colour}"/><text x="${right + 30}" y="${top + 10 + 22 * i}">${line.name}</text>`);
    });
    parts.push('</svg>\n');
    writeFileSync(join(out, file), parts.join('\n'));
}

// Returns the medians of a part and system, by the number of clients.
function medians(part, system) {
    const clients = [...new Set(pick(part, system).map((sample) => sample.clients))].sort((a, b) => a - b);
    return clients.map((count) => {
        const chosen = pick(part, system, count);
        return { clients: count, perSecond: median(chosen.map(rate)), p50: median(chosen.map((sample) => sample.p50)), p99: median(chosen.map((sample) => sample.p99)) };
    });
}

const partNames = {
    one: 'ballots, one client', ballots: 'ballots, clients share 4 connections', apart: 'ballots, a connection a client',
    protocol: 'ballots by the protocol, a connection a client', gateway_commands: 'the same through the gateway',
    questions: 'ballots of 24 questions, shared', reads: 'linearizable reads, a connection a client',
};

// Returns a table with the medians of all rounds, for all systems.
function figures() {
    const lines = ['| what | system | clients | a second | p50 ms | p99 ms |', '| --- | --- | --- | --- | --- | --- |'];
    for (const [part, what] of Object.entries(partNames)) {
        for (const [system, { name }] of Object.entries(systems)) {
            for (const { clients, perSecond, p50, p99 } of medians(part, system)) {
                lines.push(`| ${what} | ${name} | ${clients} | ${perSecond.toFixed(0)} | ${format(p50)} | ${format(p99)} |`);
            }
        }
    }
    return lines;
}

function line(parts, system, point) {
    const found = parts.flatMap((part) => medians(part, system));
    return { ...systems[system], points: found.map(point), labels: found.map((sample) => `${sample.clients}`) };
}

function draw() {
    const drawn = ['three', 'receiver', 'etcd', 'floor_checking', 'floor', 'postgres'];
    const cost = (quantile) => (sample) => [sample.perSecond, sample[quantile]];
    for (const quantile of ['p50', 'p99']) {
        chart(`ballots_${quantile}.svg`, `Ballots: throughput against latency (${quantile}); labels are clients`, 'a second', `${quantile}, ms`,
            drawn.map((system) => line(['one', 'ballots'], system, cost(quantile))));
        chart(`reads_${quantile}.svg`, `Linearizable reads: throughput against latency (${quantile})`, 'a second', `${quantile}, ms`,
            ['three', 'etcd'].map((system) => line(['reads'], system, cost(quantile))));
    }
    const byNodes = [['three', 3], ['five', 5]].flatMap(([system, count]) =>
        medians('nodes', system).map((sample) => ({ ...sample, count })));
    chart('nodes.svg', 'Ballots a second, 64 clients', 'nodes', 'a second',
        [{ ...systems.three, points: byNodes.map((sample) => [sample.count, sample.perSecond]) }]);
    chart('size.svg', 'With few and with many ballots stored, 256 clients, by round', 'round', 'a second', ['three', 'full'].map((system) => ({
        ...systems[system], points: [...perRound('size', system, rate)] })));
}

ratioRows();
failoverRow();
steadyRow();
sizeRows();
closeRows();
const stolen = samples.map((sample) => sample.stolen).filter((value) => value > 0.2).length;
const steal = `${samples.length} measurements; in ${stolen} of them the hypervisor took more than 0.2 cores.`;
const table = ['| what | target | median | each round | figures | |', '| --- | --- | --- | --- | --- | --- |', ...rows, '', steal, '', ...figures(), ...growthTable(), ''].join('\n');
writeFileSync(join(out, 'table.md'), table);
draw();
process.stdout.write(table);
