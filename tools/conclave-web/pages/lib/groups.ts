// The groups of the cluster, and their titles.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from './answer.ts';
import type { ClusterEvent } from './live.ts';
import { labelWords } from './people.ts';
import { titleWords } from './steps.ts';

export const concernsGroups = ({ type }: ClusterEvent) =>
  type === 'group.changed' ||
  type === 'member.changed' ||
  type === 'member.affiliated' ||
  type === 'constitution.adopted';

/** The page of one group also reloads after a notice, which may announce its election. */
export const concernsGroup = (event: ClusterEvent) =>
  concernsGroups(event) || event.type === 'notice.added';

export const titleOf = ({ id, title }: Pick<Api.Group, 'id' | 'title'>) =>
  title ? titleWords(id, title) : labelWords(id);

/** Returns the groups, without those that consist of all members or applicants. */
export const useGroups = () =>
  useAnswer('groups', { limit: 1000 }, concernsGroups).value?.items.filter(
    ({ id }) => id !== 'members' && id !== 'applicants',
  ) ?? [];

/** Returns a function that gives the title of a group. */
export function useGroupTitles() {
  const groups = useGroups();
  return (id: string) => titleOf(groups.find((group) => group.id === id) ?? { id, title: '' });
}
