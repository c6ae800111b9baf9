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
        nodeCores: run.nodes.map((node) => node.cores),
        stolen: run.steal_cores,
    }));
}

function anchorSamples(text, head) {
    const samples = [];
    for (const line of text.split('\n')) {
        const values = Object.fromEntries([...line.matchAll(/(\w+)=(\S+)/g)].map((match) => [match[1], match[2]]));
        if (values.ops_s === undefined || /^(fill|warmup)/.test(line) || values.mode === 'put' || values.pg === 'read') continue;
        samples.push({
            ...head,
            clients: Number(values.c),
            perSecond: Number(values.ops_s),
            p50: Number(values.p50_ms),
            p99: Number(values.p99_ms),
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
function ratios(ours, theirs, factor = 1) {
    return [...ours].filter(([round]) => theirs.has(round)).map(([round, value]) => value * factor / theirs.get(round));
}

const format = (value) => (Number.isNaN(value) ? 'not run' : value === 0 || value >= 100 ? value.toFixed(0) : value.toPrecision(3));
const rows = [];

function row(what, target, values, reached, shown = '') {
    const middle = median(values);
    const verdict = values.length === 0 ? 'not run' : reached(middle) ? 'reached' : 'NOT REACHED';
    rows.push(`| ${what} | ${target} | ${format(middle)} | ${values.map(format).join(' ')} | ${shown} | ${verdict} |`);
}

const rate = (sample) => sample.perSecond;
const text = (part, system, value, clients) => format(median([...perRound(part, system, value, clients).values()]));

function ratioRows() {
    const ballots = perRound('ballots', 'three', rate);
    const votes = perRound('ballots', 'etcd', rate);
    const absolute = (part, system) => `${text(part, 'three', rate)} and ${text(part, system, rate)} a second`;
    row('ballots a second, best over the clients, of etcd\'s vote transaction', 'at least 3', ratios(ballots, votes),
        (ratio) => ratio >= 3, absolute('ballots', 'etcd'));
    row('the same, with a connection for each client, in both', 'at least 2.5', ratios(perRound('apart', 'three', rate), perRound('apart', 'etcd', rate)),
        (ratio) => ratio >= 2.5, absolute('apart', 'etcd'));
    row('ballots a second, of the skeleton with two verify threads', 'at least 0.85', ratios(ballots, perRound('ballots', 'floor', rate)),
        (ratio) => ratio >= 0.85, absolute('ballots', 'floor'));
    row('the skeleton, of etcd\'s vote transaction', 'at least 3', ratios(perRound('ballots', 'floor', rate), votes), (ratio) => ratio >= 3);
    row('ballots a second with signatures counted out, of etcd\'s vote transaction', 'at least 10', ratios(perRound('ballots', 'unsigned', rate), votes),
        (ratio) => ratio >= 10, `${text('ballots', 'unsigned', rate)} a second`);
    const questions = perRound('questions', 'three', rate);
    row('answers a second, ballots of 24 questions, of etcd\'s vote transactions', 'at least 40', ratios(questions, votes, 24),
        (ratio) => ratio >= 40, `${text('questions', 'three', rate)} ballots a second`);
    row('one client, p50, of etcd\'s', 'at most 0.6', ratios(perRound('one', 'three', (sample) => sample.p50), perRound('one', 'etcd', (sample) => sample.p50)),
        (ratio) => ratio <= 0.6, `${text('one', 'three', (sample) => sample.p50)} and ${text('one', 'etcd', (sample) => sample.p50)} ms`);
    row('one client, p50, of PostgreSQL\'s', 'less than 1', ratios(perRound('one', 'three', (sample) => sample.p50), perRound('one', 'postgres', (sample) => sample.p50)),
        (ratio) => ratio < 1, `${text('one', 'three', (sample) => sample.p50)} and ${text('one', 'postgres', (sample) => sample.p50)} ms`);
    const p99 = (sample) => sample.p99;
    row('64 clients, p99, of etcd\'s', 'at most 0.25', ratios(perRound('ballots', 'three', p99, 64), perRound('ballots', 'etcd', p99, 64)),
        (ratio) => ratio <= 0.25, `${text('ballots', 'three', p99, 64)} and ${text('ballots', 'etcd', p99, 64)} ms`);
    row('linearizable reads a second, of etcd\'s', 'at least 12', ratios(perRound('reads', 'three', rate), perRound('reads', 'etcd', rate)),
        (ratio) => ratio >= 12, absolute('reads', 'etcd'));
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

const colours = { three: '#1b6ca8', unsigned: '#5bb0e8', postgres: '#8a4fb0', five: '#6ca81b', full: '#a81b6c', etcd: '#d9822b', floor: '#777777' };
const names = { three: 'Conclave, 3 nodes', unsigned: 'Conclave, signatures not checked', postgres: 'PostgreSQL', five: 'Conclave, 5 nodes', full: 'Conclave, many ballots stored', etcd: 'etcd', floor: 'bare skeleton' };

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
    questions: 'ballots of 24 questions, shared', reads: 'linearizable reads, a connection a client',
};

// Returns a table with the medians of all rounds, for all systems.
function figures() {
    const lines = ['| what | system | clients | a second | p50 ms | p99 ms |', '| --- | --- | --- | --- | --- | --- |'];
    for (const [part, what] of Object.entries(partNames)) {
        for (const [system, name] of Object.entries(names)) {
            for (const { clients, perSecond, p50, p99 } of medians(part, system)) {
                lines.push(`| ${what} | ${name} | ${clients} | ${perSecond.toFixed(0)} | ${format(p50)} | ${format(p99)} |`);
            }
        }
    }
    return lines;
}

function line(parts, system, point) {
    const found = parts.flatMap((part) => medians(part, system));
    return { name: names[system], colour: colours[system], points: found.map(point), labels: found.map((sample) => `${sample.clients}`) };
}

function draw() {
    const systems = ['three', 'unsigned', 'etcd', 'floor', 'postgres'];
    const cost = (quantile) => (sample) => [sample.perSecond, sample[quantile]];
    for (const quantile of ['p50', 'p99']) {
        chart(`ballots_${quantile}.svg`, `Ballots: throughput against latency (${quantile}); labels are clients`, 'a second', `${quantile}, ms`,
            systems.map((system) => line(['one', 'ballots'], system, cost(quantile))));
        chart(`reads_${quantile}.svg`, `Linearizable reads: throughput against latency (${quantile})`, 'a second', `${quantile}, ms`,
            ['three', 'etcd'].map((system) => line(['reads'], system, cost(quantile))));
    }
    const byNodes = [['three', 3], ['five', 5]].flatMap(([system, count]) =>
        medians('nodes', system).map((sample) => ({ ...sample, count })));
    chart('nodes.svg', 'Ballots a second, 64 clients', 'nodes', 'a second',
        [{ name: 'Conclave', colour: colours.three, points: byNodes.map((sample) => [sample.count, sample.perSecond]) }]);
    chart('size.svg', 'With few and with many ballots stored, 256 clients, by round', 'round', 'a second', ['three', 'full'].map((system) => ({
        name: names[system], colour: colours[system], points: [...perRound('size', system, rate)] })));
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
