// A simulation of one Raft group, and of many groups on shared machines, from measured costs.
//
// Starts no cluster, and the same options give the same results. Prints the highest total rate of
// all groups, the latencies at this rate, and the load of cores and disks.
//
// A group has a leader and two followers on different machines. Groups share the cores and the
// single disk of each machine. Ballots arrive at random, at a constant mean rate. Every node checks
// signatures, in chunks on any free core. The event loop does the rest, one batch at a time. Ballots
// that arrive during a write of the log go into the next batch. The leader writes and sends at the
// same time. A batch is decided when the leader and one follower have stored it.
//
//   --machines N   machines, from 3 to 1000 (default 3)
//   --cores N      cores of each machine (default 2)
//   --groups N     groups, whose leaders are spread evenly (default 1)
//   --verify US    checking a signature (default 45)
//   --leader US    the rest of a ballot on the leader (default 20)
//   --follower US  the same on a follower (default 9)
//   --batch US     a batch on each node, besides its ballots (default 120)
//   --disk US      a write of the journal (default 150)
//   --rtt US       round trip between machines (default 200)
//   --p99 MS       the rate is raised until the latency exceeds this (default 100)
//   --seconds S    simulated time for each rate (default 2)
//   --seed N       seed of the arrivals (default 1)
import { percentile } from '../lib/figures.mjs';

const options = {};

// Future events, ordered by time.
class Agenda {
    now = 0;
    #heap = [];
    at(time, action) {
        const heap = this.#heap;
        let i = heap.push({ time, action }) - 1;
        for (let above = (i - 1) >> 1; i > 0 && heap[above].time > time; above = (i - 1) >> 1) {
            [heap[i], heap[above]] = [heap[above], heap[i]];
            i = above;
        }
    }
    run(end) {
        const heap = this.#heap;
        while (heap.length > 0 && heap[0].time <= end) {
            const { time, action } = heap[0];
            const last = heap.pop();
            if (heap.length > 0) {
                heap[0] = last;
                for (let i = 0, below = 1; below < heap.length; below = 2 * i + 1) {
                    if (below + 1 < heap.length && heap[below + 1].time < heap[below].time) below++;
                    if (heap[below].time >= last.time) break;
                    [heap[i], heap[below]] = [heap[below], heap[i]];
                    i = below;
                }
            }
            this.now = time;
            action();
        }
    }
}

