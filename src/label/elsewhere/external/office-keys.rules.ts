// An office may give an item's key to another question. The dossier then uses a key of its own, `<office's key>--<suffix>`,
// so that the former answer stays with the former question. The office's import matches answers by wording first.
import type { Lang } from '#kit/base/i18n.ts';
import type { Rewording } from '#kit/questionnaire/follow-question.ts';
import { isSlightChange } from '#kit/questionnaire/rewording.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { type CallItem, callItems, type ItemHistory, itemId } from './items.rules.ts';
import type { OfficeCall } from './office-call.rules.ts';

function ownItem(own: readonly CallItem[], kind: CallItem['kind'], key: string): CallItem | undefined {
  return own.find((one) => one.kind === kind && (one.key === key || one.key.startsWith(`${key}--`)));
}

/** The items that the team has started, and that `newer` words otherwise. */
export function replacedByOffice(
  before: CallContent,
  newer: OfficeCall,
  { started, removed }: ItemHistory,
  lang: Lang,
): Rewording[] {
  const own = [...callItems(before), ...removed];
  return callItems(newer.content).flatMap(({ kind, key, name }) => {
    const former = ownItem(own, kind, key);
    if (!former || !started.has(itemId(former)) || isSlightChange(former.name.fr, name.fr)) return [];
    return { id: itemId(former), was: former.name[lang], now: name[lang] };
  });
}

/** The office's call under the dossier's keys. What replaces an item of `declined` gets a new one. */
export function withOwnKeys(
  { id, content }: OfficeCall,
  own: readonly CallItem[],
  declined: readonly string[] = [],
): CallContent {
  const keyOf = (kind: CallItem['kind'], key: string): string => {
    const former = ownItem(own, kind, key);
    if (!former) return key;
    return declined.includes(itemId(former)) ? `${key}--${id.slice(-6)}` : former.key;
  };
  return {
    ...content,
    criteria: content.criteria.map((criterion) => ({
      ...criterion,
      questions: criterion.questions.map((one) => ({ ...one, key: keyOf('question', one.key) })),
    })),
    indicators: content.indicators.map((one) => ({ ...one, key: keyOf('figure', one.key) })),
    pieces: content.pieces.map((one) => ({ ...one, slot: keyOf('piece', one.slot) })),
  };
}
