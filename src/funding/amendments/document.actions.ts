import type { Lang } from '#kit/base/i18n.ts';
import type { AmendmentText } from '../agreements/content.actions.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import type { Amendment, Award } from '../model/application.rules.ts';
import { changesOf } from './changes.messages.ts';

/** What the document of a draft says once approved under that act: the award as amended, and the amendment's own text. */
export function documentParts(
  award: Award,
  draft: Amendment,
  { act, day }: { readonly act: string; readonly day: string },
  lang: Lang,
): [Award, AmendmentText] {
  const proposal = { ...draft.terms, tranches: draft.terms.tranches.filter((one) => one.cents > 0n) };
  const changes = changesOf(draft, lang).map(([label, before, after]) => ({ label, before, after }));
  const number = approvedAmendments(award).length + 1;
  return [
    { ...award, ...draft.holder, proposal },
    { number, act, day, reasons: draft.reasons, changes },
  ];
}
