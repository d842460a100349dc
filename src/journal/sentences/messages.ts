import type { Lang } from '#kit/base/i18n.ts';
import { kinds } from './kinds.messages.ts';
import { nouns } from './nouns.messages.ts';
import { phraseIn } from './sentence.rules.ts';
import { verbs } from './verbs.messages.ts';

/** What follows the author in an entry's sentence: "published a cohort" for `cohort.published`. Null for an unknown kind. */
export function actionText(kind: string, lang: Lang): string | null {
  const [nounKey = '', verbKey = ''] = kind.split('.');
  const verb = phraseIn(verbs, verbKey, lang);
  const noun = phraseIn(nouns, nounKey, lang);
  return phraseIn(kinds, kind, lang) ?? (verb && noun && `${verb} ${noun}`);
}
