// What a decision and its reasons are called, on pages, in mails and in the act.
import type { Lang, Said } from '#kit/base/i18n.ts';
import { roleNames } from '#kit/context/viewer.ts';
import type { DecisionOutcome } from '../../model/advice.rules.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import type { NamedLabel } from '../../model/label-request.rules.ts';
import { overallKey } from './decision.rules.ts';
import { outcomeNames } from './team.messages.ts';

export const reasonWords = {
  overall: { fr: 'Ensemble du dossier', en: 'The application as a whole' },
  fromOpinion: {
    fr: 'Ce projet reprend l’avis du comité et ses motifs. Relisez-les\u00a0: les motifs d’une décision sont publics.',
    en: 'This draft starts from the committee’s opinion and its reasons. Check them, because a decision’s reasons are public.',
  },
} as const;

/** « label accordé (Capitale) » */
export function decisionName(
  outcome: DecisionOutcome,
  label: NamedLabel | null | undefined,
  lang: Lang,
): string {
  const name = outcomeNames[outcome][lang];
  return label && outcome !== 'sent_back' ? `${name} (${label.name[lang]})` : name;
}

/** What a reason is about: a criterion, or the whole application. */
export function reasonHeading({ criteria }: Pick<CallContent, 'criteria'>, key: string, lang: Lang): string {
  if (key === overallKey) return reasonWords.overall[lang];
  return `${key}, ${criteria.find((one) => one.key === key)?.name[lang] ?? ''}`;
}

/** An act's stored capacity starts with the name of the role when its signatory gave no job title. The organisation then says more alone. */
export function authorName(capacity: Said, lang: Lang): string {
  return capacity[lang].replace(`${roleNames.deciding_authority[lang]}, `, '');
}
