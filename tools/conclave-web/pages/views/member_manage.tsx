// The forms with which chairs, or the holders of a power, change a member.
import { useState } from 'preact/hooks';
import type * as Api from '../lib/answers.d.ts';
import { keyText } from '../lib/keys.ts';
import { labelsOf, storedGroups } from '../lib/people.ts';
import { may, type Reader } from '../lib/reader.ts';
import { fromHex } from '../lib/sign.ts';
import { Act } from '../parts/act.tsx';
import { Choice, IdInput, Input } from '../parts/input.tsx';
import { keysInForce } from '../parts/new_keys.tsx';
import { Section } from '../parts/parts.tsx';

/** The statuses that a chair can give, in the order in which the form offers them. */
const OFFERED = ['active', 'applicant', 'suspended', 'retired'] as const;

const EFFECTS: Record<string, string> = {
  active: 'will be on the roll of polls that open from now on.',
  applicant: 'can comment and submit proposals, but is not on the roll of later polls.',
  suspended:
    'cannot comment or submit anything, and is not on the roll of later polls. ' +
    'You can end this at any time.',
  retired:
    'cannot comment or submit anything, and is not on the roll of later polls. ' +
    'This can be undone.',
};

function Status({
  member,
  name,
  offered = OFFERED,
}: {
  member: Api.MemberGetAnswer;
  name: string;
  offered?: readonly (typeof OFFERED)[number][];
}) {
  const [status, setStatus] = useState(member.status);
  const options = member.status in EFFECTS ? offered : [member.status, ...offered];
  return (
    <>
      <Choice
        label="Status"
        value={status}
        change={setStatus}
        options={options.map((each) => [each, each])}
      />
      {status !== member.status && status !== 'revoked' && (
        <Act
          key={status}
          label={`Make ${name} ${status}`}
          danger={status !== 'active'}
          command={() => ({ kind: 'member.update', body: { id: member.id, status } })}
        >
          <p>
            <strong>
              {name} {EFFECTS[status]}
            </strong>
          </p>
          <p>Polls that are open now keep their roll: who is on it can still vote there.</p>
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

function Labels({ member, name }: { member: Api.MemberGetAnswer; name: string }) {
  const [groups, setGroups] = useState(
    [...new Set([...member.classes, ...member.roles])].join(' '),
  );
  const { classes, roles } = storedGroups(labelsOf(groups), member);
  const change = {
    ...changes('roles', member.roles, roles),
    ...changes('classes', member.classes, classes),
  };
  const isChair = roles.includes('chair');
  return (
    <>
      <IdInput
        label="Groups"
        help="Such as board, chair or expert:technical. Rules and polls can name groups."
        value={groups}
        change={setGroups}
      />
      {Object.keys(change).length > 0 && (
        <Act
          key={groups}
          label="Save the groups"
          command={() => ({ kind: 'member.update', body: { id: member.id, ...change } })}
        >
          <p>
            <strong>This holds for polls that open from now on.</strong> Open polls keep their roll.
          </p>
          {isChair && !member.roles.includes('chair') && (
            <p>
              As a chair, {name} can admit and suspend members, open and close polls, and change the
              nodes.
            </p>
          )}
          {!isChair && member.roles.includes('chair') && <p>{name} will no longer be a chair.</p>}
        </Act>
      )}
    </>
  );
}

function LostKeys({ member, name }: { member: Api.MemberGetAnswer; name: string }) {
  const [reason, setReason] = useState('');
  const keys = keysInForce(member);
  if (keys.length === 0) return null;
  const given = reason.trim() || undefined;
  return (
    <details>
      <summary>A lost or stolen key</summary>
      <div class="stack">
        <Input
          label="Reason"
          help="Everybody can read it."
          value={reason}
          change={setReason}
          maxlength={120}
        />
        {keys.length > 1 &&
          keys.map((entry) => {
            const key = fromHex(entry.key);
            return (
              <Act
                key={`${entry.key} ${reason}`}
                label={`Remove ${entry.name || keyText(key).slice(0, 16)}`}
                danger
                command={() => ({
                  kind: 'member.remove-key',
                  body: { key, id: member.id, reason: given },
                })}
              >
                <p>
                  <strong>This device can no longer sign as {name}.</strong> The other keys stay
                  valid.
                </p>
              </Act>
            );
          })}
        <Act
          key={reason}
          label="Revoke this member for good"
          danger
          command={() => ({ kind: 'member.revoke', body: { id: member.id, reason: given } })}
        >
          <p>
            <strong>{name} can never sign again, and this cannot be undone.</strong> The id{' '}
            {member.id} stays taken: {name} can return only as a new member, with another id. Votes
            that were cast still count.
          </p>
        </Act>
      </div>
    </details>
  );
}

export function ManageMember({ member, reader }: { member: Api.MemberGetAnswer; reader: Reader }) {
  const name = member.name || member.id;
  const version = [member.status, ...member.roles, '', ...member.classes].join(' ');
  if (member.status === 'revoked') return null;
  if (!reader.chair) {
    const changesAll = may(reader, 'membership') && member.status !== 'historic';
    if (!changesAll && !(may(reader, 'register') && member.status === 'applicant')) return null;
    return (
      <Section title="Membership" key={version}>
        <Status
          member={member}
          name={name}
          offered={changesAll ? OFFERED : ['applicant', 'retired']}
        />
      </Section>
    );
  }
  return (
    <Section title="For chairs" key={version}>
      <Status member={member} name={name} />
      <Labels member={member} name={name} />
      <LostKeys member={member} name={name} />
    </Section>
  );
}
