import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { briefingWords } from '../../../core/briefing.messages.ts';
import { comparisonBlocks } from './comparison.component.ts';
import type { Briefing } from './queries.ts';
import { dossierSheet } from './sheet.component.ts';

/** `note` says whose copy it is. */
export function briefingDocument(briefing: Briefing, note: string, at: Date, lang: Lang): PdfDocument {
  const w = inLang(briefingWords, lang);
  return {
    standard: 'ua-1',
    lang,
    title: w.title,
    subtitle: briefing.jury.title[lang],
    status: w.confidential,
    meta: [],
    contents: w.contents,
    blocks: [{ kind: 'note', text: note }, ...comparisonBlocks(briefing, lang)],
    sheets: briefing.dossiers.map((one) => dossierSheet(one, briefing, lang)),
    longSheets: true,
    footer: `${w.confidential}. ${w.asOf(formatInstant(at, lang))}`,
    at,
  };
}
