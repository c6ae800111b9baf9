// What runs beside the nodes: gateways, mailers, backups and trustees.
import type * as Api from 'conclave-client/answers.ts';
import { t } from '../lib/language.tsx';
import { dateOf, fromNow } from '../lib/time.tsx';
import { Badge, Section, Table } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';

const SILENT_MS = 40_000; // as in src/client/trouble/trouble.c

function Service({ node, name }: { node: Api.NodeHealth; name: Api.ServiceReport['service'] }) {
  const report = node.status?.services?.find(({ service }) => service === name);
  const isProgram = name === 'gateway' || name === 'mailer';
  if (!report) return '–';
  if (Number(report.age_ms) > SILENT_MS)
    return isProgram ? <Badge tone="bad">{t('silent##of a program')}</Badge> : '–';
  if (report.state === 'none') return '–';
  if (report.state === 'failed') return <Badge tone="bad">{t('failed##of a service')}</Badge>;
  const time = Number(report.time);
  if (name === 'certificate') return time ? t('until {date}', { date: dateOf(time) }) : '–';
  if (name !== 'backup') return isProgram ? t('running##of a program') : t('nothing stuck');
  const saved = time ? fromNow(time) : t('none yet##backup');
  return report.state !== 'ok' ? <Badge tone="bad">{saved}</Badge> : saved;
}

export function Services({ nodes }: { nodes: Api.NodeHealth[] }) {
  const names = ['backup', 'gateway', 'certificate', 'mailer', 'mail'] as const;
  if (!nodes.some(({ status }) => status?.services?.length)) return null;
  return (
    <Section title={t('Services')}>
      <Table
        caption={t('Services')}
        columns={[
          t('Node'),
          t('Last backup'),
          t('Gateway'),
          t('Certificate of the site'),
          t('Mailer'),
          t('Mail'),
        ]}
        rows={nodes.map((node) => [
          t('Node {node}', { node: node.node }),
          ...names.map((name) => <Service node={node} name={name} />),
        ])}
      />
    </Section>
  );
}

export function TrusteeStates({ trustees }: { trustees: Api.Troubles['trustees'] }) {
  const states = {
    running: t('running##of a program'),
    silent: <Badge tone="bad">{t('silent##of a program')}</Badge>,
    unknown: '–',
  };
  if (trustees.length === 0) return null;
  return (
    <Section title={t('Trustees')}>
      <Table
        caption={t('Trustees')}
        columns={[t('Trustee'), t('Run by'), t('State')]}
        rows={trustees.map(({ id, node, operator, state }) => [
          <span class="id">{id}</span>,
          node ? t('Node {node}', { node }) : <Name id={operator} />,
          states[state],
        ])}
      />
    </Section>
  );
}
