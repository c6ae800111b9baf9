// The decisions of polls that have ended.
import type * as Api from 'conclave-client/answers.ts';
import { get } from './api.ts';

/** Returns the decisions of each poll, in the order of the polls. */
export const decisionsOf = (polls: { id: string }[]): Promise<Api.Decision[][]> =>
  Promise.all(polls.map(async ({ id }) => (await get('decisions', { poll: id })).items));
