import type { ThreadWording } from '#intake/parts.tsx';
import type { AskedRequest } from '#intake/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { dueSentence } from '../../candidature/candidatures/progress.messages.ts';
import type { CallItem } from '../../model/call-items.rules.ts';
import { requestStates, requestWords, turnNames } from './messages.ts';

export const wording: ThreadWording = { states: requestStates, turns: turnNames, deadline: dueSentence };

/** What a request is about, in the reader’s words. */
export function aboutWhat({ item, about }: AskedRequest, items: readonly CallItem[], lang: Lang): string {
  if (about !== null) return about;
  return item === null
    ? requestWords.whole[lang]
    : (items.find((one) => one.key === item)?.name[lang] ?? item);
}
