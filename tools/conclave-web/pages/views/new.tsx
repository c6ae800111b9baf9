// Everything that the reader can begin: a proposal, and what their powers allow.
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { groupsUnder, may, maySome, useMayPropose, useReader } from '../lib/reader.ts';
import { Governed } from '../parts/governed.tsx';
import { Glyph, Icon, type IconName } from '../parts/icon.tsx';
import { Heading, Item, Status } from '../parts/parts.tsx';
import { Title } from '../parts/subject.tsx';

export function New() {
  const reader = useReader();
  const { bound, active, applicant } = reader;
  const mayPropose = useMayPropose(reader);
  const ways: [boolean, IconName, string, string, string][] = [
    [
      applicant && mayPropose,
      'pencil',
      '/submit',
      t('Apply for membership'),
      t('Tell us why you want to join.'),
    ],
    [
      active && mayPropose,
      'pencil',
      '/submit',
      t('Make a proposal'),
      t('Write a text that we discuss, and then vote on.'),
    ],
    [
      !bound && may(reader, 'polls'),
      'vote',
      '/chair/open-poll',
      t('Open a vote'),
      t('Ask a question, or hold an election.'),
    ],
    [
      bound && maySome(reader, 'polls'),
      'vote',
      '/chair/open-poll',
      t('Ask a quick question'),
      t('Ask what people think. It binds nobody.'),
    ],
    [
      maySome(reader, 'meetings'),
      'calendar',
      '/chair/meeting',
      t('Call a meeting'),
      t('Set a time, a place and an agenda.'),
    ],
    [
      may(reader, 'membership') || may(reader, 'register'),
      'people',
      '/people/invite',
      t('Invite people'),
      t('Paste a list of names. Each gets a link.'),
    ],
    [active, 'rules', '/rules', t('Change a rule'), t('See how we decide, and what to change.')],
  ];
  const next = <Icon name="next" />;
  return (
    <>
      <Heading title={t('Start something new')} />
      {reader.chair !== undefined && !active && !applicant && (
        <Status
          icon="info"
          action={
            !reader.id && (
              <a class="button main" href="/sign-in">
                {t('Sign in')}
              </a>
            )
          }
        >
          {t('Only members can start something.')}
        </Status>
      )}
      <ul class="list bare narrow">
        {ways.map(
          ([isAllowed, icon, href, title, text]) =>
            isAllowed && (
              <Item lead={<Glyph name={icon} tone="good" />} href={href} title={title} end={next}>
                {text}
              </Item>
            ),
        )}
        {groupsUnder(reader.powers, 'group').map((group) => (
          <Item
            lead={<Glyph name="people" tone="good" />}
            href={`/${pathOf('groups', group)}`}
            end={next}
            title={tx('Add somebody to {group}', { group: <Title on={`group/${group}`} /> })}
          />
        ))}
      </ul>
      {reader.chair && (
        <div class="narrow">
          <Governed />
        </div>
      )}
    </>
  );
}
