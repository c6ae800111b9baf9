// Says which constitution is in force, or that the chairs can overrule everything.
import { useConstitution } from '../lib/reader.ts';

export function Governed() {
  const { value } = useConstitution();
  return (
    value?.words && (
      <p class={value.constitution ? '' : 'note warn'}>
        <a href="/constitution">Constitution</a>: {value.words.constitution}.
      </p>
    )
  );
}
