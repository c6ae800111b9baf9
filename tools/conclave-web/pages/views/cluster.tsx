// The state of the cluster for its operators: warnings with the commands that help, and all nodes,
// updated live.
import { useEffect, useRef, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get } from '../lib/api.ts';
import { dateOf, lengthOf } from '../lib/time.tsx';
import { Chart, Trail } from '../parts/chart.tsx';
import { Governed } from '../parts/governed.tsx';
import { Badge, Figures, Heading, Loaded, Section, Table } from '../parts/parts.tsx';

const EACH_MS = 1000;
const SAMPLES = 120;
const SOON_MS = 30 * 86_400_000;
const DISK_LOW = 0.15; // the same share as in the alerts for Prometheus
const BYTE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];

type Sample = { at: number; ballots: number | null; lag: number | null };

function sentenceOf({ health, up, of }: Api.Health): [string, 'good' | 'warn' | 'bad'] {
  if (health === 'healthy') return [`Healthy: all ${of} nodes are up`, 'good'];
  if (health === 'degraded')
    return [
      `Degraded, ${up} of ${of} nodes are well: votes are counted, but something is wrong`,
      'warn',
    ];
  if (health === 'halted')
    return [
      'Halted: the nodes cannot apply an entry, and nobody can vote until it is set aside',
      'bad',
    ];
  return [`No quorum, ${up} of ${of} nodes are up: nothing can be decided`, 'bad'];
}

/** Shows a command with a button that copies it. */
function Command({ command }: { command: string }) {
  const [copied, setCopied] = useState(false);
  const copy = () =>
    navigator.clipboard.writeText(command).then(
      () => setCopied(true),
      () => {},
    );
  return (
    <span class="command">
      <code>{command}</code>
      <button type="button" onClick={copy}>
        {copied ? 'Copied' : 'Copy'}
        <span class="hidden"> {command}</span>
      </button>
    </span>
  );
}

function Warnings({ warnings }: { warnings: Api.Health['warnings'] }) {
  const tones: Record<string, string> = { critical: 'bad', warning: 'warn', note: '' };
  return (
    <ul class="warnings" aria-label="Warnings">
      {warnings.map(({ level, text, command, where }) => (
        <li class={`note ${tones[level]}`}>
          <p>{text}</p>
          <p class="row">
            <Command command={command} />
            {where && <span class="quiet small">{where}</span>}
          </p>
        </li>
      ))}
    </ul>
  );
}

/** Formats a size: "1.5 GB", "120 GB". */
function sizeOf(bytes: number) {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), BYTE_UNITS.length - 1);
  const value = bytes / 1000 ** power;
  return `${value < 10 ? Math.floor(value * 10) / 10 : Math.floor(value)} ${BYTE_UNITS[power]}`;
}

/** Shows the free space of the node's disk. Nodes of older releases report only a full disk. */
function Disk({ node: { up, why, status } }: { node: Api.NodeHealth }) {
  if (!up || !status) return '–';
  const { free, size } = status.disk ?? {};
  if (`${why ?? ''} ${status.why}`.includes('disk: '))
    return <Badge tone="bad">{free ? `only ${sizeOf(Number(free))} free` : 'full'}</Badge>;
  if (free === undefined) return 'has space';
  const text = `${sizeOf(Number(free))} free`;
  return Number(free) < DISK_LOW * Number(size) ? <Badge tone="warn">{text}</Badge> : text;
}

function Expiry({ ms }: { ms: string | undefined }) {
  if (ms === undefined) return 'no TLS';
  const left = Number(ms) - Date.now();
  return left < SOON_MS ? (
    <Badge tone={left < SOON_MS / 4 ? 'bad' : 'warn'}>in {lengthOf(Math.max(left, 0))}</Badge>
  ) : (
    dateOf(Number(ms))
  );
}

function clockOf(offset: string | null) {
  if (offset === null) return '–';
  const ms = Number(offset);
  return Math.abs(ms) < 500 ? 'right' : `${lengthOf(Math.abs(ms))} ${ms < 0 ? 'behind' : 'ahead'}`;
}

