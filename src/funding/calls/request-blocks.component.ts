// What an applicant stated in the call's own fields, for a document.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatSiren } from '#kit/base/siren.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { fundingWords, instrumentNames } from '../core/messages.ts';
import type { Request } from '../model/application.rules.ts';
import { type Call, trackName } from '../model/call.rules.ts';
import { callWords } from './messages.ts';

/** All but the title, the applicant's identity and the questionnaire. */
export function requestBlocks({ rules }: Call, request: Request, lang: Lang): PdfBlock[] {
  const w = inLang(callWords, lang);
  const { deMinimisCents, linkedSirens } = request;
  const rows = [
    { label: fundingWords.territory[lang], value: request.territory },
    { label: w.track, value: trackName(rules.tracks[request.track])[lang] },
    { label: fundingWords.instrument[lang], value: instrumentNames[request.instrument][lang] },
    { label: w.cost, value: formatAmount(request.costCents, lang) },
    { label: w.asked, value: formatAmount(request.askedCents, lang) },
    ...(deMinimisCents === null ? [] : [{ label: w.deMinimis, value: formatAmount(deMinimisCents, lang) }]),
    ...(linkedSirens
      ? [{ label: w.linkedSirens, value: linkedSirens.split(' ').map(formatSiren).join(', ') }]
      : []),
  ];
  const answers = rules.checklist.flatMap((condition, rank): PdfBlock[] => [
    { kind: 'paragraph', text: condition[lang], muted: true, keepWithNext: true },
    { kind: 'paragraph', text: request.answers[rank] ?? '' },
  ]);
  return [
    { kind: 'heading', level: 1, text: fundingWords.project[lang] },
    { kind: 'paragraph', text: request.description },
    { kind: 'facts', rows },
    ...(answers.length > 0 ? [{ kind: 'heading', level: 1, text: w.checklist } as const, ...answers] : []),
  ];
}
