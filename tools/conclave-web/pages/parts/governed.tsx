// Says which constitution is in force, or that the chairs can overrule everything.
import { t } from '../lib/language.tsx';
import { useConstitution } from '../lib/reader.ts';

export function Governed() {
  const { value } = useConstitution();
  return (
    value?.words && (
      <p class={value.constitution ? 'small' : 'note warn'}>
        <a href="/rules">{t('Constitution')}</a>: {value.words.constitution}.
      </p>
    )
  );
}
