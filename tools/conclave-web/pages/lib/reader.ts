// The member whose key is in this browser, and what they may do.
import { useAnswer } from './answer.ts';
import type * as Api from './answers.d.ts';
import { useIdentity } from './keys.ts';
import { aboutMember } from './people.ts';

/** The member who is signed in. */
export type Reader = {
  /** The member's id, or '' if the browser has no key. */
  id: string;
  /** Undefined until the member is loaded. */
  member: Api.Member | undefined;
  /** Whether the member is a chair. Undefined until that is known. */
  chair: boolean | undefined;
  active: boolean;
  applicant: boolean;
  labels: string[];
};

export function useReader(): Reader {
  const who = useIdentity();
  const { value, problem } = useAnswer(
    who ? 'members/{id}' : null,
    { id: who?.member },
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
