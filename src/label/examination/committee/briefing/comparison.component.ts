// The briefing's first part: the rankings, then the figures side by side.
import { scoreText } from '#jury/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { briefingWords } from '../../../core/briefing.messages.ts';
import { labelRequestWords } from '../../../core/label-request.messages.ts';
import { worstVerdict } from '../../../model/label-request.rules.ts';
import { ruleFigures, statedFigures } from './figures.component.ts';
import type { Briefing, BriefingDossier } from './queries.ts';

/** What an A4 page holds. With more criteria, their scores are only on each dossier's page. */
const criterionColumnsMax = 6;
const figureColumnsMax = 4;

export function rankText({ labelRank, rank }: BriefingDossier): string {
  return String(labelRank ?? rank ?? '');
}

function warningsOf({ request, missed }: BriefingDossier, lang: Lang): string {
  const verdict = worstVerdict(request.rules);
  return [
    verdict && verdict !== 'kept' && labelRequestWords[verdict][lang],
    missed.length > 0 && briefingWords.belowMark[lang],
  ]
    .filter(Boolean)
    .join('. ');
}

function rankingBlocks({ jury, dossiers, maxScore, hasGroups }: Briefing, lang: Lang): PdfBlock[] {
  const w = inLang(briefingWords, lang);
  const criteria = jury.content.criteria.length > criterionColumnsMax ? [] : jury.content.criteria;
  const hasWarnings = dossiers.some((one) => warningsOf(one, lang));
  const captionOf = ({ label, group }: BriefingDossier): string =>
    [w.ranking, label?.name[lang], hasGroups && (group > 0 ? w.group(group) : w.noScore)]
      .filter(Boolean)
      .join(', ');
  const head = [
    w.rank,
    w.application,
    w.mean,
    w.reviews,
    ...criteria.map(({ key }) => key),
    ...(hasWarnings ? [w.toCheck] : []),
  ];
  // A dash would make the PDF set the column as text.
  const scoreCell = (mean: number | null = null): string => (mean === null ? '' : scoreText(mean, lang));
  const rowOf = (one: BriefingDossier): string[] => [
    rankText(one),
    one.title[lang],
    scoreCell(one.mean),
    String(one.scored),
    ...criteria.map(({ key }) => scoreCell(one.criteria.get(key)?.mean)),
    ...(hasWarnings ? [warningsOf(one, lang) || '–'] : []),
  ];
  const legend = [
    w.scale(maxScore),
    ...criteria.map(({ key, name }) => `${key}. ${name[lang]}.`),
    ...(hasGroups ? [w.groupsApart] : []),
  ];
  return [
    { kind: 'paragraph', text: legend.join(' '), keepWithNext: true },
    ...[...Map.groupBy(dossiers, captionOf)].map(
      ([caption, same]): PdfBlock => ({ kind: 'table', caption, head, rows: same.map(rowOf), wordMax: 16 }),
    ),
  ];
}

function figureBlocks({ dossiers }: Briefing, lang: Lang): PdfBlock[] {
  const w = inLang(briefingWords, lang);
  const rows = dossiers.map((one) => ({
    title: one.title[lang],
    figures: [...statedFigures(one, lang), ...ruleFigures(one, lang)],
  }));
  const known = rows.flatMap((row) => row.figures).filter((one) => one.value !== null);
  if (known.length === 0) return [];
  const columns = [...new Map(known.map((one) => [one.key, one])).values()];
  const parts = [...Map.groupBy(columns, (_, index) => Math.floor(index / figureColumnsMax)).values()];
  const tables = parts.map(
    (part, index): PdfBlock => ({
      kind: 'table',
      caption: parts.length > 1 ? `${w.figures} (${index + 1}/${parts.length})` : w.figures,
      head: [w.application, ...part.map(({ name }) => name)],
      rows: rows.flatMap(({ title, figures }) => {
        const own = part.map(({ key }) => figures.find((one) => one.key === key));
        return own.some(Boolean)
          ? [[title, ...own.map((one) => (one ? (one.value ?? w.unknown) : '–'))]]
          : [];
      }),
    }),
  );
  return [...tables, { kind: 'paragraph', text: w.figuresNote, muted: true }];
}

export function comparisonBlocks(briefing: Briefing, lang: Lang): PdfBlock[] {
  return [
    { kind: 'heading', level: 1, text: briefingWords.comparison[lang] },
    ...rankingBlocks(briefing, lang),
    ...figureBlocks(briefing, lang),
  ];
}
