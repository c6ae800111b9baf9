// The page of somebody who is not in yet. It stands in place of the frame: see DOORS in frame.tsx.
import type { ComponentChildren } from 'preact';
import { Brand, LanguageChoice } from './brand.tsx';
import { IfMoved } from './moved_lazy.tsx';
import { PrivacyLink } from './privacy.tsx';

/** `figure` is a picture of seats, and `caption` a sentence below it. */
export const Door = ({
  figure,
  caption,
  children,
}: {
  figure?: ComponentChildren;
  caption?: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <div class="door">
    <header class="deep">
      <Brand />
      {figure && (
        <figure>
          {figure}
          {caption && <figcaption>{caption}</figcaption>}
        </figure>
      )}
    </header>
    <main id="main" class="stack" tabindex={-1}>
      <IfMoved />
      {children}
      <div class="row wrap spread small">
        <LanguageChoice />
        <PrivacyLink />
      </div>
    </main>
  </div>
);
