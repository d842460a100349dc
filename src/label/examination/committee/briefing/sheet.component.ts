// One dossier's page in the briefing.
import { missedText, scoreText } from '#jury/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import type { PdfBlock, PdfFact, PdfSheet } from '#kit/pdf/pdf-document.ts';
import { ruleBlocks } from '../../../candidature/dossier/governance/label-request.component.tsx';
import { commitmentTables, resolutionBlocks } from '../../../candidature/downloads/document.component.ts';
import { filingWords } from '../../../candidature/filing/messages.ts';
import { langOf, textIn } from '../../../candidature/letters/model/rules.ts';
import { briefingWords } from '../../../core/briefing.messages.ts';
import { labelRequestWords } from '../../../core/label-request.messages.ts';
import type { RankingRow } from '../../scoring/ranking.queries.ts';
import { rankText } from './comparison.component.ts';
import { statedFigures } from './figures.component.ts';
import type { Briefing, BriefingDossier } from './queries.ts';

export function meanText({ mean, scored }: RankingRow, maxScore: number, lang: Lang): string {
  const w = inLang(briefingWords, lang);
  return mean === null ? w.noScore : w.score(scoreText(mean, lang), maxScore, scored);
}

/** A territory may list hundreds of communes. */
const placesShown = 5;

function placesText(places: readonly string[]): string {
  const others = places.length - placesShown;
  return places.slice(0, placesShown).join(', ') + (others > 0 ? ` +${others}` : '');
}

function factsOf(dossier: BriefingDossier, { maxScore, hasGroups }: Briefing, lang: Lang): PdfFact[] {
  const w = inLang(briefingWords, lang);
  const awaited = dossier.assigned - dossier.reviews.length;
  return [
    { label: labelRequestWords.territory[lang], value: placesText(dossier.places) },
    { label: labelRequestWords.asked[lang], value: dossier.request.label?.name[lang] ?? '' },
    { label: w.mean, value: meanText(dossier, maxScore, lang) },
    {
      label: dossier.label ? labelRequestWords.rankInLabel[lang] : w.rank,
      value: dossier.rank ? `${rankText(dossier)}${hasGroups ? ` (${w.group(dossier.group)})` : ''}` : '',
    },
    { label: w.belowMark, value: missedText(dossier.missed, lang) },
    { label: w.awaited, value: awaited > 0 ? String(awaited) : '' },
  ].filter(({ value }) => value !== '');
}

function summaryBlocks({ filed }: BriefingDossier, lang: Lang): PdfBlock[] {
  const summary = filed?.summary;
  return summary ? [{ kind: 'paragraph', text: textIn(summary, lang), lang: langOf(summary, lang) }] : [];
}

/** What the territory commits, and what its councils voted. */
function supportBlocks({ filed }: BriefingDossier, lang: Lang): PdfBlock[] {
  if (!filed) return [];
  const votes = resolutionBlocks(filed, lang);
  const heading: PdfBlock = { kind: 'heading', level: 2, text: filingWords.resolutions[lang] };
  return [...commitmentTables(filed, lang), ...(votes.length > 0 ? [heading, ...votes] : [])];
}

function figureBlocks(dossier: BriefingDossier, lang: Lang): PdfBlock[] {
  const w = inLang(briefingWords, lang);
  const rows = statedFigures(dossier, lang).map(({ name, value, origin }) => [
    name,
    value ?? w.unknown,
    origin || '–',
  ]);
  return rows.length > 0
    ? [{ kind: 'table', caption: w.figures, head: [w.figure, w.value, w.origin], rows }]
    : [];
}

function reasonBlocks({ reasons, comments }: BriefingDossier, lang: Lang): PdfBlock[] {
  if (reasons.length === 0) return [];
  const titled = (text: string, items: readonly string[]): PdfBlock[] =>
    items.length > 0
      ? [
          { kind: 'heading', level: 3, text },
          { kind: 'list', items },
        ]
      : [{ kind: 'paragraph', text }];
  return [
    { kind: 'heading', level: 2, text: briefingWords.reasons[lang] },
    ...reasons.flatMap(({ said, remarks }) => titled(said[lang], remarks)),
    ...(comments.length > 0 ? titled(briefingWords.comments[lang], comments) : []),
  ];
}

export function dossierSheet(dossier: BriefingDossier, briefing: Briefing, lang: Lang): PdfSheet {
  const w = inLang(briefingWords, lang);
  const { title, filed, request } = dossier;
  return {
    title: title[lang],
    ...(filed && { subtitle: filed.carrier }),
    meta: factsOf(dossier, briefing, lang),
    blocks: [
      ...summaryBlocks(dossier, lang),
      ...figureBlocks(dossier, lang),
      ...ruleBlocks(request.rules, lang),
      ...supportBlocks(dossier, lang),
      ...reasonBlocks(dossier, lang),
    ],
    footer: filed ? w.version(filed.number, formatDay(filed.at, lang)) : w.noVersion,
  };
}
