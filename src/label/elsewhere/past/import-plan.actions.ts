// Which rows of a list add a label. Two labels of one title and one year are the same, unless the person says otherwise.

import { inLang } from '#kit/base/i18n.ts';
import { slugKey, slugOf } from '#kit/base/slug-of.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import { questionName } from '#kit/imports/questions.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import type { SourceRef } from '../../model/call-content.rules.ts';
import { placeSaid } from '../../model/territory.rules.ts';
import { likeWords, rowFaults } from './import.messages.ts';
import {
  type ImportContext,
  type LabelFacts,
  labelKey,
  type PlannedLabel,
  placeCells,
  readRow,
} from './import.rules.ts';
import { freeSlug } from './paths.rules.ts';
import { hasPlace, readLabelPlace } from './place.rules.ts';

/** « 2019 » agrees with « 2019-04-03 », and a blank with anything. */
function datesAgree(one: string | null, other: string | null): boolean {
  return one === null || other === null || one.startsWith(other) || other.startsWith(one);
}

function agree(one: LabelFacts, other: LabelFacts): boolean {
  const texts = ({ carrier, departments, abroad, territoryId, callId }: LabelFacts): string[] => [
    slugOf(carrier),
    abroad ? slugOf(placeSaid(abroad, 'fr')) : departments.toSorted().join(),
    territoryId ?? '',
    callId ?? '',
  ];
  const theirs = texts(other);
  return (
    datesAgree(one.date, other.date) &&
    datesAgree(one.until, other.until) &&
    texts(one).every((text, index) => text === '' || theirs[index] === '' || text === theirs[index])
  );
}

function resemble(one: LabelFacts, other: LabelFacts): boolean {
  if (labelKey(one.title, one.date) === labelKey(other.title, other.date)) return true;
  return slugOf(one.title) === slugOf(other.title) && (one.date === null || other.date === null);
}

/** The first label, with what only the second says. */
function completed(first: PlannedLabel, second: PlannedLabel): PlannedLabel {
  const finer = (one: string | null, other: string | null): string | null =>
    one === null || other?.startsWith(one) ? other : one;
  return {
    ...first,
    date: finer(first.date, second.date),
    until: finer(first.until, second.until),
    carrier: first.carrier || second.carrier,
    departments: hasPlace(first) ? first.departments : second.departments,
    ...(!hasPlace(first) && second.abroad && { abroad: second.abroad }),
    territoryId: first.territoryId ?? second.territoryId,
    callId: first.callId ?? second.callId,
    callName: first.callName || second.callName,
    kind: first.kind || second.kind,
  };
}

function described(label: LabelFacts, { calls, territories }: ImportContext, lang: 'fr' | 'en'): string {
  const { date, until, carrier, departments, territoryId, callId } = label;
  const names = [...calls, ...territories].filter(({ value }) => value === territoryId || value === callId);
  return [
    formatPartialDate(date, lang),
    until && likeWords.until[lang](formatPartialDate(until, lang)),
    carrier,
    ...departments,
    label.abroad && placeSaid(label.abroad, lang),
    ...names.map((one) => one.label[lang]),
  ]
    .filter(Boolean)
    .join(', ');
}

function askLike(
  file: ImportFile,
  context: ImportContext,
  label: PlannedLabel,
  like: LabelFacts & { readonly line?: number },
): string | undefined {
  const both = (say: (lang: 'fr' | 'en') => string): { fr: string; en: string } => ({
    fr: say('fr'),
    en: say('en'),
  });
  const answers = like.line ? (['replace', 'another', 'skip'] as const) : (['another', 'skip'] as const);
  return file.ask({
    name: questionName('like', label.line, label.slug),
    label: both((lang) => likeWords.question[lang](label.title, label.line, described(label, context, lang))),
    hint: both((lang) => likeWords.hint[lang](like.line ?? 0, described(like, context, lang))),
    options: answers.map((value) => ({ value, label: likeWords[value] })),
  });
}

