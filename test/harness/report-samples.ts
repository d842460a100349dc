// Editions as earlier releases stored them. Checksums depend on them: add a sample rather than change one.
import type { Said } from '#kit/base/i18n.ts';
import type { Content, Display, Entry, Section } from '#reports/core/rules.ts';

const said = (text: string): Said => ({ fr: `${text} fr`, en: `${text} en` });
const figure: Display = { kind: 'figure', text: said('12') };
const bars = [3, 1].map((value) => ({ label: said(`bar ${value}`), value, text: said(String(value)) }));

function entry(number: number, key: string, display: Display): Entry {
  const note = {
    definition: said(`definition of ${key}`),
    perimeter: said(number < 3 ? 'directory' : 'survey'),
    source: said('source'),
    coverage: said('coverage'),
    day: number === 3 ? '2026-06-30' : '2026-12-01',
  };
  return { number, key, section: 'companies', label: said(key), display, note, previous: null };
}

function compared(one: Entry, isComputed: boolean): Entry {
  const measure = { ...one, basis: said('basis'), remark: said('remark'), comparison: said('comparison') };
  const note = { ...one.note, source: said('earlier source'), coverage: said('earlier coverage') };
  return { ...measure, previous: { ...measure, note, isComputed } };
}

function section(key: Section['key'], entries: readonly Entry[]): Section {
  return { key, title: said(key), text: said('A **text** with [a link](https://example.org)'), entries };
}

/** What releases 27228120 and b8768ae6 could hold. */
export const plainContent: Content = {
  year: 2026,
  territory: 'Tech Littoral',
  day: '2026-12-01',
  sections: [
    section('companies', [
      entry(1, 'companies', figure),
      compared(entry(2, 'headcount', figure), true),
      compared(entry(3, 'members', figure), false),
      entry(4, 'round', { kind: 'figure', text: null }),
      compared(entry(5, 'kinds', { kind: 'chart', bars }), true),
      entry(6, 'sectors', { kind: 'chart', bars }),
      entry(7, 'goals', { kind: 'table', head: [said('head')], rows: [[said('cell')]] }),
    ]),
  ],
};

const champion = { name: 'Alpha', logo: null, isNew: true, detail: said('detail'), summary: said('summary') };
const event = { when: said('day'), title: said('forum'), details: [said('detail')] };

/** With what release d53429cc added, images aside. */
export const brochureContent: Content = {
  ...plainContent,
  colour: '#7a1f5c',
  headlines: ['headcount', 'companies'],
  contact: { address: '1 quai Fictif', details: 'contact@example.org' },
  sections: [
    { ...section('introduction', []), signedBy: 'Anna Fictive' },
    { ...section('highlights', []), highlights: [{ title: said('title'), text: said('text'), photo: null }] },
    ...plainContent.sections,
    section('cohort', [entry(8, 'cohortNames', { kind: 'champions', champions: [champion] })]),
    section('events', [entry(9, 'eventList', { kind: 'timeline', items: [event] })]),
  ],
};
