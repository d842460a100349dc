// The record of processing (GDPR art. 30(1)).

import { inLang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { columnsIn, referencesIn } from '#kit/context/declared-tables.ts';
import type { Purpose } from '#kit/context/purposes.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { retentionStart } from '#people/parts.tsx';
import { findRetention } from '#people/public.ts';
import { legalWords } from './messages.ts';
import { controllerFacts, type ProcessingFact, purposeFacts } from './processing.component.tsx';
import { processingWords } from './processing.messages.ts';
import { purposeWords } from './purposes.messages.ts';
import { pursuedPurposes, readLegal, stoppedPurposes, tablesFor } from './queries.ts';

function heading(level: 1 | 2, text: string): PdfBlock {
  return { kind: 'heading', level, text };
}

function tableList(ctx: Ctx, purpose: Purpose): string {
  return tablesFor(ctx, purpose)
    .flatMap((one) => {
      const columns = new Set(columnsIn(one.personal, ...referencesIn(one).map(({ column }) => column)));
      return columns.size > 0 ? `${one.table} (${[...columns].join(', ')})` : [];
    })
    .join(', ');
}

async function recordDocument({ ctx, lang, site }: Visit): Promise<PdfDocument> {
  const w = inLang(processingWords, lang);
  const [legal, retention, stopped] = await Promise.all([
    readLegal(ctx),
    findRetention(ctx),
    stoppedPurposes(ctx),
  ]);
  const pursued = pursuedPurposes(ctx);
  const table = (facts: readonly ProcessingFact[]): PdfBlock => ({
    kind: 'facts',
    rows: facts.map(({ label, lines }) => ({
      label,
      value: lines.join('\n') || legalWords.notEntered[lang],
    })),
  });
  const entry = (purpose: Purpose): PdfBlock[] => [
    heading(2, purposeWords[purpose].title[lang]),
    table(purposeFacts(purpose, legal, retention, lang)),
  ];
  return {
    standard: 'ua-1',
    lang,
    title: w.title,
    subtitle: w.article,
    meta: [
      { label: w.site, value: `${site.identity.name} (${site.publicUrl})` },
      { label: w.date, value: formatDay(ctx.now(), lang) },
    ],
    blocks: [
      heading(1, w.controller),
      table(controllerFacts(legal, lang)),
      heading(1, w.purposes),
      { kind: 'paragraph', text: `${w.purposesLead} ${retentionStart(retention, lang) ?? ''}` },
      ...pursued.flatMap(entry),
      ...(stopped.length > 0 ? [heading(1, w.stopped), ...stopped.flatMap(entry)] : []),
      heading(1, w.security),
      { kind: 'paragraph', text: w.securityText },
      { kind: 'paragraph', text: w.operatorText },
      heading(1, w.annex),
      ...[...pursued, ...stopped].flatMap((purpose): PdfBlock[] => [
        heading(2, purposeWords[purpose].title[lang]),
        { kind: 'paragraph', muted: true, text: tableList(ctx, purpose) },
      ]),
    ],
    footer: `${w.title} · ${site.identity.name}`,
    at: ctx.now(),
  };
}

export function downloadRecord(format: 'pdf' | 'docx'): Screen {
  return async (visit) => {
    const render = format === 'pdf' ? renderPdf : renderDocx;
    const name = (await readLegal(visit.ctx)).contacts?.organisation ?? visit.site.identity.name;
    const letterhead = { name, logo: null, above: '', address: '', contact: '', footer: '' };
    const bytes = await render(await recordDocument(visit), letterhead);
    return download(bytes, `registre-des-traitements.${format}`, mediaTypes[format]);
  };
}
