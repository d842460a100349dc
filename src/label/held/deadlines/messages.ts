import { de } from '#kit/base/grammar.ts';
import type { Said } from '#kit/base/i18n.ts';
import { linkIn, type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { DeadlineKind } from '../../model/label-deadlines.rules.ts';

/** What each deadline is. */
export const deadlineNames: Readonly<Record<DeadlineKind, Said>> = {
  trial_end: { fr: 'Fin de la première période', en: 'End of the first period' },
  period_end: { fr: 'Fin de la période du label', en: 'End of the label period' },
  renewal_end: { fr: 'Dernier jour pour renouveler le label', en: 'Last day to renew the label' },
  reply_end: { fr: 'Date limite pour les observations de l’équipe', en: 'Last day for the team’s comments' },
};

/** What is expected, and of whom, once the day has come. */
export const deadlineNext: Readonly<Record<DeadlineKind, Said>> = {
  trial_end: {
    fr: 'La direction du programme ouvre le bilan d’ici là, ce qui prolonge le label de six mois au plus. Sans bilan, ou s’il est suspendu, le label expire le lendemain.',
    en: 'The programme office opens the audit by then, which extends the label by up to six months. Without an audit, or if it is suspended, the label expires the next day.',
  },
  period_end: {
    fr: 'La direction du programme ouvre le renouvellement du label au plus tard ce jour-là. Sinon, le label expire automatiquement le lendemain.',
    en: 'The programme office must put the label up for renewal by that day. Otherwise it expires automatically the next day.',
  },
  renewal_end: {
    fr: 'Sans décision de renouvellement, le label expire automatiquement le lendemain.',
    en: 'Without a renewal decision, the label expires automatically the next day.',
  },
  reply_end: {
    fr: 'Ensuite, l’autorité peut décider sans attendre la réponse.',
    en: 'After this date, the authority can decide without waiting for a reply.',
  },
};

/** What the office reads of the deadlines of labels. */
export const deadlineWords = {
  title: { fr: 'Échéances des labels', en: 'Label deadlines' },
  lead: {
    fr: 'Les échéances à venir et en retard, avec leurs rappels et l’étape suivante.',
    en: 'Upcoming and overdue deadlines, with their reminders and the next step.',
  },
  late: { fr: 'En retard', en: 'Overdue' },
  lateNone: { fr: 'Aucune échéance n’est dépassée.', en: 'No deadline has passed.' },
  coming: { fr: 'À venir', en: 'Upcoming' },
  comingNone: { fr: 'Aucune échéance à venir.', en: 'No upcoming deadlines.' },
  audits: { fr: 'Bilans en cours', en: 'Audits in progress' },
  heldUntil: { fr: 'Fin du label sans décision', en: 'End of the label without a decision' },
  unknown: { fr: 'Labels sans date de fin connue', en: 'Labels with no known end date' },
  unknownLead: {
    fr: 'Aucune échéance n’est calculée pour ces labels, car leur appel n’en fixe pas la durée.',
    en: 'No deadline is calculated for these labels because their call does not say how long they last.',
  },
  what: { fr: 'Échéance', en: 'Deadline' },
  day: { fr: 'Date', en: 'Date' },
  label: { fr: 'Label', en: 'Label' },
  next: { fr: 'Étape suivante', en: 'Next step' },
  reminders: { fr: 'Rappels', en: 'Reminders' },
  noReminder: { fr: 'aucun', en: 'none' },
  sent: { fr: (day: string) => `émis le ${day}`, en: (day: string) => `issued on ${day}` },
  planned: { fr: (day: string) => `prévu le ${day}`, en: (day: string) => `planned for ${day}` },
  daysLeft: {
    fr: (days: number) => (days === 0 ? 'aujourd’hui' : days === 1 ? 'demain' : `dans ${days} jours`),
    en: (days: number) => (days === 0 ? 'today' : days === 1 ? 'tomorrow' : `in ${days} days`),
  },
  daysOver: {
    fr: (days: number) => (days === 1 ? '1 jour de retard' : `${days} jours de retard`),
    en: (days: number) => (days === 1 ? '1 day overdue' : `${days} days overdue`),
  },
};

interface Told {
  readonly kind: DeadlineKind;
  readonly title: Said;
  /** YYYY-MM-DD. */
  readonly due: string;
  /** Whole days from today to the last one; negative once it has passed. */
  readonly daysLeft: number;
  /** Where the label is read. */
  readonly link: string;
}

export const noOpenCall: Said = {
  fr: 'Aucun appel n’est ouvert. L’équipe ne pourra demander le renouvellement que lorsque la direction du programme aura publié un appel, ou ouvert le renouvellement dans les 30 derniers jours du label.',
  en: 'No call is open. The team cannot apply for renewal until the programme office publishes a call, or opens the renewal in the label’s last 30 days.',
};

export function reminderMessage(told: Told & { readonly lacksCall: boolean }): TranslatedMail {
  const one = (lang: 'fr' | 'en'): string => {
    const w = deadlineWords;
    const when = told.daysLeft >= 0 ? w.daysLeft[lang](told.daysLeft) : w.daysOver[lang](-told.daysLeft);
    const colon = lang === 'fr' ? '\u00a0: ' : ': ';
    return [
      told.title[lang],
      `${deadlineNames[told.kind][lang]}${colon}${formatPartialDate(told.due, lang)} (${when}).`,
      deadlineNext[told.kind][lang],
      ...(told.lacksCall ? [noOpenCall[lang]] : []),
    ].join('\n');
  };
  const subject = {
    fr: `${told.title.fr}\u00a0: ${lowered(deadlineNames[told.kind].fr)}, ${formatPartialDate(told.due, 'fr')}`,
    en: `${told.title.en}: ${lowered(deadlineNames[told.kind].en)}, ${formatPartialDate(told.due, 'en')}`,
  };
  return translatedMail((lang) => ({
    subject: subject[lang],
    body: `${one(lang)}\n\n${linkIn(lang, told.link)}`,
  }));
}

/** What the calendar writes once it has expired a label. */
export function expiryMessage(told: Pick<Told, 'title' | 'due' | 'link'>): TranslatedMail {
  const [fr, en] = [formatPartialDate(told.due, 'fr'), formatPartialDate(told.due, 'en')];
  const subject = {
    fr: `${told.title.fr}\u00a0: le label a expiré`,
    en: `${told.title.en}: the label has expired`,
  };
  const says = {
    fr: `Le label ${de(told.title.fr)} n’a pas été renouvelé avant le ${fr} : il a expiré.`,
    en: `The label of ${told.title.en} was not renewed by ${en}: it has expired.`,
  };
  return translatedMail((lang) => ({
    subject: subject[lang],
    body: `${says[lang]}\n\n${linkIn(lang, told.link)}`,
  }));
}

/** Why the calendar took the step, as the history says it. */
export const expiryBasis = {
  fr: (due: string) =>
    `Aucune décision de renouvellement au ${formatPartialDate(due, 'fr')} : le label expire.`,
  en: (due: string) => `No renewal decision by ${formatPartialDate(due, 'en')}: the label expires.`,
};

function lowered(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}
