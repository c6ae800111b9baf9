// Warns members of keys that were added to their account from another device.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { seenKeys, setSeenKeys, useIdentity } from '../lib/keys.ts';
import { aboutMember } from '../lib/people.ts';

/** Returns the keys with which the member can sign now. */
export const keysInForce = (member: Api.MemberGetAnswer) =>
  member.keys.filter((key) => key.until === null);

function Watch({ member }: { member: string }) {
  const { value } = useAnswer('members/{id}', { id: member }, aboutMember(member));
  const [news, setNews] = useState<Api.MemberKey[]>([]);
  const keys = value ? keysInForce(value) : [];
  const names = keys.map((key) => key.key);
  useEffect(() => {
    if (!value) return;
    seenKeys(member).then(async (seen) => {
      if (seen === null) await setSeenKeys(member, names);
      else setNews(keys.filter((key) => !seen.includes(key.key)));
    });
  }, [value && names.join()]);
  const accept = async () => {
    await setSeenKeys(member, names);
    setNews([]);
  };
  return (
    news.length > 0 && (
      <div class="note warn stack" role="status">
        <p>
          <strong>
            {news.length === 1
              ? 'A key was added to yours'
              : `${news.length} keys were added to yours`}
          </strong>
          : {news.map((key) => key.name || 'a key without a name').join(', ')}. Whoever has it can
          vote as you. If this was not you, <a href="/keys">remove it</a> now.
        </p>
        <div>
          <button onClick={accept}>It was me</button>
        </div>
      </div>
    )
  );
}

export function NewKeys() {
  const who = useIdentity();
  return who && <Watch key={who.member} member={who.member} />;
}