function Nodes({ nodes }: { nodes: Api.NodeHealth[] }) {
  const rows = nodes.map((node) => {
    const { node: id, address, up, lag, status, clock_offset_ms: offset } = node;
    const role =
      !up || !status ? (
        <Badge tone="bad">down</Badge>
      ) : (
        <Badge tone={status.state === 'leader' ? 'accent' : ''}>{status.state}</Badge>
      );
    return [
      `Node ${id}`,
      role,
      <span class="id">{address}</span>,
      lag ?? '–',
      <Disk node={node} />,
      clockOf(offset),
      up && status ? <Expiry ms={status.tls?.certificate_ends} /> : '–',
      status?.version ?? '–',
      up && status ? lengthOf(Number(status.uptime_ms)) : '–',
    ];
  });
  return (
    <>
      <Table
        caption="Nodes"
        columns={[
          'Node',
          'Role',
          'Address',
          { name: 'Lag', number: true },
          'Disk',
          'Clock',
          'Certificate',
          'Version',
          'Up for',
        ]}
        rows={rows}
      />
      <p class="quiet small">Lag: entries of the log that the node has not stored yet.</p>
    </>
  );
}

/** Adds the figures of a new answer to the samples, and returns all samples. */
function useSamples(health?: Api.Health) {
  const samples = useRef<Sample[]>([]);
  const counted = useRef<{ answer?: Api.Health; at: number; ballots: number | null }>({
    answer: undefined,
    at: 0,
    ballots: null,
  });
  if (health && health !== counted.current.answer) {
    const now = performance.now();
    const ballots = health.counts ? Number(health.counts.ballots) : null;
    const { at, ballots: before } = counted.current;
    const rate =
      ballots === null || before === null || ballots < before
        ? null
        : ((ballots - before) * 1000) / (now - at);
    const lags = health.nodes.filter(({ lag }) => lag !== null).map(({ lag }) => Number(lag));
    samples.current = [
      ...samples.current,
      { at: now, ballots: rate, lag: lags.length === 0 ? null : Math.max(...lags) },
    ].slice(-SAMPLES);
    counted.current = { answer: health, at: now, ballots };
  }
  return samples.current;
}

const rateText = (rate: number | null | undefined) =>
  rate === null || rate === undefined
    ? '–'
    : rate < 10
      ? String(Math.round(rate * 10) / 10)
      : Math.round(rate).toLocaleString('en');

export function Cluster() {
  const health = useLoaded('health', () => get('health', {}));
  useEffect(() => {
    const timer = setInterval(() => {
      if (!document.hidden) health.reload();
    }, EACH_MS);
    return () => clearInterval(timer);
  }, []);
  const samples = useSamples(health.value);
  const latest = samples.at(-1);
  return (
    <>
      <Heading title="Cluster">
        {health.value &&
          [health.value.name ?? 'No node answers', health.value.cluster].filter(Boolean).join(', ')}
      </Heading>
      <Governed />
      <Loaded from={health}>
        {(value) => {
          const [sentence, tone] = sentenceOf(value);
          return (
            <>
              <p class={`note ${tone}`} role="status">
                <b>{sentence}</b>
              </p>
              {health.problem && (
                <p class="note warn">The server does not answer now. This is what it said last.</p>
              )}
              {value.warnings.length > 0 && <Warnings warnings={value.warnings} />}
              <Figures
                items={[
                  { name: 'Ballots a second', value: rateText(latest?.ballots) },
                  {
                    name: 'Ballots in all',
                    value: value.counts ? Number(value.counts.ballots).toLocaleString('en') : '–',
                  },
                  { name: 'Greatest lag', value: latest?.lag ?? '–', note: 'entries' },
                  {
                    name: 'State machine',
                    value: value.rules.in_force ? `version ${value.rules.in_force}` : '–',
                  },
                ]}
              />
              <Section title="Nodes">
                <Nodes nodes={value.nodes} />
              </Section>
              <Section title="Live">
                <div class="charts">
                  <Chart
                    title="Ballots a second"
                    note="Since this page was opened, two minutes at most"
                  >
                    <Trail
                      label="Ballots a second"
                      values={samples.map(({ ballots }) => ballots)}
                      length={SAMPLES}
                    />
                  </Chart>
                  <Chart title="Greatest lag of a node" note="Entries that it has not stored yet">
                    <Trail
                      label="Greatest lag in entries"
                      values={samples.map(({ lag }) => lag)}
                      length={SAMPLES}
                    />
                  </Chart>
                </div>
              </Section>
            </>
          );
        }}
      </Loaded>
    </>
  );
}
