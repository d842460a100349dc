// What a table makes of an accelerator's list of startups.
import { isDeepStrictEqual } from 'node:util';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import { type Ask, type ImportQuestion, questionName } from '#kit/imports/questions.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { readSiren } from '#register/public.ts';
import type { NamedStartup } from '../model/application.rules.ts';
import { CompanyList } from '../model/startups.rules.ts';
import { startupWords as words } from './messages.ts';

export const startupsMax = 2000;

const absentQuestion: ImportQuestion = {
  name: 'absent',
  label: words.absent,
  options: [
    { value: 'keep', label: words.keep },
    { value: 'remove', label: words.remove },
  ],
  suggested: 'keep',
};

function readRow(row: ImportRow, today: string): NamedStartup | 'badName' | 'badSiren' | 'badDate' {
  const given = (field: string): string => (saysNothing(row.cell(field)) ? '' : row.cell(field));
  const name = row.cell('name').replace(/\s+/g, ' ');
  if (!/[\p{L}\d]/u.test(name) || name.length > 200) return 'badName';
  const { siren } = readSiren(given('siren'), given('siret'));
  if (siren === null && (given('siren') || given('siret'))) return 'badSiren';
  const since = given('since') ? row.date('since') : null;
  return since === false || (since ?? '') > today ? 'badDate' : { name, siren, since };
}

function described({ name, siren }: NamedStartup): string {
  return siren ? `${name} (${siren})` : name;
}

function positionIn(list: CompanyList<NamedStartup>, startup: NamedStartup, ask: Ask): number | undefined {
  const { position, candidates } = list.find(startup);
  if (position !== null || candidates.length === 0) return position ?? undefined;
  const name = described(startup);
  const options = candidates.slice(0, 10).map((one) => {
    const text = described(list.at(one));
    return { value: `${one}`, label: { fr: text, en: text } };
  });
  const answer = ask({
    name: questionName('startup', name),
    label: { fr: words.which.fr(name), en: words.which.en(name) },
    options: [...options, { value: 'new', label: words.another }],
  });
  return candidates.find((one) => `${one}` === answer);
}

/** Of two rows for one startup: the more precise date if they agree, or else the one chosen. */
function mergedDate(known: NamedStartup, since: string | null, ask: Ask): string | null {
  if (since === null || known.since?.startsWith(since)) return known.since;
  if (known.since === null || since.startsWith(known.since)) return since;
  const dates = [known.since, since];
  const answer = ask({
    name: questionName('since', described(known), ...dates),
    label: inBoth((lang) => words.whichDate[lang](known.name)),
    options: dates.map((value) => ({ value, label: inBoth((lang) => formatPartialDate(value, lang)) })),
  });
  return answer ?? known.since;
}

/** The items are the whole new list, or none if nothing changes. A blank cell erases nothing. */
export function planStartups(
  file: ImportFile,
  listed: readonly NamedStartup[],
  today: string,
): ImportPlan<NamedStartup> {
  const { lang, ask } = file;
  const list = new CompanyList(listed);
  const inFile = new Set<number>();
  const datedInFile = new Set<number>();
  const placed = file.rows.map((row): PreviewRow & { readonly position?: number } => {
    const shown = { line: row.line, name: row.cell('name').slice(0, 200).toWellFormed() };
    const read = readRow(row, today);
    if (typeof read === 'string') return { ...shown, outcome: 'skipped', detail: words[read][lang] };
    const position = positionIn(list, read, ask);
    const known = position === undefined ? read : list.at(position);
    const isDated = position !== undefined && datedInFile.has(position);
    const since = isDated ? mergedDate(known, read.since, ask) : (read.since ?? known.since);
    const startup = { name: read.name, siren: read.siren ?? known.siren, since };
    let outcome: PreviewRow['outcome'] = isDeepStrictEqual(known, startup) ? 'unchanged' : 'updated';
    if (position === undefined) outcome = 'added';
    else if (inFile.has(position)) outcome = 'merged';
    const saved = list.set(startup, position);
    inFile.add(saved);
    if (read.since) datedInFile.add(saved);
    return { ...shown, outcome, detail: '', position: saved };
  });
  // Each row shows what will be saved, which a later row may have changed.
  const rows = placed.map(({ position, ...row }): PreviewRow => {
    if (position === undefined) return row;
    const { siren, since } = list.at(position);
    return { ...row, detail: [siren, since && formatPartialDate(since, lang)].filter(Boolean).join(' · ') };
  });
  const absent = listed.filter((_, position) => !inFile.has(position));
  const removed = new Set(absent.filter((one) => ask(absentQuestion, one.name) === 'remove'));
  const items = list.companies.filter((one) => !removed.has(one));
  const hasUnread = file.unreadRows.length > 0 || rows.some((one) => one.outcome === 'skipped');
  const tooMany = { fr: words.tooMany.fr(startupsMax), en: words.tooMany.en(startupsMax) };
  return {
    items: isDeepStrictEqual(items, listed) ? [] : items,
    rows,
    notes: removed.size > 0 ? [words.removed[lang]([...removed].map(described).join(', '))] : [],
    ...(removed.size > 0 && hasUnread && { blocked: words.unreadRows }),
    ...(items.length > startupsMax && { blocked: tooMany }),
  };
}
