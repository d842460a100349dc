import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import type { Screen } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { letterheadOf } from '#people/public.ts';
import { draftBlocks } from '../agenda/papers.component.tsx';
import { draftOf } from '../agenda/request.page.ts';
import { citation } from '../core/wording.rules.ts';
import { profiles } from '../law/profiles.rules.ts';
import { quorumRequired } from '../model/quorum-required.rules.ts';
import type { FrozenContent } from './content.rules.ts';
import { letterWords } from './letter.messages.ts';
import { conveningPresident } from './president.queries.ts';
import { type Convocation, findConvocation } from './queries.ts';

export const sentConvocation: IssuedKind = {
  name: 'council.convocation',
  issued: `select sitting_id::text, '', sent_at from council.convocation`,
  formats: ['pdf'],
  stillNamed: 'select id from people.person where name is not null',
  describe: async (ctx, { record, lang }) => {
    const convocation = await findConvocation(ctx, record);
    if (!convocation) return null;
    const head = await letterheadOf(ctx, convocation.organisationId, convocation.sentAt);
    // A notice from before release 0.9 named no signer.
    const president = (await issuedBefore09(ctx, convocation.sentAt))
      ? null
      : await conveningPresident(ctx, record);
    const document = convocationLetter(convocation, lang, president?.name ?? '');
    return { document, head, nameIds: president ? [president.id] : [] };
  },
};

/** GET /conseil/seances/:slug/convocation.pdf: what was sent, with its notes, for members who get it on paper. */
export const downloadConvocation: Screen = async (visit) => {
  const draft = await draftOf(visit);
  const asked = { record: draft.id, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, sentConvocation, asked, `convocation-${draft.slug}`);
};

function convocationLetter(convocation: Convocation, lang: Lang, signer: string): PdfDocument {
  const w = inLang(letterWords, lang);
  const { notice, urgencyReason } = convocation;
  const sent: FrozenContent = JSON.parse(convocation.agenda);
  const titleOf = ({ title }: FrozenContent['items'][number]): string => title[lang] || title.fr;
  const quorumOf = (item: FrozenContent['items'][number]): string => {
    const rule = quorumRequired(convocation, item, profiles[convocation.profile].rules);
    return notice === 'second' ? `\n(${rule.says[lang]}, ${citation(rule.article, lang)})` : '';
  };
  const convened = [...convocation.items.values()];
  const notes = sent.items.flatMap((item, index): PdfBlock[] => {
    const note = convened[index]?.note ?? item.note;
    const draft = convened[index]?.texts.find((text) => text.withNotice);
    if (note === null && !draft && item.pieces.length === 0) return [];
    const names = item.pieces.map((piece) => piece.name).join(', ');
    return [
      { kind: 'heading', level: 1, text: `${w.item} ${item.rank}. ${titleOf(item)}` },
      ...(note === null ? [] : [{ kind: 'markdown', text: note } as const]),
      ...draftBlocks(draft, lang, 2),
      ...(names === '' ? [] : [{ kind: 'facts', rows: [{ label: w.attachments, value: names }] } as const]),
    ];
  });
  return {
    standard: 'ua-1',
    lang,
    title: notice === 'first' ? w.title : w[notice],
    subtitle: sent.sitting[lang] || sent.sitting.fr,
    meta: [
      { label: w.assembly, value: sent.assembly },
      { label: w.when, value: formatInstant(convocation.plannedAt, lang) },
      {
        label: w.place,
        value: convocation.venue === 'video' ? `${convocation.place} (${w.byVideo})` : convocation.place,
      },
      ...(notice === 'urgent' ? [{ label: w.reason, value: urgencyReason ?? '' }] : []),
    ],
    blocks: [
      { kind: 'paragraph', text: w.greeting },
      { kind: 'paragraph', text: convocation.openTo === 'everybody' ? w.invitation : w.committeeInvitation },
      {
        kind: 'table',
        caption: w.agenda,
        head: [w.item, w.subject],
        rows: sent.items.map((item) => [String(item.rank), titleOf(item) + quorumOf(item)]),
      },
      {
        kind: 'signatures',
        text: w.dated(formatDay(convocation.sentAt, lang)),
        signers: [{ capacity: w.signer, name: signer }],
      },
      ...notes,
    ],
    footer: `${w.title} ${w.registerNumber(convocation.number)}`,
    at: convocation.sentAt,
  };
}
