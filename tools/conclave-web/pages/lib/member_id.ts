// Finds the member for an id that a user typed. Ids that differ only in letter case are one person,
// as in tools/conclave/shared/session/member_id.h.
import type * as Api from 'conclave-client/answers.ts';
import { orNull } from 'conclave-client/problem.ts';
import { get } from './api.ts';
import { locale, t } from './language.tsx';
import { wrongId } from './people.ts';

/** Returns the members who have this id in any letter case. */
export async function membersSpelled(id: string): Promise<Api.Member[]> {
  if (wrongId(id)) return [];
  return (await get('members', { spelled: id })).items;
}

/**
 * Returns the member with exactly this id, or else the one who has it in another letter case, or
 * null. Throws an Error if that is ambiguous.
 */
export async function findMember(id: string): Promise<Api.Member | null> {
  if (wrongId(id)) return null;
  const exact = await orNull(get('members/{id}', { id }));
  if (exact) return exact;
  const ids = (await membersSpelled(id)).map((member) => member.id);
  if (ids.length > 1)
    throw new Error(
      t('Several members have the id “{id}” in other capitals. Write {ids}.', {
        id,
        ids: new Intl.ListFormat(locale, { type: 'disjunction' }).format(ids),
      }),
    );
  return ids.length === 0 ? null : get('members/{id}', { id: ids[0] });
}
