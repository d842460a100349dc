import { counted } from '#kit/base/grammar.ts';

import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Expectation, ExpectedAct } from './expected-now.rules.ts';

/** What is expected, from whom: the same sentence on every page that says where a file stands. */
const acts: Readonly<Record<ExpectedAct, Said>> = {
  read_summary: {
    fr: 'La direction du programme lit la synthèse et décide d’inviter ou non l’équipe à déposer un dossier',
    en: 'The programme office reads the summary and decides whether to invite a full application',
  },
  open_draft: { fr: 'L’équipe ouvre son dossier', en: 'The team starts its application' },
  finish_draft: {
    fr: 'L’équipe termine son dossier et le dépose',
    en: 'The team finishes and submits its application',
  },
  check_completeness: {
    fr: 'La direction du programme vérifie que le dossier est complet',
    en: 'The programme office checks that the application is complete',
  },
  complete_file: {
    fr: 'L’équipe complète son dossier et le dépose à nouveau',
    en: 'The team adds the missing items and resubmits its application',
  },
  answer_requests: {
    fr: 'L’équipe répond aux demandes de la direction du programme',
    en: 'The team answers the programme office’s requests',
  },
  read_answers: {
    fr: 'La direction du programme examine les réponses de l’équipe',
    en: 'The programme office reviews the team’s answers',
  },
  go_on: {
    fr: 'La direction du programme poursuit l’instruction avant de présenter le projet au comité',
    en: 'The programme office continues its review before presenting the project to the committee',
  },
  choose_session: {
    fr: 'La direction du programme inscrit le projet à une séance du comité',
    en: 'The programme office schedules the project for a committee meeting',
  },
  give_advice: { fr: 'Le comité d’experts rend son avis', en: 'The expert committee gives its opinion' },
  prepare_decision: {
    fr: 'La direction du programme prépare la décision',
    en: 'The programme office prepares the decision',
  },
  reply_before_decision: {
    fr: 'L’équipe peut répondre avant la décision',
    en: 'The team may reply before the decision',
  },
  decide: { fr: 'L’autorité décide', en: 'The authority decides' },
  keep_commitments: {
    fr: 'L’équipe doit mener son projet et en rendre compte',
    en: 'The team has to carry out its project and report on it',
  },
  open_audit: {
    fr: 'La première période est terminée : la direction du programme ouvre le bilan du label',
    en: 'The first period has ended: the programme office opens the label audit',
  },
  decide_confirmation: {
    fr: 'L’autorité confirme le label ou le retire',
    en: 'The authority confirms the label or withdraws it',
  },
  decide_renewal: {
    fr: 'L’autorité renouvelle le label ou le laisse expirer',
    en: 'The authority renews the label or lets it expire',
  },
  lift_or_end: {
    fr: 'L’autorité lève la suspension ou met fin au label',
    en: 'The authority lifts the suspension or ends the label',
  },
};

export const expectedWords = {
  title: { fr: 'Où en est le dossier :', en: 'Application status:' },
  nothing: { fr: 'Aucune action n’est attendue.', en: 'No action is needed.' },
  left: {
    fr: (due: string, days: number) =>
      `d’ici le ${due} (${days === 0 ? 'dernier jour' : `reste ${counted(days, 'fr', 'jour')}`})`,
    en: (due: string, days: number) =>
      `by ${due} (${days === 0 ? 'last day' : `${counted(days, 'en', 'day')} left`})`,
  },
  over: {
    fr: (due: string, days: number) => `en retard de ${counted(days, 'fr', 'jour')} (échéance le ${due})`,
    en: (due: string, days: number) => `${counted(days, 'en', 'day')} late (due on ${due})`,
  },
} as const;

/** « La direction du programme vérifie que le dossier est complet, d’ici le 23 décembre 2026 (reste 30 jours). » */
export function expectedSentence({ act, due, days }: Expectation, lang: Lang): string {
  return due === null || days === null
    ? `${acts[act][lang]}.`
    : `${acts[act][lang]}, ${dueSentence(due, days, lang)}.`;
}

/** A last day with how far it is: `days` are left, or below 0 when it is over. */
export function dueSentence(due: string, days: number, lang: Lang): string {
  const w = inLang(expectedWords, lang);
  const day = formatPartialDate(due, lang);
  return days < 0 ? w.over(day, -days) : w.left(day, days);
}
