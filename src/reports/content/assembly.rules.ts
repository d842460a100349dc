import type { Said } from '#kit/base/i18n.ts';
import {
  type Content,
  type Entry,
  entriesOf,
  type Measure,
  type Section,
  type SectionKey,
  type Settings,
  sectionKeys,
} from '../core/rules.ts';

/** By measure, the confidential sums of this year that any of these reports published, as its own or as last year's. */
export function publishedFingerprints(reports: readonly Content[], year: number): Map<string, string> {
  const measures = reports.flatMap((report): Measure[] => {
    if (report.year === year) return entriesOf(report);
    return report.year === year + 1 ? entriesOf(report).flatMap((one) => one.previous ?? []) : [];
  });
  return new Map(measures.flatMap(({ key, fingerprint }) => (fingerprint ? [[key, fingerprint]] : [])));
}

function isKnown({ display }: Measure): boolean {
  if (display.kind === 'figure') return display.text !== null;
  return (display.kind === 'chart' ? display.bars : display.rows).length > 0;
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
  readonly titles: Readonly<Record<SectionKey, Said>>;
  readonly measures: readonly Measure[];
  /** Last year's measures: those of its published report, and those read today. */
  readonly published: readonly Entry[];
  readonly computed: readonly Measure[];
}

function previousOf(measure: Measure, { published, computed }: Material): Entry['previous'] {
  if (measure.display.kind === 'table') return null;
  const matches = (one: Measure): boolean => isSame(measure, one) && isKnown(one);
  const entry = published.find(matches);
  if (entry) {
    const { previous: _, number: __, ...frozen } = entry;
    return { ...frozen, isComputed: false };
  }
  const read = computed.find(matches);
  return read ? { ...read, isComputed: true } : null;
}

const minorKeys = ['created', 'registered', 'attended'];

/** An unknown figure is shown as such, except a minor one that last year lacks too. */
function isWorthShowing(measure: Measure, material: Material): boolean {
  if (measure.display.kind !== 'figure') return isKnown(measure);
  return isKnown(measure) || !minorKeys.includes(measure.key) || previousOf(measure, material) !== null;
}

/** The sections that the team kept and that have a text or a known value, with their notes numbered. */
export function sectionsOf(material: Material): Section[] {
  const { settings, measures, titles } = material;
  let number = 0;
  return sectionKeys.flatMap((key) => {
    const { fr = '', en = '' } = settings.texts[key] ?? {};
    const own = measures.filter((one) => one.section === key && !settings.hiddenQuestions.includes(one.key));
    const hasValues = own.some((one) => isKnown(one) || one.remark);
    if (settings.hiddenSections.includes(key) || !(hasValues || fr || en)) return [];
    const entries = own
      .filter((one) => hasValues && isWorthShowing(one, material))
      .toSorted((a, b) => Number(a.display.kind !== 'figure') - Number(b.display.kind !== 'figure'))
      .map((one) => ({ ...one, number: ++number, previous: previousOf(one, material) }));
    return [{ key, title: titles[key], text: { fr: fr || en, en: en || fr }, entries }];
  });
}

const headlineKeys = ['companies', 'headcount', 'round', 'members', 'events', 'cohort'];

/** The figures that open a report; none where they would repeat most of it. */
export function headlines(content: Content): Entry[] {
  const known = entriesOf(content).filter((one) => headlineKeys.includes(one.key) && isKnown(one));
  return known.length < 3 ? [] : known;
}
