// The budget of an application, as an annex to its agreement.
import type { Lang } from '#kit/base/i18n.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { budgetRuleTexts } from '#kit/questionnaire/budget-rules.ts';
import { answerBlocks } from '#kit/questionnaire/reading/shown.ts';
import type { Award } from '../model/application.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { clauses, documentWords } from './documents.messages.ts';

/** Each budget as last corrected, with its caps. Empty if the application has none. */
export function budgetAnnex({ call, replies, askedCents, proposal }: Award, lang: Lang): PdfBlock[] {
  const questionnaire = questionnaireOf(call.rules);
  const budgets = questionnaire.items.flatMap((item): PdfBlock[] => {
    if (item.kind !== 'budget') return [];
    const tables = answerBlocks({ ...questionnaire, items: [item] }, replies, lang);
    const caps = budgetRuleTexts({ ...item, grantLine: undefined }, lang);
    return tables.length > 0 && caps.length > 0 ? [...tables, { kind: 'list', items: caps }] : tables;
  });
  if (budgets.length === 0) return [];
  const opening = proposal.cents === askedCents ? clauses.budgetAsFiled : clauses.budgetOtherAmount;
  const text = worded(opening, { limit: askedCents, amount: proposal.cents }, lang);
  return [
    { kind: 'heading', level: 1, text: documentWords.budgetAnnex[lang] },
    { kind: 'paragraph', text, keepWithNext: true },
    ...budgets,
  ];
}
