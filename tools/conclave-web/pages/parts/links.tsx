// Links to proposals, polls and decisions, by their titles.
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';

/** Shows the id if the title cannot be loaded, so that the link is never empty. */
const Titled = ({ path, id, title }: { path: string; id: string; title?: string }) => (
  <a href={`/${path}`}>
    <bdi>{title ?? id}</bdi>
  </a>
);

export function ProposalLink({ id }: { id: string }) {
  const { value } = useAnswer('proposals/{id}', { id });
  return <Titled path={pathOf('proposals', id)} id={id} title={value?.title} />;
}

export function PollLink({ id }: { id: string }) {
  const { value } = useAnswer('polls/{id}', { id });
  return <Titled path={pathOf('polls', id)} id={id} title={value?.title} />;
}

/** `id` is POLL/QUESTION. */
export function DecisionLink({ id }: { id: string }) {
  const [poll, question] = id.split('/');
  const { value } = useAnswer('decisions/{poll}/{question}', { poll, question });
  return <Titled path={pathOf('decisions', poll, question)} id={id} title={value?.tally.title} />;
}
