// Checks the key of a sealed or secret poll while the voter reads the ballot. It shows something
// only if the key is false, or if the voter must accept the trustees.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import type { Trustee } from 'conclave-client/hidden/terms.ts';
import { isTemporary } from 'conclave-client/problem.ts';
import { keyText } from 'conclave-client/signer.ts';
import { useLoaded } from '../lib/answer.ts';
import { dismiss, useCast } from '../lib/cast.ts';
import { useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { loadKey, trust } from '../lib/poll_key.ts';
import { Failure } from './parts.tsx';
import { Name } from './person.tsx';

const List = ({ trustees, known }: { trustees: Trustee[]; known?: Trustee[] }) => (
  <ul class="bullets">
    {trustees.map(({ id, key, operator }) => (
      <li>
        {tx('{trustee}, run by {name}', { trustee: id, name: <Name id={operator} /> })}{' '}
        {known?.every((each) => each.key !== key || each.operator !== operator) && (
          <b>{t('(new)')}</b>
        )}
      </li>
    ))}
  </ul>
);

export function TrusteeCheck({ poll }: { poll: Api.Poll }) {
  const member = useIdentity()?.member ?? '';
  const sent = useCast(member, poll.id);
  // Checks again after a ballot has failed, because another page may have accepted other trustees.
  const name = `poll key ${poll.id} ${poll.hidden?.key} ${sent?.state === 'refused'}`;
  const { value, problem, reload } = useLoaded(name, () => loadKey(poll));
  // A ballot checks the key too. It waits out temporary errors, and reports the others itself.
  if (problem)
    return !isTemporary(problem) && !sent && <Failure problem={problem} retry={reload} />;
  if (!value?.doubt) return null;
  const { terms, known, doubt } = value;
  const accept = async () => {
    trust(value);
    await reload();
    if (sent?.state === 'refused') dismiss(member, poll.id);
    document.querySelector<HTMLElement>('.ballot')?.focus();
  };
  return (
    <div class="note warn" role="alert">
      <p>
        <b>
          {doubt === 'changed'
            ? t('This vote has other trustees than this browser saw before.')
            : t('This browser cannot prove who the trustees of this vote are.')}
        </b>{' '}
        {t('Most of them together could read your answer. If you did not expect them, ask first.')}
      </p>
      <List trustees={terms.trustees} known={doubt === 'changed' ? known : undefined} />
      <details>
        <summary>{t('Their keys')}</summary>
        {terms.trustees.map(({ id, key }) => (
          <p class="small">
            <code>
              {id} {keyText(fromHex(key))}
            </code>
          </p>
        ))}
      </details>
      <p>
        <button onClick={accept}>{t('Accept these trustees')}</button>
      </p>
    </div>
  );
}
