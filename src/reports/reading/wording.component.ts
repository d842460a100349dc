// The sentences that the page and the documents share.
import { addressIn, inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { ContactBlock, ContactLine, NoteGroup } from '#kit/pdf/designed-document.ts';
import { isLoopbackUrl } from '#people/public.ts';
import { reportWords } from '../core/messages.ts';
import { type Bar, type Content, type Entry, entriesOf, type Measure, type Printed } from '../core/rules.ts';
import { readingWords } from './messages.ts';

export function editionText({ number, publishedAt }: Printed, lang: Lang): string {
  return publishedAt
    ? reportWords.edition[lang](number, formatDay(publishedAt, lang))
    : reportWords.draft[lang];
}

export function readOnText({ day, year, period }: Content, lang: Lang): string {
  const text = readingWords.readOn[lang](formatPartialDate(day, lang));
  if (day > (period?.to ?? `${year}-12-31`)) return text;
  return `${text} ${readingWords[period ? 'periodNotOver' : 'notOver'][lang]}`;
}

export function headlinesTitle({ period }: Content, lang: Lang): string {
  return readingWords[period ? 'periodHeadlines' : 'headlines'][lang];
}

/** Only older editions hold an unknown value. */
export function valueText({ display }: Measure, lang: Lang): string {
  return (display.kind === 'figure' && display.text?.[lang]) || readingWords.unknown[lang];
}

/** Last year's value of a figure, with what it rests on. For a chart, what last year's bars rest on. */
function previousText({ previous }: Entry, year: number, lang: Lang): string {
  if (!previous) return '';
  const start = `${year - 1}${readingWords.colon[lang]}`;
  const basis = previous.basis?.[lang] ?? '';
  if (previous.display.kind !== 'figure' || previous.display.text === null) return basis && start + basis;
  return start + valueText(previous, lang) + (basis && ` (${basis})`);
}

/** The small lines under a figure or a caption. */
export function detailsOf(entry: Entry, year: number, lang: Lang): string[] {
  const { basis, target, previous, comparison } = entry;
  return [
    target?.[lang],
    basis?.[lang],
    previousText(entry, year, lang),
    previous && comparison?.[lang],
  ].flatMap((line) => line || []);
}

/** A total that covers only some organisations says so, and leaves last year's value to its section. */
export function headlineDetails(entry: Entry, year: number, lang: Lang): string[] {
  return entry.basis
    ? [entry.target, entry.basis].flatMap((one) => one?.[lang] ?? [])
    : detailsOf(entry, year, lang);
}

export function previousBarText({ previous }: Entry, bar: Bar, year: number, lang: Lang): string {
  const bars = previous?.display.kind === 'chart' ? previous.display.bars : [];
  const before = bars.find((one) => one.label.fr === bar.label.fr);
  return before ? `${year - 1}${readingWords.colon[lang]}${before.text[lang]}` : '';
}

/** What a note says after the definition. The report's own day is left out, since the annex gives it once. */
function noteSentences({ note, previous, remark }: Entry, content: Content, lang: Lang): string[] {
  const w = inLang(readingWords, lang);
  const sentence = (label: string, value: string): string =>
    value && `${label}${w.colon}${value}${/[.!?]$/.test(value) ? '' : '.'}`;
  const own = [
    sentence(w.perimeter, note.perimeter[lang]),
    sentence(w.source, note.source[lang]),
    note.day !== content.day && sentence(w.day, formatPartialDate(note.day, lang)),
    sentence(w.coverage, note.coverage[lang]),
    remark?.[lang],
  ];
  if (!previous) return own.flatMap((one) => one || []);
  const { coverage, source } = previous.note;
  const earlier = [
    !previous.isComputed && w.fromReport(content.year - 1),
    source[lang] !== note.source[lang] && sentence(w.source, source[lang]),
    coverage[lang] !== note.coverage[lang] && coverage[lang],
    previous.remark?.[lang],
  ];
  return [...own, sentence(w.valueOf(content.year - 1), earlier.filter(Boolean).join(' '))].flatMap(
    (one) => one || [],
  );
}

/** The annex's notes. Neighbours that share a perimeter form a group, which says once what they have in common. */
export function noteGroups(content: Content, lang: Lang): NoteGroup[] {
  const runs: Entry[][] = [];
  for (const entry of entriesOf(content).sort((a, b) => a.number - b.number)) {
    const last = runs.at(-1);
    if (last?.[0]?.note.perimeter.fr === entry.note.perimeter.fr) last.push(entry);
    else runs.push([entry]);
  }
  const sentences = (entry: Entry): string[] => noteSentences(entry, content, lang);
  return runs.map((entries) => {
    const shared = entries.map(sentences).reduce((common, own) => common.filter((one) => own.includes(one)));
    const notes = entries.map((entry) => ({
      number: entry.number,
      label: entry.label[lang],
      text: [entry.note.definition[lang], ...sentences(entry).filter((one) => !shared.includes(one))].join(
        ' ',
      ),
    }));
    return { notes, shared: shared.join(' ') };
  });
}

/** The sentences that open the annex. */
export function annexLead(content: Content, lang: Lang): string {
  const w = inLang(readingWords, lang);
  const isAnyComputed = entriesOf(content).some((one) => one.previous?.isComputed);
  const computed = isAnyComputed ? [w.computed(content.year - 1)] : [];
  return [
    readOnText(content, lang),
    ...computed,
    w.missingValues,
    content.period ? w.notSplit : w.secrecy,
  ].join(' ');
}

/** A text that was written in one language stands in both. */
export function textLanguage(text: Said, lang: Lang): Lang {
  return text.en === text.fr ? 'fr' : lang;
}

/** A blank line starts a paragraph. */
export function paragraphsOf(text: string): string[] {
  return text.split(/\r?\n\s*\n/).map((one) => one.trim());
}

function linesOf(text: string): string[] {
  return text.split('\n').flatMap((line) => line.trim() || []);
}

/** A line that is one email address or one web address links to it. */
function contactLine(text: string): ContactLine {
  if (/^[\w.+-]+@[\w-]+(\.[\w-]+)+$/.test(text)) return { text, link: `mailto:${text}` };
  const address = text.replace(/^www\./, 'https://www.');
  return { text, link: /^https?:\/\/\S+$/.test(address) && URL.canParse(address) ? address : null };
}

/** Whom to contact, as published, and the site's address today unless it is a local one. Null if there is nothing to give. */
export function contactOf(
  { contact, territory }: Content,
  { publicUrl, identity }: Visit['site'],
  lang: Lang,
): ContactBlock | null {
  if (!contact) return null;
  const bare = (address: string): string => address.replace(/^https?:\/\/|\/$/g, '');
  const site = { text: bare(publicUrl + identity.home), link: publicUrl + addressIn(lang, identity.home) };
  const details = linesOf(contact.details).filter((line) => bare(line) !== site.text);
  const address = linesOf(contact.address);
  const lines = [...details.map(contactLine), ...(isLoopbackUrl(publicUrl) ? [] : [site])];
  if (address.length + lines.length === 0) return null;
  return { kind: 'contact', title: readingWords.contact[lang], name: territory, address, lines };
}
