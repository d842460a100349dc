import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { deadlineText } from './messages.ts';
import type { LetterDeadline } from './rules.ts';

export function NeededBy({ lang, deadline }: { lang: Lang; deadline: LetterDeadline | null }): VNode | null {
  return (
    deadline && (
      <p>
        <strong>{deadlineText(deadline, lang)}</strong>
      </p>
    )
  );
}
