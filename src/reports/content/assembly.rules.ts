import type { Said } from '#kit/base/i18n.ts';
import {
  type Content,
  type DataSection,
  type Display,
  dataSections,
  type Entry,
  entriesOf,
  type Measure,
  noText,
  type Section,
  type SectionKey,
  type Settings,
  sectionKeys,
  type Withheld,
} from '../core/rules.ts';
import { isComparable } from './comparable.rules.ts';

/** The measures of this year that any of these reports published, as its own or as last year's. */
export function publishedMeasures(reports: readonly Content[], year: number): Measure[] {
  return reports.flatMap((report): Measure[] => {
    if (report.year === year) return entriesOf(report);
    return report.year === year + 1 ? entriesOf(report).flatMap((one) => one.previous ?? []) : [];
  });
}

/** By measure, the confidential sums of this year that these reports published. */
export function publishedFingerprints(reports: readonly Content[], year: number): Map<string, string> {
  const measures = publishedMeasures(reports, year);
  return new Map(measures.flatMap(({ key, fingerprint }) => (fingerprint ? [[key, fingerprint]] : [])));
}

function isKnown({ display }: Measure): boolean {
  if (display.kind === 'figure') return display.text !== null;
  if (display.kind === 'chart') return display.bars.length > 0;
  return display.kind !== 'table' || display.rows.length > 0;
}

const internalKeys = ['paidMembers', 'unpaidMembers', 'notRenewed', 'left'];

/** A figure that serves to run the association, and that a report prints only if the team asks. */
export function isInternal({ key }: Pick<Measure, 'key'>): boolean {
  return internalKeys.includes(key);
}

export function isQuestion({ key }: { readonly key: string }): boolean {
  return key.startsWith('question_');
}

/** A survey's questions are numbered anew each year, so they are recognised by their wording. */
function isSame(a: Measure, b: Measure): boolean {
  return a.display.kind === b.display.kind && (isQuestion(a) ? a.label.fr === b.label.fr : a.key === b.key);
}

export interface Material {
  readonly settings: Settings;
  readonly titleOf: (section: SectionKey, shown: readonly Measure[]) => Said;
  readonly measures: readonly Measure[];
  /** Last year's measures: those of its published report, and those read today. */
  readonly published: readonly Entry[];
  readonly computed: readonly Measure[];
}

function previousOf(measure: Measure, material: Material): Entry['previous'] {
  const previous = lastYearOf(measure, material);
  return previous && isComparable(measure, previous) ? previous : null;
}

function lastYearOf(measure: Measure, { published, computed }: Material): Entry['previous'] {
  if (measure.display.kind !== 'figure' && measure.display.kind !== 'chart') return null;
  const matches = (one: Measure): boolean =>
    isSame(measure, one) && isKnown(one) && one.countedIn === measure.countedIn;
  const entry = published.find(matches);
  if (entry) {
    const { previous: _, number: __, ...frozen } = entry;
    // Older editions gave the number of unpaid members beside the total.
    return { ...frozen, basis: frozen.key === 'members' ? undefined : frozen.basis, isComputed: false };
  }
  const read = computed.find(matches);
  // Its `basis` already says what it covers.
  return read ? { ...read, note: { ...read.note, coverage: noText }, isComputed: true } : null;
}

/** The measures of a section that the team did not hide. */
function chosenIn(key: SectionKey, { settings, measures }: Material): Measure[] {
  if (settings.hiddenSections.includes(key)) return [];
  return measures
    .filter((one) => one.section === key && !settings.hiddenQuestions.includes(one.key))
    .filter((one) => settings.internalFigures || !isInternal(one));
}

function withoutEmptyColumns(display: Display): Display {
  if (display.kind !== 'table') return display;
  const isFilled = (_: Said, column: number): boolean => display.rows.some((row) => row[column]?.fr);
  return {
    ...display,
    head: display.head.filter(isFilled),
    rows: display.rows.map((row) => row.filter(isFilled)),
  };
}

/** The sections that the team kept and that have a text or a known value, with their notes numbered. What is unknown is left out. */
export function sectionsOf(material: Material): Section[] {
  const { settings, titleOf } = material;
  let number = 0;
  return sectionKeys.flatMap((key): Section[] => {
    if (key === 'highlights') {
      const { highlights = [] } = settings;
      return highlights.length > 0
        ? [{ key, title: titleOf(key, []), text: noText, entries: [], highlights }]
        : [];
    }
    const { fr = '', en = '' } = settings.texts[key] ?? {};
    const known = chosenIn(key, material).filter(isKnown);
    if (settings.hiddenSections.includes(key) || !(known.length > 0 || fr || en)) return [];
    const entries = known
      .toSorted((a, b) => Number(a.display.kind !== 'figure') - Number(b.display.kind !== 'figure'))
      .map((one) => ({
        ...one,
        display: withoutEmptyColumns(one.display),
        number: ++number,
        previous: previousOf(one, material),
      }));
    const signedBy = (key === 'introduction' && settings.signedBy) || undefined;
    return [{ key, title: titleOf(key, known), text: { fr: fr || en, en: en || fr }, signedBy, entries }];
  });
}

/** What a report would show if it were known: a whole section, or one of its measures. */
export interface Omission {
  readonly section: DataSection;
  readonly measure: Pick<Measure, 'key' | 'label'> | null;
  /** There are confidential values, which the secrecy rules withhold. */
  readonly withheld: Withheld | undefined;
  /** The measure is printed, with its public values only. */
  readonly isPartial: boolean;
}

export function omissionsOf(material: Material): Omission[] {
  const { hiddenSections, period, headlines = [] } = material.settings;
  return dataSections.flatMap((section): Omission[] => {
    if (section === 'findings' || hiddenSections.includes(section) || (period && section === 'survey'))
      return [];
    const chosen = chosenIn(section, material);
    const known = new Set(chosen.filter(isKnown).map((one) => one.key));
    if (known.size === 0) {
      const causes = chosen.flatMap((one) => one.withheld ?? []);
      const withheld = causes.includes('changed') ? 'changed' : causes[0];
      return [{ section, measure: null, withheld, isPartial: false }];
    }
    return chosen.flatMap(({ key, label, withheld }): Omission[] => {
      const isPartial = known.has(key);
      const isExpected =
        withheld === 'changed' || (withheld === 'unsafe' && headlines.includes(`${key}-all`));
      if (known.has(`${key}-all`) || (isPartial && !isExpected)) return [];
      return [{ section, measure: { key, label }, withheld, isPartial }];
    });
  });
}
