// Warns members of keys that were added to their account from another device.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { seenKeys, setSeenKeys, useIdentity } from '../lib/keys.ts';
import { aboutMember } from '../lib/people.ts';

/** @returns the keys in force */
export const keysInForce = (member: any): any[] =>
  member.keys.filter((key: any) => key.until === null);

function Watch({ member }: { member: string }) {
  const { value } = useAnswer(pathOf('members', member), {}, aboutMember(member));
  const [news, setNews] = useState<any[]>([]);
  const keys = value && keysInForce(value);
  const names = keys?.map((key: any) => key.key);
  useEffect(() => {
    if (!names) return;
    seenKeys(member).then(async (seen) => {
      if (seen === null) await setSeenKeys(member, names);
      else setNews(keys.filter((key: any) => !seen.includes(key.key)));
    });
  }, [names?.join()]);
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
