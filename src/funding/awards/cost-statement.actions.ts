// The letter that tells the beneficiary which costs are accepted, and what follows from them.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { frame, identities, references } from '../agreements/content.actions.ts';
import { clauses, documentNames, documentWords } from '../agreements/documents.messages.ts';
import { withAddresses } from '../agreements/parties.messages.ts';
import { costTable, costWords, rejectionReasons } from '../applications/costs.messages.ts';
import { setApart, withPastedTables } from '../core/pasted-tables.rules.ts';
import type { Award, Report } from '../model/application.rules.ts';
import type { Costs } from '../model/costs.rules.ts';
import type { DocumentContent } from '../model/document.rules.ts';
import { type LetterParties, representedBy } from '../model/parties.rules.ts';
import { settlementFacts, shareRule, statementWords } from './costs.messages.ts';
import type { Settlement } from './settlement.rules.ts';

export function costStatement(
  award: Award,
  report: Report,
  settlement: Settlement & { readonly costs: Costs },
  reasons: string,
  parties: LetterParties,
  lang: Lang,
): DocumentContent {
  const w = inLang(documentWords, lang);
  const { costs, overpaid } = settlement;
  const paragraphs = (...texts: (string | null)[]): PdfBlock[] =>
    texts.flatMap((text) => (text ? { kind: 'paragraph', text } : []));
  const heading = (text: string): PdfBlock => ({ kind: 'heading', level: 1, text });
  const rejections = rejectionReasons(costs, lang);
  const opening = statementWords[report.review ? 'corrected' : 'accepted'];
  return {
    ...frame(award, lang, documentNames.cost_statement[lang]),
    meta: [...withAddresses(identities(award, lang, w.recipient), parties, lang), ...references(award, lang)],
    blocks: [
      ...paragraphs(worded(opening, { day: report.day }, lang)),
      ...withPastedTables(
        paragraphs(worded(clauses.amendmentReasons, { text: setApart(reasons) }, lang)),
        lang,
      ),
      { kind: 'table', caption: costWords.table[lang], ...costTable(costs, lang) },
      ...(rejections.length > 0
        ? [heading(costWords.reasons[lang]), { kind: 'list', items: rejections } as const]
        : []),
      heading(statementWords.calculation[lang]),
      ...paragraphs(shareRule(award, lang)),
      { kind: 'facts', rows: settlementFacts(settlement, lang) },
      ...paragraphs(overpaid > 0n ? statementWords.heard[lang] : null),
      {
        kind: 'signatures',
        text: '',
        signers: [
          {
            capacity: w.forFunder,
            name: representedBy(parties.funder, parties.signatory) ?? award.call.envelope.funder.name,
          },
        ],
      },
      heading(w.appeal),
      ...paragraphs(clauses.appeal[lang]),
    ],
  };
}
