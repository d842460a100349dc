import type { Lang, Said } from '#kit/base/i18n.ts';
import { worded } from '#kit/http/objection.ts';
import type { ScheduleLine } from '../model/call.rules.ts';

export const rateChoices = {
  call: { fr: 'La part maximale du coût', en: 'The maximum share of the cost' },
  own: { fr: 'Le taux propre à chaque aide', en: 'Each award’s own rate' },
} as const;

export const scheduleWords = {
  rate: { fr: 'Taux appliqué aux dépenses retenues', en: 'Rate paid on the accepted costs' },
  rateHint: {
    fr: 'Le taux propre d’une aide est son montant divisé par le coût prévu. Une aide réduite à 24 000 € pour un projet de 43 000 € donne ainsi 19 534,88 € si 35 000 € sont dépensés.',
    en: 'An award’s own rate is its amount divided by the planned cost. An award reduced to €24,000 for a €43,000 project then pays €19,534.88 if €35,000 is spent.',
  },
  ownRate: {
    fr: 'Le taux propre à chaque aide : le montant attribué divisé par le coût prévu du projet.',
    en: 'Each award’s own rate: the amount awarded divided by the project’s planned cost.',
  },
  schedule: { fr: 'Échéancier des versements', en: 'Payment schedule' },
  hint: {
    fr: 'Par exemple 70 % à la signature et le solde sur le rapport final. Les demandeurs le voient. Il est proposé pour chaque aide, où vous pouvez le modifier.',
    en: 'For example, 70% on signature and the rest on the final report. Applicants can see it. It is the default for each award, where you can change it.',
  },
  line: { fr: 'Versement', en: 'Payment' },
  more: { fr: 'Ajouter un versement', en: 'Add a payment' },
  basis: { fr: 'Moment du versement', en: 'When it is paid' },
  onClaim: { fr: 'Sur demande du bénéficiaire', en: 'When the beneficiary claims it' },
  share: { fr: 'Part de l’aide', en: 'Share of the award' },
  shareHint: {
    fr: 'En pourcentage. Laissez vide pour le dernier versement : il reçoit le reste.',
    en: 'As a percentage. Leave blank for the last payment, which takes the rest.',
  },
  months: { fr: 'Délai pour remettre le rapport, en mois', en: 'Time allowed for the report, in months' },
  monthsHint: {
    fr: 'À compter de l’attribution. Laissez vide pour un versement à la signature.',
    en: 'Counted from the award. Leave blank for a payment on signature.',
  },
  total: { fr: 'Autre montant à répartir', en: 'Different amount to split' },
  totalHint: {
    fr: 'En euros. Ce montant est réparti selon l’échéancier de l’appel et remplace les montants des tranches ci-dessous.',
    en: 'In euros. This amount is split according to the call’s schedule and replaces the instalment amounts below.',
  },
  fromCall: { fr: 'Échéancier de l’appel : {text}.', en: 'The call’s schedule: {text}.' },
} as const;

export const lineWords = {
  signature: { fr: '{share} à la signature, sans rapport', en: '{share} on signature, with no report' },
  report: {
    fr: '{share} sur un rapport intermédiaire, attendu {text} mois après l’attribution',
    en: '{share} on an interim report, due in month {text} after the award',
  },
  final: {
    fr: 'le solde ({share} au plus) sur le rapport final, attendu {text} mois après l’attribution',
    en: 'the balance (up to {share}) on the final report, due in month {text} after the award',
  },
} as const;

export function scheduleLines(
  schedule: readonly ScheduleLine[],
  lang: Lang,
  words: Readonly<Record<ScheduleLine['basis'], Said>> = lineWords,
): string[] {
  return schedule.map(({ basis, share, months }) => worded(words[basis], { share, text: `${months}` }, lang));
}

export function scheduleSentence(schedule: readonly ScheduleLine[], lang: Lang): string {
  const text = scheduleLines(schedule, lang).join(lang === 'fr' ? ' ; ' : '; ');
  return worded(scheduleWords.fromCall, { text }, lang);
}
