// The votes that delegates cast on behalf of other members ("carried") in a poll: how many, by
// whom, and why other delegations did not count.
import type * as Api from 'conclave-client/answers.ts';

export const Carried = ({ from: { words } }: { from: Api.Poll | Api.Decision }) =>
  words &&
  words.delegation.length > 0 && (
    <div class="stack tight">
      {words.delegation.map((sentence, i) => (
        <p class={i > 0 ? 'small' : ''}>{sentence}</p>
      ))}
    </div>
  );
