// The forms with which chairs, or the holders of a power, change a member.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { useState } from 'preact/hooks';
import { t, tx } from '../lib/language.tsx';
import { keysInForce, sparesInForce, statusWords, storedGroups } from '../lib/people.ts';
import { may, type Reader } from '../lib/reader.ts';
import { urlOf } from '../lib/root.ts';
import { Act } from '../parts/act.tsx';
import { mayInvite } from '../parts/expired_links.tsx';
import { GroupChoice } from '../parts/group_choice.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { keyName } from '../parts/key_list.tsx';
import { Section } from '../parts/parts.tsx';
import { PassLink } from '../parts/pass_link.tsx';
import { Rename } from '../parts/rename.tsx';

/** The statuses that an officer can give, in the order in which the form offers them. */
const OFFERED = ['active', 'applicant', 'suspended', 'retired'] as const;
type Offered = (typeof OFFERED)[number];
type Props = { member: Api.MemberGetAnswer; name: string };

const effectOf = (status: Offered, name: string) =>
  ({
    active: tx('{name} will take part in votes that open from now on.', { name }),
    applicant: tx('{name} can comment and propose, but takes no part in later votes.', { name }),
    suspended: tx('{name} takes no part in anything new, until you end this.', { name }),
    retired: tx('{name} takes no part in anything new, and may return later.', { name }),
  })[status];

function Status({ member, name, offered }: Props & { offered: readonly Offered[] }) {
  const [chosen, setChosen] = useState(member.status);
  const status = offered.find((each) => each === chosen && each !== member.status);
  return (
    <>
      <Choice
        label={t('Status')}
        value={chosen}
        change={setChosen}
        options={[...new Set([...offered, member.status])].map((each) => [each, statusWords(each)])}
      />
      {status && (
        <Act
          key={status}
          label={t('Change the status')}
          danger={status !== 'active'}
          command={() => ({ kind: 'member.update', body: { id: member.id, status } })}
        >
          <p>
            <strong>{effectOf(status, name)}</strong>
          </p>
          <p>{t('Who takes part in the votes that are open now doesn’t change.')}</p>
        </Act>
      )}
    </>
  );
}

/** Returns the difference between two sets of labels as fields of member.update. */
function changes(name: string, before: string[], after: string[]) {
  const added = after.filter((label) => !before.includes(label));
  const removed = before.filter((label) => !after.includes(label));
  return {
    ...(added.length > 0 && { [`add_${name}`]: added }),
    ...(removed.length > 0 && { [`remove_${name}`]: removed }),
  };
}

function Labels({ member, name }: Props) {
  const [groups, setGroups] = useState([...new Set([...member.classes, ...member.roles])]);
  const { classes, roles } = storedGroups(groups, member);
  const change = {
    ...changes('roles', member.roles, roles),
    ...changes('classes', member.classes, classes),
  };
  const [wasChair, isChair] = [member.roles.includes('chair'), roles.includes('chair')];
  return (
    <>
      <GroupChoice value={groups} change={setGroups} />
      {Object.keys(change).length > 0 && (
        <Act
          key={groups.join()}
          label={t('Change the groups')}
          main
          command={() => ({ kind: 'member.update', body: { id: member.id, ...change } })}
        >
          <p>{t('This holds for votes that open from now on.')}</p>
          {isChair && !wasChair && (
            <p>
              {tx('As a chair, {name} can admit members, open votes and change all rules.', {
                name,
              })}
            </p>
          )}
          {!isChair && wasChair && <p>{tx('{name} will no longer be a chair.', { name })}</p>}
          {roles.includes('operator') && !member.roles.includes('operator') && (
            <p>
              {tx('As an operator, {name} can add and remove servers, and restore backups.', {
                name,
              })}
            </p>
          )}
        </Act>
      )}
    </>
  );
}

