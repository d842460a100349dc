// The large figures that open a report.
import { type Content, type Entry, entriesOf, type Section } from '../core/rules.ts';

export const headlinesMax = 6;

export const defaultHeadlines: readonly string[] = [
  'companies',
  'headcount',
  'round',
  'members',
  'events',
  'cohort',
];

/** The chosen figures that the report has and that cover enough, in the team's order. */
export function headlines(content: Content): Entry[] {
  const figures = entriesOf(content).filter(
    ({ display, isSparse }) => display.kind === 'figure' && display.text !== null && !isSparse,
  );
  if (content.headlines)
    return content.headlines.flatMap((key) => figures.find((one) => one.key === key) ?? []);
  // Editions published before the team could choose keep the figures that they opened with.
  const usual = figures.filter((one) => defaultHeadlines.includes(one.key));
  return usual.length < 3 ? [] : usual;
}

/** A total is printed with its confidential values, without them, or both ways. One that is absent or sparse is replaced by the other. */
export function availableHeadlines(chosen: readonly string[], sections: readonly Section[]): string[] {
  const printed = new Set(
    sections.flatMap(({ entries }) => entries.filter((one) => !one.isSparse).map((one) => one.key)),
  );
  const keys = chosen.map(
    (key) => [key, key.replace(/-all$/, ''), `${key}-all`].find((one) => printed.has(one)) ?? key,
  );
  return [...new Set(keys)];
}

/** Numbers the notes as a reader meets them: those of the headline figures first. */
export function withNotesInReadingOrder(content: Content): Content {
  const order = [...new Set([...headlines(content), ...entriesOf(content)])];
  const sections = content.sections.map((section) => ({
    ...section,
    entries: section.entries.map((entry) => ({ ...entry, number: order.indexOf(entry) + 1 })),
  }));
  return { ...content, sections };
}
