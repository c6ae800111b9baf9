// The state of the cluster for its operators: warnings with the commands that help, and all nodes,
// updated live.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useRef } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { may, useReader } from '../lib/reader.ts';
import { dateOf, fromNow, lengthOf } from '../lib/time.tsx';
import { Chart, Trail } from '../parts/chart.tsx';
import { Command } from '../parts/command.tsx';
import { Governed } from '../parts/governed.tsx';
import { Badge, Figures, Heading, Loaded, Section, Table } from '../parts/parts.tsx';
import { Troubles, useTroubles } from '../parts/troubles.tsx';
import { Services, TrusteeStates } from './cluster_services.tsx';
import { NewNodes } from './cluster_tokens.tsx';

const EACH_MS = 1000;
const SAMPLES = 120;
const SOON_MS = 30 * 86_400_000;
const DISK_LOW = 0.15; // the same share as in the alerts for Prometheus
const BYTE_UNITS = ['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte', 'petabyte'];

type Sample = { at: number; ballots: number | null; lag: number | null };

function sentenceOf({ health, up, of }: Api.Health): [string, 'good' | 'warn' | 'bad'] {
  const counts = { up: Number(up), count: Number(of) };
  if (health === 'healthy' && counts.count === 1)
    return [t('There is only one node. If it fails, nobody can vote'), 'warn'];
  if (health === 'healthy') return [t('Healthy: all {count} nodes are up', counts), 'good'];
  if (health === 'degraded')
    return [
      t(
        'Degraded, {up} of {count} nodes are well: votes are counted, but something is wrong',
        counts,
      ),
      'warn',
    ];
  if (health === 'halted')
    return [
      t('Halted: the nodes cannot apply an entry, and nobody can vote until it is set aside'),
      'bad',
    ];
  return [t('No quorum, {up} of {count} nodes are up: nothing can be decided', counts), 'bad'];
}

function Warnings({ warnings }: { warnings: Api.Health['warnings'] }) {
  const tones: Record<string, string> = { critical: 'bad', warning: 'warn', note: '' };
  return (
    <ul class="warnings" aria-label={t('Warnings')}>
      {warnings.map(({ level, text, command, where }) => (
        <li class={`note ${tones[level]}`}>
          <p lang="en" dir="ltr">
            {text}
          </p>
          <div class="row">
            <Command command={command} />
            {where && <span class="small">{where}</span>}
          </div>
        </li>
      ))}
    </ul>
  );
}

/** Formats a size: "1.5 GB", "120 GB". */
function sizeOf(bytes: number) {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), BYTE_UNITS.length - 1);
  const value = bytes / 1000 ** power;
  return (value < 10 ? Math.floor(value * 10) / 10 : Math.floor(value)).toLocaleString(locale, {
    style: 'unit',
    unit: BYTE_UNITS[power],
  });
}

/** Shows the free space of the node's disk. */
function Disk({ node: { up, why, status } }: { node: Api.NodeHealth }) {
  if (!up || !status) return '–';
  const { free, size } = status.disk ?? {};
  if (`${why ?? ''} ${status.why}`.includes('disk: '))
    return (
      <Badge tone="bad">
        {free ? t('only {size} free', { size: sizeOf(Number(free)) }) : t('full')}
      </Badge>
    );
  if (free === undefined) return t('has space');
  const text = t('{size} free', { size: sizeOf(Number(free)) });
  return Number(free) < DISK_LOW * Number(size) ? <Badge tone="warn">{text}</Badge> : text;
}

function Expiry({ ms }: { ms: string | undefined }) {
  if (ms === undefined) return t('no TLS');
  const left = Number(ms) - Date.now();
  return left < SOON_MS ? (
    <Badge tone={left < SOON_MS / 4 ? 'bad' : 'warn'}>{fromNow(Number(ms))}</Badge>
  ) : (
    dateOf(Number(ms))
  );
}

function clockOf(offset: string | null) {
  if (offset === null) return '–';
  const ms = Number(offset);
  if (Math.abs(ms) < 500) return t('right##of a clock');
  const duration = lengthOf(Math.abs(ms));
  return ms < 0 ? t('{duration} behind', { duration }) : t('{duration} ahead', { duration });
}

