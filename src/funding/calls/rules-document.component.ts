import { inLang, type Lang, untranslated } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { DocumentSource } from '#kit/context/issued-shape.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { letterheadOf } from '#people/public.ts';
import { findCall } from '../ledger/envelopes.queries.ts';
import { type Call, callAt } from '../model/call.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';
import { boundSaid, callFacts, preparationOf } from './call.component.tsx';
import { rulesDocumentWords, documentRuleTexts as texts } from './rules-document.messages.ts';

export const callRules: IssuedKind = {
  name: 'funding.rules',
  issued: `select slug || '/1', '', at from funding.call
    union select slug || '/' || version, '', later.at from funding.call_version as later
    join funding.call on call.id = call_id where version > 1`,
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const [slug, version] = record.split('/');
    const call = await findCall(ctx, slug);
    return call && rulesSource(ctx, callAt(call, Number(version)), lang);
  },
};

/** One version of a call, with the texts, the manager and the letterhead of its publication. */
async function rulesSource(ctx: Ctx, call: Call, lang: Lang): Promise<DocumentSource> {
  const w = inLang(rulesDocumentWords, lang);
  const { envelope, publishedAt } = call;
  const document: PdfDocument = {
    standard: 'ua-1',
    lang,
    title: call.title[lang],
    subtitle: `${w.rulesFile}, ${w.version(call.version)}`,
    at: publishedAt,
    meta: [
      { label: w.opensOn, value: formatPartialDate(call.opensOn, lang) },
      {
        label: w.closesOn,
        value: call.closesOn === null ? texts.terms.untilSpent[lang] : formatPartialDate(call.closesOn, lang),
      },
      ...(call.rules.contact ? [{ label: w.contact, value: call.rules.contact }] : []),
    ],
    blocks: [
      ...rulesBlocks(call, lang),
      { kind: 'heading', level: 2, text: w.prepare },
      { kind: 'list', items: preparationOf(call, lang, texts) },
    ],
    footer: call.title[lang],
  };
  const manager = managerOn(envelope, civilDay(publishedAt)) ?? envelope.managements[0];
  return { document, head: await letterheadOf(ctx, manager?.organisationId ?? null, publishedAt) };
}

function rulesBlocks(call: Call, lang: Lang): PdfBlock[] {
  const w = inLang(rulesDocumentWords, lang);
  const { description, tracks, closesAt } = call.rules;
  const bound = (cents: number | null): string => boundSaid(cents, lang, texts);
  const blocks: PdfBlock[] = [];
  if (call.envelope.standing === 'rehearsal') blocks.push({ kind: 'note', text: w.rehearsal });
  if (description)
    blocks.push({ kind: 'markdown', text: description[lang], lang: untranslated(description, lang) });
  if (call.closesOn !== null)
    blocks.push({ kind: 'paragraph', text: closesAt ? w.closingHourRule(closesAt) : w.closingRule });
  return [
    ...blocks,
    {
      kind: 'table',
      caption: w.tracks,
      head: [w.track, w.min, w.max],
      rows: tracks.map((one) => [one.name, bound(one.minCents), bound(one.maxCents)]),
    },
    { kind: 'heading', level: 2, text: w.rules },
    {
      kind: 'facts',
      rows: callFacts(call, lang, texts).map(({ term, lines }) => ({ label: term, value: lines.join('\n') })),
    },
  ];
}