function Weight({ member, name }: Props) {
  const [typed, setTyped] = useState(member.weight);
  const weight = Number(typed);
  return (
    <details>
      <summary>{t('Change the weight of a member’s vote')}</summary>
      <div class="stack tight">
        <Input
          type="number"
          min={1}
          label={t('Weight of the vote')}
          value={typed}
          change={setTyped}
        />
        {/^\d+$/.test(typed) && typed !== member.weight && (
          <Act
            key={typed}
            label={t('Save the weight')}
            atOnce
            command={() => ({ kind: 'member.update', body: { id: member.id, weight } })}
          >
            <p>
              <strong>
                {tx('The vote of {name} will have the weight {weight}.', { name, weight })}
              </strong>{' '}
              {t('This holds for votes that open from now on.')}
            </p>
          </Act>
        )}
      </div>
    </details>
  );
}

const LostAccess = ({ member, name }: Props) => (
  <details>
    <summary>{t('Has lost access')}</summary>
    <div class="stack tight">
      <p class="small">
        {tx('Send {name} this link. It has no secret, and lets them ask.', { name })}
      </p>
      <PassLink
        label={t('Link to get back in')}
        link={urlOf(`/lost?member=${encodeURIComponent(member.id)}`)}
        message={t('Open this link to get back in.')}
      />
    </div>
  </details>
);

function Stolen({ member, name }: Props) {
  const [reason, setReason] = useState('');
  const devices = keysInForce(member);
  const spares = sparesInForce(member);
  const given = reason.trim() || undefined;
  return (
    <details>
      <summary>{t('A stolen device or link')}</summary>
      <div class="stack tight">
        <Input
          label={t('Reason')}
          help={t('Everybody can read it.')}
          value={reason}
          change={setReason}
          maxlength={120}
        />
        {[...(devices.length > 1 ? devices : []), ...spares].map((entry) => (
          <Act
            key={`${entry.key} ${reason}`}
            label={t('Remove “{name}”', { name: keyName(entry) })}
            danger
            command={() => ({
              kind: 'member.remove-key',
              body: { key: fromHex(entry.key), id: member.id, reason: given },
            })}
          >
            <p>
              <strong>{tx('“{name}” will never work again.', { name: keyName(entry) })}</strong>{' '}
              {spares.length === 0 && tx('{name} has no passkey or recovery code.', { name })}
            </p>
          </Act>
        ))}
        <Act
          key={reason}
          label={t('Shut this member out for good')}
          danger
          command={() => ({ kind: 'member.revoke', body: { id: member.id, reason: given } })}
        >
          <p>
            <strong>
              {tx('{name} can return only by a new invitation. This cannot be undone.', { name })}
            </strong>{' '}
            {t('Votes that were cast still count.')}
          </p>
        </Act>
      </div>
    </details>
  );
}

export function ManageMember({ member, reader }: { member: Api.MemberGetAnswer; reader: Reader }) {
  const props = { member, name: member.name || member.id };
  const changesAll = reader.chair || (may(reader, 'membership') && member.status !== 'historic');
  const changesSome = changesAll || (may(reader, 'register') && member.status === 'applicant');
  // A new link is quicker for an invitee, but a constitution may let nobody make one.
  const getsLink = member.joined === false && mayInvite(reader, member);
  const recovers = may(reader, 'recover') && !getsLink && member.id !== reader.id;
  if (member.status === 'revoked' || !(changesSome || recovers)) return null;
  return (
    <Section
      title={t('For officers')}
      key={[member.status, ...member.roles, '', ...member.classes].join(' ')}
    >
      {changesSome && (
        <Status {...props} offered={changesAll ? OFFERED : ['applicant', 'retired']} />
      )}
      {reader.chair && <Labels {...props} />}
      {changesSome && (
        <details>
          <summary>{t('Correct the name or kind')}</summary>
          <Rename member={member} />
        </details>
      )}
      {changesAll && <Weight {...props} />}
      {recovers && <LostAccess {...props} />}
      {reader.chair && <Stolen {...props} />}
    </Section>
  );
}
