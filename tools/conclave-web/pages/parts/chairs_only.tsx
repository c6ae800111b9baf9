// Hides the functions that only chairs may use from other readers, and tells them who the chairs
// are.
import type { ComponentChildren } from 'preact';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { canSign, useIdentity } from '../lib/keys.ts';
import { useMembers } from '../lib/members.ts';
import { useReader } from '../lib/reader.ts';
import { CannotSign } from './cannot_sign.tsx';

const isChair = (member: Api.Member) =>
  member?.status === 'active' && member.roles.includes('chair');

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

/** Shows its children to chairs. */
export function ChairsOnly({ children }: { children?: ComponentChildren }) {
  const { chair: allowed } = useReader();
  if (!canSign()) return <CannotSign />;
  if (allowed === undefined)
    return (
      <p class="quiet" role="status">
        Loading …
      </p>
    );
  return allowed ? children : <Others />;
}
