// The trustees that the cluster has named for new sealed and secret polls.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { tx } from '../lib/language.tsx';
import { Name } from './person.tsx';

/** Returns the trustees, the named ones first. */
export const useLoadedTrustees = () =>
  useAnswer('trustees', {}, ({ type }) => ['trustee.added', 'trustees.changed'].includes(type))
    .value?.trustees;

export const useTrustees = () => useLoadedTrustees() ?? [];

/** Warns if one member runs a majority of the trustees. */
export function OneOperator({ trustees }: { trustees: Api.Trustee[] }) {
  const operators = trustees.map(({ operator }) => operator);
  const id = operators.find(
    (one) => 2 * operators.filter((each) => each === one).length > operators.length,
  );
  return (
    id &&
    tx('{name} runs most of the trustees, and so could read every answer.', {
      name: <Name id={id} />,
    })
  );
}
