// The member whose key is in this browser, and what they may do.
import { useAnswer } from './answer.ts';
import { pathOf } from './api.ts';
import { useIdentity } from './keys.ts';
import { aboutMember } from './people.ts';

/** Returns the member who is signed in. `id` is '' without a key, and `member` undefined until the answer to members/ID arrives. `chair` is
 * undefined until it is known. */
export function useReader(): {
  id: string;
  member: any;
  chair: boolean | undefined;
  active: boolean;
  applicant: boolean;
  labels: string[];
} {
  const who = useIdentity();
  const { value, problem } = useAnswer(
    who ? pathOf('members', who.member) : null,
    {},
    aboutMember(who?.member ?? ''),
  );
  const active = value?.status === 'active';
  const known = who === null || problem || value;
  return {
    id: who?.member ?? '',
    member: value,
    active,
    applicant: value?.status === 'applicant',
    labels: value ? [...value.roles, ...value.classes] : [],
    chair: known ? active && value.roles.includes('chair') : undefined,
  };
}