function saysMore(label: LabelFacts, known: LabelFacts): boolean {
  return (label.until !== null && known.until === null) || (hasPlace(label) && !hasPlace(known));
}

/** A label whose place is not understood is imported without it. */
function unreadPlaces({ rows, lang }: ImportFile, labels: readonly PlannedLabel[]): string[] {
  const lines = new Set(labels.filter((one) => !hasPlace(one)).map((one) => one.line));
  const places = rows
    .filter((row) => lines.has(row.line))
    .map(placeCells)
    .filter((cells) => readLabelPlace(...cells) === null)
    .map((cells) => cells.filter(Boolean).join(', '));
  return places.length > 0 ? [likeWords.unreadPlaces[lang]([...new Set(places)])] : [];
}

/** An import never changes a recorded label: what was corrected since stays. */
export function planImport(
  file: ImportFile,
  source: SourceRef,
  context: ImportContext,
): ImportPlan<PlannedLabel> {
  const faults = inLang(rowFaults, file.lang);
  const labels: PlannedLabel[] = [];
  const rows: PreviewRow[] = [];
  const titleKey = ({ title }: LabelFacts): string =>
    (/[a-z]/i.test(title) ? slugOf(title) : title).replace(/-?\b(?:19|20)\d\d\b/g, '');
  const recordedByTitle = Map.groupBy(context.recorded, titleKey);
  const keys: string[] = [];
  const place = (row: ImportRow): [PreviewRow['outcome'], string] => {
    const label = readRow(row, file, source, context);
    if (typeof label === 'string') return ['skipped', faults[label]];
    const key = titleKey(label);
    const recorded = (recordedByTitle.get(key) ?? []).filter((one) => resemble(label, one));
    const listed = labels.filter((one, index) => keys[index] === key && resemble(label, one));
    const isSame = (one: LabelFacts): boolean =>
      agree(label, one) && (label.date === null) === (one.date === null);
    const known = recorded.find(isSame);
    if (known) return ['unchanged', saysMore(label, known) ? faults.DIFFERS : faults.KNOWN];
    // Its title was corrected since, or it is examined here.
    const earlierSlug = labelKey(label.title, label.date, slugKey);
    if (recorded.length === 0 && (context.slugs.has(label.slug) || context.slugs.has(earlierSlug)))
      return ['unchanged', faults.KNOWN];
    const same = listed.find(isSame);
    if (same) {
      const whole = completed(same, label);
      labels[labels.indexOf(same)] = whole;
      return JSON.stringify(whole) === JSON.stringify(same)
        ? ['skipped', faults.REPEATED]
        : ['merged', described(whole, context, file.lang)];
    }
    const [earlier] = listed;
    const like = earlier ?? recorded[0];
    const answer = like ? askLike(file, context, label, like) : 'another';
    if (answer === 'replace' && earlier) {
      labels[labels.indexOf(earlier)] = { ...label, slug: earlier.slug };
      const index = rows.findIndex((one) => one.line === earlier.line);
      rows[index] = { line: earlier.line, name: earlier.title, outcome: 'skipped', detail: faults.REPLACED };
    } else if (answer === 'another') {
      const isTaken = like !== undefined || labels.some((one) => one.slug === label.slug);
      const taken = isTaken ? [...context.withdrawn, ...context.slugs, ...labels.map((one) => one.slug)] : [];
      labels.push({ ...label, slug: freeSlug(label.slug, new Set(taken)) });
      keys.push(key);
    } else return ['skipped', earlier ? faults.LEFT_OUT : faults.DIFFERS];
    return [
      'added',
      `${[label.kind, described(label, context, file.lang)].filter(Boolean).join(', ')}. ${likeWords.source[file.lang](label.source.name)}`,
    ];
  };
  for (const row of file.rows) {
    const [outcome, detail] = place(row);
    rows.push({ line: row.line, name: row.cell('title'), outcome, detail });
  }
  return { items: labels, rows, notes: unreadPlaces(file, labels) };
}
