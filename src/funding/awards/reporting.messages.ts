import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { worded } from '#kit/http/objection.ts';
import { applicationWords } from '../applications/messages.ts';
import type { Application, Report } from '../model/application.rules.ts';
import { isImported } from '../model/application.rules.ts';
import { measures } from '../model/results.rules.ts';
import { fallingTotals, lastTotal, type TotalName } from '../model/running-totals.rules.ts';
import { endsEarly } from './report-due.rules.ts';

export const reportingWords = {
  yearly: { fr: 'Rapport annuel attendu le {day}', en: 'Yearly report due on {day}' },
  yearlyOpens: {
    fr: 'Le prochain rapport annuel pourra être remis à partir du {day}. D’ici là, vous pouvez remettre un rapport d’étape.',
    en: 'The next yearly report can be submitted from {day}. Until then, you can submit a progress report.',
  },
  whoReports: {
    fr: 'Seul le bénéficiaire remet un rapport, une fois invité. Il peut donner ses résultats dès maintenant, dans un rapport d’étape.',
    en: 'Only the beneficiary submits a report, once invited. They can give their results now, in a progress report.',
  },
  countsAsYearly: {
    fr: 'Remis à partir du {day}, il vaut rapport annuel ; un avenant peut changer cette date.',
    en: 'If submitted from {day}, it counts as the yearly report; an amendment can change that date.',
  },
  giveAccess: { fr: 'Lui donner un accès', en: 'Give them access' },
  finalCloses: {
    fr: 'Le rapport final, attendu le {day}, met fin au suivi de l’aide.',
    en: 'The final report, due on {day}, ends the reporting on this award.',
  },
  endsEarly: {
    fr: 'Ce rapport final n’était attendu que le {day}. Si vous l’acceptez, aucun autre rapport ne sera demandé.',
    en: 'This final report was not due until {day}. If you accept it, no further report will be requested.',
  },
  earlier: { fr: 'Total précédent : {text}, le {day}.', en: 'Previous total: {text}, on {day}.' },
  totalsHint: {
    fr: 'Saisissez les totaux depuis le début, années précédentes comprises. Un champ vide garde le total précédent.',
    en: 'Enter the totals since the start, including earlier years. A blank field keeps the previous total.',
  },
  falls: {
    fr: (name: string, before: string, after: string) =>
      `${name} : le total publié passerait de ${before} à ${after}.`,
    en: (name: string, before: string, after: string) =>
      `${name}: the published total would fall from ${before} to ${after}.`,
  },
  confirmFall: {
    fr: 'Je confirme la baisse : ce sont bien les totaux depuis le début',
    en: 'I confirm the fall: these are the totals since the start',
  },
  returned: {
    fr: 'Rapport renvoyé pour correction le {day} : {text}',
    en: 'Report returned for correction on {day}: {text}',
  },
  reopened: { fr: 'Aide rouverte le {day}', en: 'Award reopened on {day}' },
  followed: { fr: 'Suivi ici depuis le {day}', en: 'Followed here since {day}' },
  stillHeld: {
    fr: 'Cet investissement est toujours en cours. Après un rapport final, aucun autre rapport ne sera demandé.',
    en: 'This investment is still held. After a final report, no further report will be requested.',
  },
  remind: { fr: 'Relancer le bénéficiaire', en: 'Send a reminder' },
  reminded: { fr: 'Dernière relance le {day}.', en: 'Last reminder on {day}.' },
} as const;

export function resultText(name: TotalName, value: number, lang: Lang): string {
  return name !== 'spent' && measures[name].unit
    ? formatNumber(value, lang)
    : formatAmount(BigInt(value), lang);
}

/** Empty if no accepted report gives it. */
export function earlierTotalText(application: Application, name: TotalName, lang: Lang): string {
  const last = lastTotal(application, name);
  if (!last) return '';
  return worded(reportingWords.earlier, { text: resultText(name, last.value, lang), day: last.day }, lang);
}

/** What the reviewer must know before accepting this report. */
export function reportWarnings(application: Application, report: Report, lang: Lang): string[] {
  const warnings = fallingTotals(application, report).map(({ name, before, after }) =>
    reportingWords.falls[lang](
      (name === 'spent' ? applicationWords.spent : measures[name].name)[lang],
      resultText(name, before, lang),
      resultText(name, after, lang),
    ),
  );
  if (application.proposal && report.kind === 'final' && endsEarly(application, report.day))
    warnings.push(
      worded(
        isImported(application) ? reportingWords.stillHeld : reportingWords.endsEarly,
        { day: application.proposal.finalReportOn },
        lang,
      ),
    );
  return warnings;
}
