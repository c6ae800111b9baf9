// The receipt of a ballot. It is fetched once and stored in this browser, and the reader can save
// it as a file.
import { useEffect, useState } from 'preact/hooks';
import type * as Api from '../lib/answers.d.ts';
import { useProblem } from '../lib/problem.ts';
import {
  download,
  fetchReceipt,
  receiptFile,
  savedReceipt,
  type Receipt,
} from '../lib/receipts.ts';

export function ReceiptOf({
  poll,
  ballot,
}: {
  poll: { id: string; title: string };
  ballot: Api.Ballot;
}) {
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
  if (problem) {
    return (
      <p>
        There is no receipt yet: {problem.message} <button onClick={load}>Try again</button>
      </p>
    );
  }
  if (!receipt) return <p class="quiet small">Your receipt follows in a moment …</p>;
  return (
    <p class="row">
      <span>Your receipt proves that this vote was recorded. This browser keeps it.</span>
      <button onClick={() => download(receiptFile(receipt), receipt.text)}>
        Save it as a file
      </button>
      <a href={`/verify?receipt=${receipt.id}`}>Check it</a>
    </p>
  );
}
