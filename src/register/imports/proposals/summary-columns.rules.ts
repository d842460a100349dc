// Finds a list's columns of descriptions, and their language.
import type { Lang } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import type { ChosenRows } from '#kit/imports/rows.ts';
import type { ColumnChoice, TargetField } from '#kit/imports/target.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { type Changes, type Sample, shareOf, spreadCells } from './samples.rules.ts';
import { languageOf } from './summaries.rules.ts';

export const bilingualSummary: TargetField = {
  name: 'summary_any',
  label: { fr: 'Résumé, en français ou en anglais', en: 'Summary, in French or English' },
};

const describingHeading =
  /\b(?:desc\w*|pitch|about|a propos|tagline|baseline|slogan|accroche|one liner|overview|presentation|resume|summary|en bref|en une phrase)\b/;
const otherHeading =
  /\b(?:notes?|comment\w*|remarq\w*|remarks?|observations?|avis|opinion|feedback|intern\w*|prive\w*|private|confiden\w*|suivi|actions?|next|prochain\w*|besoins?|needs?|attentes?|motif|reason|risques?|risks?|echanges?|rdv|meeting|call|historique|news|contact|fondateurs?|founders?|adresse|address)\b/;
const offerWords =
  /\b(?:plateforme|platform|solution|logiciel|software|appli|apps?\b|marketplace|service|outil|tool|technolog|system|d[ei]velop|concoi|concep|design|fabri|manufactur|produi|produc|propos|provid|offer|offre|permet|enabl|help|aide|build|make|speciali|editeur|pour (?:les?|la|l)\b|for\b)/;
const noteWords =
  /\b(?:rappeler|relanc\w+|recontacter|rdv|rencontree?s?|vue?s? (?:au|le|a)|a (?:revoir|suivre|surveiller)|cherche\w*|souhaite\w*|interessee?s?|impayee?s?|en difficulte|je|j ai|called|met (?:at|with|the)|follow up|call back|interested|looking for|waiting|wants?|asked)\b/;
const attachment = /https?:|\.(?:pdf|pptx?|docx?|png|jpe?g)\b/i;
const languageHeading = /\b(?:fr|francais|french|anglais|english)\b|\ben$/;

function isSummary({ field }: { readonly field: string | null }): boolean {
  return field?.startsWith('summary_') === true;
}

/** The most frequent first. */
function languagesOf(cells: Iterable<string>): Lang[] {
  const counts = { fr: 0, en: 0 };
  for (const cell of spreadCells(cells)) {
    const lang = languageOf(cell);
    if (lang !== null) counts[lang] += 1;
  }
  return (['fr', 'en'] as const).filter((lang) => counts[lang] > 0).sort((a, b) => counts[b] - counts[a]);
}

/** A summary is public and a team's notes are sentences too, so the heading or the texts must speak of what the company does. */
function holdsDescriptions({ words, cells }: Sample): boolean {
  const isProse = shareOf(cells, (cell) => cell.split(' ').length >= 3 && !attachment.test(cell)) > 0.6;
  if (!isProse || new Set(cells).size * 2 <= cells.length || otherHeading.test(words)) return false;
  const texts = cells.map(plainWords);
  if (shareOf(texts, (text) => noteWords.test(text)) > 0.15) return false;
  if (describingHeading.test(words)) return true;
  return (
    cells.length > 1 &&
    shareOf(cells, (cell) => cell.split(' ').length >= 5 && languageOf(cell)) > 0.6 &&
    shareOf(texts, (text) => offerWords.test(text)) >= 0.4
  );
}

/** One column for each language. A heading that names its language comes first, then a known heading. */
export function summaryColumns(samples: readonly Sample[]): Changes {
  const headed = samples.filter(isSummary);
  const stated = headed.filter(({ words }) => languageHeading.test(words));
  const found = samples
    .filter((one) => one.field === null && holdsDescriptions(one))
    .sort((a, b) => Number(describingHeading.test(b.words)) - Number(describingHeading.test(a.words)));
  const taken = new Set(stated.map(({ field }) => field));
  return [...headed.filter((one) => !stated.includes(one)), ...found].map(({ index, field, cells }) => {
    const [lang] = languagesOf(cells);
    const wanted = lang ? `summary_${lang}` : (field ?? 'summary_fr');
    const isFree = !taken.has(wanted);
    taken.add(wanted);
    return [index, isFree ? wanted : null];
  });
}

/** A list's only column of descriptions takes its language from the whole file, whatever the last file's was. */
export function withSummaryLanguage(
  columns: readonly ColumnChoice[],
  rows: ChosenRows,
): readonly ColumnChoice[] {
  const [only, other] = columns.filter(isSummary);
  // The cells of an export are edits of the field that their heading names.
  const isExport = columns.some(({ field }) => field === 'slug');
  if (!only || other || isExport || languageHeading.test(plainWords(only.heading))) return columns;
  const [first, second] = languagesOf(rows.filled(only.index));
  if (first === undefined) return columns;
  const field = second ? bilingualSummary.name : `summary_${first}`;
  return columns.map((column) => (column === only ? { ...column, field } : column));
}

/** Gives a bilingual column the field for the texts that show no language: the one left free, else that of most texts. */
export function withUsualLanguage(columns: readonly MappedColumn[], rows: ChosenRows): MappedColumn[] {
  const taken = columns.find(isSummary)?.field;
  return columns.map((column) => {
    if (!column.isBilingual) return column;
    if (taken) return { ...column, field: taken === 'summary_fr' ? 'summary_en' : 'summary_fr' };
    const [lang = 'fr'] = languagesOf(rows.filled(column.index).slice(0, 1_000));
    return { ...column, field: `summary_${lang}` };
  });
}
