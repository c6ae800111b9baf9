// Hides the functions that need a chair, or a power of the constitution, from other readers, and
// tells them whom to ask.
import type { ComponentChildren } from 'preact';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { canSign, useIdentity } from '../lib/keys.ts';
import { useMembers } from '../lib/members.ts';
import { maySome, useConstitution, useReader } from '../lib/reader.ts';
import { CannotSign } from './cannot_sign.tsx';
import { Loaded } from './parts.tsx';

const isChair = (member: Api.Member) =>
  member?.status === 'active' && member.roles.includes('chair');

function WithoutPower() {
  const who = useIdentity();
  return (
    <p class="note">
      <strong>This needs a power that you do not hold.</strong> The{' '}
      <a href="/constitution">constitution</a> says who does. Everything else needs a{' '}
      <a href="/submit">proposal</a>. {!who && <a href="/keys">Sign in</a>}
    </p>
  );
}

function Others() {
  const who = useIdentity();
  const { members } = useMembers();
  const chairs = [...members.values()].filter(isChair);
  return (
    <div class="note stack">
      <p>
        <strong>Only chairs can do this.</strong>{' '}
        {who ? (
          `You are signed in as ${who.member}, who is not a chair.`
        ) : (
          <>
            You are not signed in. <a href="/keys">Sign in</a>
          </>
        )}
      </p>
      {chairs.length > 0 && (
        <p>
          Ask one of them:{' '}
          {chairs.map((chair, i) => (
            <>
              {i > 0 && ', '}
              <a href={`/${pathOf('members', chair.id)}`}>{chair.name || chair.id}</a>
            </>
          ))}
          .
        </p>
      )}
    </div>
  );
}

function Refused() {
  const cluster = useConstitution();
  return (
    <Loaded from={cluster}>
      {({ constitution }) => (constitution ? <WithoutPower /> : <Others />)}
    </Loaded>
  );
}

/** Shows its children to chairs, or under a constitution to the holders of one of `powers`. */
export function ChairsOnly({
  powers = [],
  children,
}: {
  powers?: string[];
  children?: ComponentChildren;
}) {
  const reader = useReader();
  if (!canSign()) return <CannotSign />;
  if (reader.chair === undefined)
    return (
      <p class="quiet" role="status">
        Loading …
      </p>
    );
  return reader.chair || powers.some((power) => maySome(reader, power)) ? children : <Refused />;
}
