import type { Lang } from '#kit/base/i18n.ts';
import type { LetterDeadline } from './rules.ts';

export const deadlineWords = {
  neededBy: {
    fr: (day: string) => `Votre lettre de soutien est attendue pour le ${day}.`,
    en: (day: string) => `Your letter of support is needed by ${day}.`,
  },
  passed: {
    fr: (day: string) =>
      `Les lettres étaient attendues pour le ${day}. La vôtre pourrait ne plus être jointe au dossier.`,
    en: (day: string) => `Letters were needed by ${day}. Yours may come too late for the application.`,
  },
  inSubject: { fr: (day: string) => `, d’ici le ${day}`, en: (day: string) => `, by ${day}` },
  announced: {
    fr: (day: string) => `Date limite des lettres : ${day}.`,
    en: (day: string) => `Deadline for letters: ${day}.`,
  },
  toldLater: {
    fr: (count: number) =>
      `La date limite des lettres est avancée : relancez ceux qui ont reçu l’ancienne (${count})`,
    en: (count: number) =>
      `The deadline for letters is now earlier: remind those who were given the former one (${count})`,
  },
  none: {
    fr: 'Aucune date limite n’est annoncée aux signataires.',
    en: 'Signatories are given no deadline.',
  },
  change: { fr: 'Choisir la date limite', en: 'Set the deadline' },
  field: { fr: 'Lettres attendues pour le', en: 'Letters needed by' },
  hint: {
    fr: 'Gardez quelques jours avant le dépôt. Sans date, une fois ce jour passé ou si l’appel ferme plus tôt, la clôture de l’appel est annoncée.',
    en: 'Leave a few days before you submit. Without a date, once that day has passed or if the call closes sooner, the call’s deadline is given.',
  },
} as const;

/** Empty without a deadline. */
export function deadlineText(deadline: LetterDeadline | null, lang: Lang): string {
  if (!deadline) return '';
  return deadlineWords[deadline.daysLeft < 0 ? 'passed' : 'neededBy'][lang](deadline.text[lang]);
}
