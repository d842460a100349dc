import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { Costs } from '../model/costs.rules.ts';

export const costNames = {
  claimed: { fr: 'Dépenses déclarées', en: 'Claimed costs' },
  rejected: { fr: 'Dépenses écartées', en: 'Rejected costs' },
  accepted: { fr: 'Dépenses retenues', en: 'Accepted costs' },
} as const;

export const costWords = {
  table: { fr: 'Dépenses par poste', en: 'Costs by item' },
  tableOf: { fr: 'Dépenses par poste, rapport n° {text}', en: 'Costs by item, report no. {text}' },
  item: { fr: 'Poste', en: 'Item' },
  planned: { fr: 'Prévu', en: 'Planned' },
  claimed: { fr: 'Déclaré', en: 'Claimed' },
  rejected: { fr: 'Écarté', en: 'Rejected' },
  accepted: { fr: 'Retenu', en: 'Accepted' },
  total: { fr: 'Total', en: 'Total' },
  unplanned: { fr: 'hors budget', en: 'not in the budget' },
  reasons: { fr: 'Motifs des dépenses écartées', en: 'Reasons for the rejected costs' },
  fact: { fr: '{text} : ', en: '{text}: ' },
  corrected: { fr: 'Dépenses corrigées le {day}', en: 'Costs corrected on {day}' },
  plannedHint: { fr: 'En euros. Prévu : {amount}.', en: 'In euros. Planned: {amount}.' },
  budgetHint: {
    fr: 'Pour chaque poste de votre budget, indiquez le total dépensé depuis le début du projet.',
    en: 'For each item of your budget, enter the total spent since the project began.',
  },
  otherLine: { fr: 'Poste de dépense', en: 'Cost item' },
  addOther: { fr: 'Ajouter une dépense hors budget', en: 'Add a cost that is not in the budget' },
  addLine: { fr: 'Détailler les dépenses : ajouter un poste', en: 'Itemise the costs: add an item' },
  linesHint: {
    fr: 'Si vous détaillez les dépenses, vous pouvez laisser le total vide.',
    en: 'If you itemise the costs, you can leave the total blank.',
  },
  label: { fr: 'Libellé', en: 'Description' },
  oneReport: {
    fr: 'Si le projet est terminé, choisissez le rapport final. Il suffit pour demander tout le solde.',
    en: 'If the project is finished, choose the final report. It is enough to claim the whole balance.',
  },
} as const;

/** The lines and their total, for a page or a document. Until the report is accepted, only what is planned and claimed. */
export function costTable(costs: Costs, lang: Lang, isAccepted = true): { head: string[]; rows: string[][] } {
  const w = inLang(costWords, lang);
  const names = isAccepted ? (['claimed', 'rejected', 'accepted'] as const) : (['claimed'] as const);
  const hasBudget = costs.lines.some((one) => one.planned !== null);
  const planned = costs.lines.reduce((sum, one) => sum + (one.planned ?? 0n), 0n);
  const total = { ...costs, label: costWords.total, planned };
  return {
    head: [w.item, ...(hasBudget ? [w.planned] : []), ...names.map((name) => w[name])],
    rows: [...costs.lines, ...(costs.lines.length > 1 ? [total] : [])].map((line) => [
      hasBudget && line.planned === null ? `${line.label[lang]} (${w.unplanned})` : line.label[lang],
      ...(hasBudget ? [formatAmount(line.planned ?? 0n, lang)] : []),
      ...names.map((name) => formatAmount(line[name], lang)),
    ]),
  };
}

export function rejectionReasons({ lines }: Costs, lang: Lang): string[] {
  return lines
    .filter((one) => one.reason !== null)
    .map(
      ({ label, rejected, reason }) =>
        `${label[lang]}, ${formatAmount(rejected, lang)}${lang === 'fr' ? ' : ' : ': '}${reason}`,
    );
}
