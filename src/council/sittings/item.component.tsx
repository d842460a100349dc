import type { Lang } from '#kit/base/i18n.ts';
import { decidesNothing } from '../law/item-kind.rules.ts';
import type { ItemEvent } from '../model/item-state.rules.ts';
import { councilWords } from '../model/messages.ts';
import type { ItemNow } from '../model/sitting.rules.ts';
import { debateWords } from './debate.messages.ts';
import { deskWords } from './desk.messages.ts';
import { amendmentName } from './item.rules.ts';

type Named = Pick<ItemNow, 'rank' | 'amends' | 'title'>;

/** « Point 2 », « Amendement 1 au point 2 » */
export function itemName(item: Named, lang: Lang): string {
  const { amends } = item;
  return amends ? amendmentName(amends.parentRank, amends.number)[lang] : councilWords.item[lang](item.rank);
}

/** « Point 2 : Soutien à la candidature »; the title of an amendment already says which one it is. */
export function itemHeading(item: Named, lang: Lang): string {
  if (item.amends) return item.title[lang];
  return `${itemName(item, lang)}${lang === 'fr' ? '\u00a0: ' : ': '}${item.title[lang]}`;
}

/** « Mettre aux voix le point 2 », « Mettre aux voix l’amendement 1 » */
export function actLabel(item: ItemNow, event: ItemEvent, lang: Lang): string {
  const { amends } = item;
  if (
    amends &&
    (event === 'call_vote' || event === 'annul_vote' || event === 'proclaim' || event === 'withdraw')
  )
    return debateWords[event][lang](amends.number);
  if (event === 'take_note' && decidesNothing(item.kind)) return deskWords.endWithoutVote[lang](item.rank);
  return deskWords[event][lang](item.rank);
}
