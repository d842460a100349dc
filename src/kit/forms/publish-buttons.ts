import type { Lang } from '../base/i18n.ts';
import type { Button } from './form-spec.ts';
import { formWords } from './messages.ts';

/** For a new post, page or event. The draft comes first, so that the Enter key publishes nothing. */
export function publishButtons(lang: Lang): Button[] {
  return [
    { label: formWords.saveDraft[lang], kind: 'secondary', name: 'draft', value: 'yes' },
    { label: formWords.publish[lang], name: 'publish', value: 'yes' },
  ];
}
