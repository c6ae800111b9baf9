// The first steps of a new group, which its chairs see on Home until it has a constitution.
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../lib/answer.ts';
import { useKept } from '../lib/kept.ts';
import { t } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { changesMember, onlyOperates } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';
import { Icon } from './icon.tsx';
import { Item, Section } from './parts.tsx';

/** What `conclave-local` calls its group. */
const TRIAL_NAME = 'local';

const opensPoll = ({ type }: ClusterEvent) => type === 'poll.opened';
const changesNode = ({ type }: ClusterEvent) => type === 'node.changed';

function Step({
  isDone,
  ...item
}: {
  isDone: boolean;
  href: string;
  title: string;
  children: ComponentChildren;
}) {
  const lead = (
    <span class={isDone ? 'glyph good' : 'glyph'} aria-hidden="true">
      {isDone && <Icon name="check" />}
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
      <ol class="list first-steps">
        <Step
          isDone={start.name !== TRIAL_NAME && member.name !== '' && member.name !== member.id}
          href="/settings"
          title={t('Name the group, and yourself')}
        >
          {t('Invitations show both names.')}
        </Step>
        <Step
          isDone={isPrivate || hasChosen}
          href="/settings#reads"
          title={t('Choose who may read')}
        >
          {isPrivate
            ? t('Only members can read.')
            : t('At the moment anybody can read, also who voted how.')}
        </Step>

        <Step
          isDone={Boolean(start.privacy)}
          href="/settings#privacy"
          title={t('Link your privacy notice')}
        >
          {t('People can then read it before they join.')}
        </Step>
        <Step
          isDone={(member.spares ?? []).some(({ purpose }) => purpose !== 'link')}
          href="/account"
          title={t('Keep a way back in')}
        >
          {t('A passkey or a recovery code helps if you lose this device.')}
        </Step>
        <Step isDone={people.length > 1} href="/people/invite" title={t('Invite your people')}>
          {t('Paste the list of today’s members. Under a constitution, newcomers may need a vote.')}
        </Step>
        <Step
          isDone={Boolean(polls?.items.length)}
          href="/chair/open-poll"
          title={t('Open a first vote')}
        >
          {t('Everybody whom you have invited by then can take part.')}
        </Step>
        <Step isDone={false} href="/rules/start" title={t('Choose a constitution')}>
          {t('Until then, any chair can overrule everything.')}
        </Step>
        {nodeCount !== undefined && nodeCount < 3 && (
          <Step isDone={false} href="/cluster#new-nodes" title={t('Add servers')}>
            {t('With three servers, voting goes on if one fails.')}
          </Step>
        )}
      </ol>
    </Section>
  );
}
