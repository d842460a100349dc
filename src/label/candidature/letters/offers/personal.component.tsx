import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { personalWords } from './personal.messages.ts';

/** How many people support a candidature in their own name. */
export function PersonalCount({ lang, count }: { lang: Lang; count: number }): VNode | null {
  if (count === 0) return null;
  return (
    <p>
      <strong>{personalWords.count[lang](count)}.</strong>{' '}
      <span class="muted">{personalWords.definition[lang]}</span>
    </p>
  );
}
