// The receipt of a ballot. It is fetched once and stored in this browser, and the reader can save
// it as a file.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useState } from 'preact/hooks';
import { t } from '../lib/language.tsx';
import { useCloseProofs } from '../lib/own_proofs.ts';
import { useProblem } from '../lib/problem.ts';
import { download, fetchReceipt, savedReceipt, type Receipt } from '../lib/receipts.ts';

export function ReceiptOf({ poll, ballot }: { poll: Api.Poll; ballot: Api.Ballot }) {
  const [receipt, setReceipt] = useState<Receipt | null>(null);
  const [problem, setProblem] = useProblem();
  const { member, index, position, time } = ballot;
  const load = async () => {
    setProblem(null);
    try {
      const place = { poll: poll.id, title: poll.title, member, index, position, time };
      setReceipt((await savedReceipt(ballot)) ?? (await fetchReceipt(place)));
    } catch (error) {
      setProblem(error);
    }
  };
  useEffect(() => {
    setReceipt(null);
    load();
  }, [index, position, time]);
  useCloseProofs(
    receipt && poll.state === 'closed' ? [{ poll: poll.id, time: poll.closed_at }] : [],
  );
  if (problem) {
    return (
      <p class="small">
        {t('There is no receipt yet.')} {problem.message}{' '}
        <button class="link" onClick={load}>
          {t('Try again')}
        </button>
      </p>
    );
  }
  if (!receipt) return <p class="small">{t('Your receipt follows in a moment …')}</p>;
  return (
    <p class="small receipt">
      {t('Your receipt proves that this vote was recorded.')}{' '}
      <button class="link" onClick={() => download(receipt)}>
        {t('Download my receipt')}
      </button>{' '}
      <a href={`/verify?receipt=${receipt.id}`}>{t('Check it')}</a>
    </p>
  );
}
