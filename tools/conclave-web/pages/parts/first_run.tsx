// The first steps of a new group, which its chairs see on Home until it has a constitution.
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../lib/answer.ts';
import { useKept } from '../lib/kept.ts';
import { locale, t } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { changesMember, onlyOperates } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';
import { Icon } from './icon.tsx';
import { Item, Section } from './parts.tsx';

const opensPoll = ({ type }: ClusterEvent) => type === 'poll.opened';
const changesNode = ({ type }: ClusterEvent) => type === 'node.changed';

function Step({
  isDone,
  number,
  ...item
}: {
  isDone: boolean;
  number: number;
  href: string;
  title: string;
  children: ComponentChildren;
}) {
  const lead = (
    <span class={isDone ? 'glyph good' : 'glyph'} aria-hidden="true">
      {isDone ? <Icon name="check" /> : number.toLocaleString(locale)}
    </span>
  );
  return <Item {...item} lead={lead} end={isDone && <span class="tag good">{t('Done')}</span>} />;
}

export function FirstRun() {
  const { chair, member } = useReader();
  const [isHidden, hide] = useKept('first steps hidden', false);
  const [hasChosen] = useKept('privacy chosen', false);
  const isShown = chair === true && !isHidden;
  const start = useAnswer('', {}, ({ type }) => type.startsWith('cluster.')).value;
  const members = useAnswer(isShown ? 'members' : null, { limit: 10 }, changesMember).value;
  const polls = useAnswer(isShown ? 'polls' : null, { limit: 1 }, opensPoll).value;
  const nodes = useAnswer(isShown ? 'nodes' : null, {}, changesNode).value;
  if (!isShown || !member || !start || !members) return null;
  const people = members.items.filter((each) => each.kind !== 'service' && !onlyOperates(each));
  const nodeCount = nodes?.items.filter(({ role }) => role === 'voter').length;
  const isPrivate = start.reads === 'members';
  const close = (
    <button class="link" onClick={() => hide(true)}>
      {t('Hide this list')}
    </button>
  );
  return (
    <Section title={t('Set up your group')} aside={close}>
      <ol class="list">
        <Step
          number={1}
          isDone={member.name !== '' && member.name !== member.id}
          href="/settings"
          title={t('Name the group, and yourself')}
        >
          {t('Invitations show both names.')}
        </Step>
        <Step
          number={2}
          isDone={isPrivate || hasChosen}
          href="/settings#reads"
          title={t('Choose who may read')}
        >
          {isPrivate
            ? t('Only members can read.')
            : t('At the moment anybody can read, also who voted how.')}
        </Step>
        <Step
          number={3}
          isDone={(member.spares ?? []).some(({ purpose }) => purpose !== 'link')}
          href="/account"
          title={t('Keep a way back in')}
        >
          {t('A passkey or a recovery code helps if you lose this device.')}
        </Step>
        <Step
          number={4}
          isDone={people.length > 1}
          href="/people/invite"
          title={t('Invite your people')}
        >
          {t('Paste the list of today’s members. Under a constitution, newcomers may need a vote.')}
        </Step>
        <Step
          number={5}
          isDone={Boolean(polls?.items.length)}
          href="/chair/open-poll"
          title={t('Open a first vote')}
        >
          {t('Everybody whom you have invited by then can take part.')}
        </Step>
        <Step number={6} isDone={false} href="/rules/start" title={t('Choose a constitution')}>
          {t('Until then, any chair can overrule everything.')}
        </Step>
        {nodeCount !== undefined && nodeCount < 3 && (
          <Step number={7} isDone={false} href="/cluster#new-nodes" title={t('Add servers')}>
            {t('With three servers, voting goes on if one fails.')}
          </Step>
        )}
      </ol>
    </Section>
  );
}