function Nodes({ nodes }: { nodes: Api.NodeHealth[] }) {
  const rows = nodes.map((node) => {
    const { node: id, address, up, lag, status, clock_offset_ms: offset } = node;
    const role = up ? (
      <Badge tone={status?.state === 'leader' ? 'accent' : ''}>{status?.state ?? '–'}</Badge>
    ) : (
      <Badge tone="bad">{t('down##of a server')}</Badge>
    );
    return [
      t('Node {node}', { node: id }),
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
      <div class="scroll" tabindex={0} role="group" aria-label={t('Nodes')}>
        <Table
          caption={t('Nodes')}
          columns={[
            t('Node'),
            t('Role'),
            t('Address'),
            { name: t('Lag'), number: true },
            t('Disk'),
            t('Clock'),
            t('Certificate'),
            t('Version'),
            t('Up for'),
          ]}
          rows={rows}
        />
      </div>
      <p class="small">{t('Lag: entries of the log that the node has not stored yet.')}</p>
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
      ? rate.toLocaleString(locale, { maximumFractionDigits: 1 })
      : Math.round(rate).toLocaleString(locale);

export function Cluster() {
  const health = useLoaded('health', () => get('health', {}));
  useEffect(() => {
    const timer = setInterval(() => {
      if (!document.hidden) health.reload();
    }, EACH_MS);
    return () => clearInterval(timer);
  }, []);
  const operates = may(useReader(), 'nodes');
  const troubles = useTroubles();
  // The warnings already have the troubles of the nodes themselves.
  const others =
    troubles?.items.filter(({ key }) => !/^(node\/|(quorum|halt|tls)$)/.test(key)) ?? [];
  const samples = useSamples(health.value);
  const latest = samples.at(-1);
  return (
    <>
      <Heading title={t('Servers')}>
        {t('Several servers, called nodes, each keep all our records.')}
      </Heading>
      <Governed />
      <Loaded from={health}>
        {(value) => {
          const [sentence, tone] = sentenceOf(value);
          return (
            <>
              <p class={`note ${tone === 'good' && others.length > 0 ? '' : tone}`} role="status">
                <b>{sentence}</b>
              </p>
              {health.problem && (
                <p class="note warn">
                  {t('The server does not answer now. This is what it said last.')}
                </p>
              )}
              {value.warnings.length > 0 && <Warnings warnings={value.warnings} />}
              {others.length > 0 && <Troubles items={others} />}
              <Figures
                items={[
                  { name: t('Ballots a second'), value: rateText(latest?.ballots) },
                  {
                    name: t('Ballots in all'),
                    value: value.counts ? Number(value.counts.ballots).toLocaleString(locale) : '–',
                  },
                  { name: t('Greatest lag'), value: latest?.lag ?? '–', note: t('entries') },
                  {
                    name: t('State machine'),
                    value: value.rules.in_force
                      ? t('Version {number}', { number: Number(value.rules.in_force) })
                      : '–',
                  },
                ]}
              />
              <Section title={t('Nodes')}>
                <Nodes nodes={value.nodes} />
              </Section>
              {troubles && <Services nodes={value.nodes} />}
              {troubles && <TrusteeStates trustees={troubles.trustees} />}
              {operates && <NewNodes health={value} />}
              <Section title={t('Live')}>
                <div class="charts">
                  <Chart
                    title={t('Ballots a second')}
                    note={t('Since this page was opened, two minutes at most')}
                  >
                    <Trail
                      label={t('Ballots a second')}
                      values={samples.map(({ ballots }) => ballots)}
                      length={SAMPLES}
                    />
                  </Chart>
                  <Chart
                    title={t('Greatest lag of a node')}
                    note={t('Entries that it has not stored yet')}
                  >
                    <Trail
                      label={t('Greatest lag in entries')}
                      values={samples.map(({ lag }) => lag)}
                      length={SAMPLES}
                    />
                  </Chart>
                </div>
              </Section>
              {value.cluster && (
                <details>
                  <summary>{t('For the command line')}</summary>
                  <p class="small">
                    {tx('The id of this cluster is {id}.', { id: <code>{value.cluster}</code> })}
                  </p>
                </details>
              )}{' '}
            </>
          );
        }}
      </Loaded>
    </>
  );
}