// Equal servers, such as the cores of a machine, which process jobs in the order of arrival.
class Servers {
    busy = 0;
    #free;
    #jobs = [];
    #first = 0;
    constructor(agenda, count) {
        this.agenda = agenda;
        this.count = count;
        this.#free = count;
    }
    submit(duration, done) {
        this.#jobs.push({ duration, done });
        this.#start();
    }
    #start() {
        while (this.#free > 0 && this.#first < this.#jobs.length) {
            const { duration, done } = this.#jobs[this.#first++];
            if (this.#first > 4096) this.#jobs = this.#jobs.slice(this.#first), (this.#first = 0);
            this.#free--;
            this.busy += duration;
            this.agenda.at(this.agenda.now + duration, () => { this.#free++; done(); this.#start(); });
        }
    }
}

function lot(seed) { // mulberry32
    let state = seed >>> 0;
    return () => {
        state = (state + 0x6d2b79f5) >>> 0;
        let mixed = Math.imul(state ^ (state >>> 15), state | 1);
        mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
        return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
    };
}

// Returns the number of ballots that arrive in an interval, by the Poisson distribution or its normal approximation.
function arrivals(random, mean) {
    if (mean > 50) {
        const normal = Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
        return Math.max(0, Math.round(mean + normal * Math.sqrt(mean)));
    }
    let count = 0;
    for (let product = random(); product > Math.exp(-mean); product *= random()) count++;
    return count;
}

const TURN_US = 500; // duration of an iteration of the event loop; its ballots are passed to the verifier together
const CHUNK = 32;

// Checks signatures on any free cores, and reports the size of each chunk that is done.
function check(machine, count, done) {
    for (let left = count; left > 0; left -= CHUNK) {
        const chunk = Math.min(left, CHUNK);
        machine.cores.submit(chunk * options.verify, () => done(chunk));
    }
}

// A follower checks a batch, and then stores it.
function follow(machine, count, stored) {
    let unchecked = count;
    check(machine, count, (chunk) => {
        unchecked -= chunk;
        if (unchecked === 0) machine.cores.submit(options.batch + count * options.follower, () => machine.disk.submit(options.disk, stored));
    });
}

class Group {
    waiting = []; // arrival times of the ballots with checked signatures
    writing = false;
    constructor(world, places) {
        this.world = world;
        [this.leader, ...this.followers] = places.map((place) => world.machines[place]);
    }
    come(count) {
        const came = this.world.agenda.now;
        check(this.leader, count, (chunk) => {
            for (let i = 0; i < chunk; i++) this.waiting.push(came);
            this.propose();
        });
    }
    propose() {
        if (this.writing || this.waiting.length === 0) return;
        const batch = this.waiting.splice(0, 1024);
        const { agenda } = this.world;
        let stored = 0;
        this.writing = true;
        const store = () => { // called when a node has stored the batch; two nodes are a majority
            stored++;
            if (stored === 2) for (const came of batch) this.world.latencies.push(agenda.now - came);
        };
        this.leader.cores.submit(options.batch + batch.length * options.leader, () => {
            this.leader.disk.submit(options.disk, () => { this.writing = false; store(); this.propose(); });
            for (const follower of this.followers) {
                agenda.at(agenda.now + options.rtt / 2, () => follow(follower, batch.length, () => agenda.at(agenda.now + options.rtt / 2, store)));
            }
        });
    }
}

function simulate(rate) {
    const random = lot(options.seed);
    const agenda = new Agenda();
    const end = options.seconds * 1e6;
    const machines = Array.from({ length: options.machines }, () => ({ cores: new Servers(agenda, options.cores), disk: new Servers(agenda, 1) }));
    const world = { agenda, machines, latencies: [] };
    const mean = rate / options.groups * TURN_US / 1e6;
    for (let i = 0; i < options.groups; i++) {
        const group = new Group(world, [0, 1, 2].map((place) => (i + place) % options.machines));
        const turn = () => { group.come(arrivals(random, mean)); agenda.at(agenda.now + TURN_US, turn); };
        agenda.at(random() * TURN_US, turn);
    }
    agenda.run(end);
    const { latencies } = world;
    const [p50, p99] = [0.5, 0.99].map((share) => percentile(latencies, share) / 1000);
    const share = (kind) => machines.reduce((sum, machine) => sum + machine[kind].busy / machine[kind].count, 0) / machines.length / end;
    // Ballots without a decision at the end lower the measured rate.
    return { good: latencies.length > 0.9 * rate * options.seconds && p99 < options.p99, p50, p99, cores: share('cores'), disks: share('disk') };
}

export default function (chosen) {
    Object.assign(options, chosen);
    let high = 2000;
    while (simulate(high).good) high *= 2;
    let low = high / 2;
    while (high / low > 1.03) {
        const middle = Math.sqrt(low * high);
        if (simulate(middle).good) low = middle; else high = middle;
    }
    const half = simulate(low / 2);
    const full = simulate(low);
    const show = (value) => value.toPrecision(2);
    console.log(`${options.groups} groups, ${options.machines} machines, ${options.cores} cores: ${Math.round(low)} a second, p50 ${show(full.p50)} ms, p99 ${show(full.p99)} ms, ` +
        `cores ${(100 * full.cores).toFixed(0)} %, disks ${(100 * full.disks).toFixed(0)} %; at half of it p50 ${show(half.p50)} ms, p99 ${show(half.p99)} ms`);
}
