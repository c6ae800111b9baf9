// The bar that stays in view while there is a draft of the rules.
import { t } from '../../lib/language.tsx';

export const DraftBar = ({ review, discard }: { review: string; discard?: () => void }) => (
  <div class="draft-bar row wrap" role="region" aria-label={t('Your draft')}>
    <p class="grow">{t('This is your draft. Nobody else sees it yet.')}</p>
    {discard && (
      <button class="button" onClick={discard}>
        {t('Discard it')}
      </button>
    )}
    <a class="button main" href={review}>
      {t('Review the draft')}
    </a>
  </div>
);
