// To which territory, and to which of its spreadsheets, each row of a file goes.

import { civilDay } from '#kit/dates/instant.ts';
import { questionName } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { askTerritories } from '#label/parts.tsx';
import { type LastingTerritory, lastYearAsPart, matchesOf, type Territories } from '#label/public.ts';
import { territoryOfMember } from '../members/sources.rules.ts';
import { isRead, type Member, nameKey, yearOf } from '../model/member.rules.ts';
import { spreadsheetWords } from './messages.ts';
import type { Destination, DestinationOf } from './plan.rules.ts';

interface Sheet extends Destination {
  /** By year, the name under which this file gives figures, or null for stored ones. */
  readonly years: Map<number, string | null>;
}

interface Placed {
  readonly name: string;
  readonly years: readonly number[];
  readonly territory: LastingTerritory | undefined;
}

function storedSheet(member: Member): Sheet {
  const { id, name, content } = member;
  return {
    key: id,
    name,
    member,
    isPart: content?.isPart,
    years: new Map(content?.totals.map(({ year }) => [year ?? 0, null])),
  };
}

function askAddsUp(
  file: ImportFile,
  name: string,
  other: string,
  suggested: 'add' | 'replace' | undefined,
): boolean {
  const { fr, en } = spreadsheetWords.addsUp;
  const answer = file.ask({
    name: questionName('adds', nameKey(name), nameKey(other)),
    label: { fr: fr(name, other), en: en(name, other) },
    options: [
      { value: 'add', label: spreadsheetWords.add },
      { value: 'replace', label: spreadsheetWords.replace },
    ],
    suggested,
  });
  return answer === 'add';
}

/** Each name has its own spreadsheet, but a correction goes to the one that has that year. `part` and `new` ask for another. */
function chooseSheet(
  file: ImportFile,
  sheets: readonly Sheet[],
  { name, years, territory }: Placed,
): Sheet | 'new' | 'part' {
  const isLabelledPart = (one: string): boolean => lastYearAsPart(territory?.labels ?? [], one) !== null;
  const own = sheets.find((one) => nameKey(one.name) === nameKey(name));
  const isPart = isLabelledPart(name);
  if (own && (isPart || own.isPart)) return own;
  const peers = sheets.filter((one) => !one.isPart && isLabelledPart(one.name) === isPart);
  const holder = peers.find((one) => years.some((year) => one.years.has(year)));
  if (!holder) return own ?? 'new';
  const rival = years
    .map((year) => holder.years.get(year))
    .find((one) => one && nameKey(one) !== nameKey(name));
  if (isPart) return askAddsUp(file, name, holder.name, 'add') ? 'new' : holder;
  const isKnown = own || (territory && matchesOf([territory], name).same.length > 0);
  if (isKnown && !rival) return holder;
  return askAddsUp(file, name, rival ?? holder.name, undefined) ? 'part' : holder;
}

/** A row goes to the spreadsheet or the site that has its name. */
export function destinationsByName(members: readonly Member[]): DestinationOf {
  const byName = new Map<string, Member>();
  for (const one of members) {
    for (const sheet of one.sheets ?? []) byName.set(nameKey(sheet.name), sheet);
    const isNamedSheet = one.kind === 'spreadsheet' && byName.has(nameKey(one.name));
    if (!isNamedSheet) byName.set(nameKey(one.name), one.sheets?.find(({ id }) => id === one.id) ?? one);
  }
  return (name) => {
    const member = byName.get(nameKey(name));
    return { key: member?.id ?? nameKey(name), name, member };
  };
}

export function destinationsByTerritory(
  members: readonly Member[],
  territories: Territories,
  file: ImportFile,
): DestinationOf {
  const territoryOf = askTerritories(territories.all, file);
  const byName = destinationsByName(members);
  const byTerritory = new Map(members.map((one) => [territoryOfMember(one, territories)?.id, one]));
  const sheetsOf = new Map<string, Sheet[]>();
  return (name, years) => {
    const named = byName(name, years);
    const given = named.member && territoryOfMember(named.member, territories);
    const unlinked = given ? undefined : named.member;
    if (unlinked && (unlinked.kind !== 'spreadsheet' || unlinked.labelSlug)) return named;
    const territory = territoryOf(name, given);
    if (unlinked) return { ...named, territory };
    const member = byTerritory.get(territory.id ?? '');
    const key = territory.id ?? territory.name;
    const sheets = sheetsOf.get(key) ?? member?.sheets?.map(storedSheet) ?? [];
    sheetsOf.set(key, sheets);
    // A site's territory takes the years before it joined, and corrections of those that it declared.
    const isCounted = (year: number): boolean =>
      member !== undefined &&
      isRead(member) &&
      year >= yearOf(civilDay(member.addedAt)) &&
      !sheets.some((one) => one.years.has(year));
    if (years.some(isCounted)) return { ...named, member };
    let sheet = chooseSheet(file, sheets, { name, years, territory: territories.byId.get(territory.id) });
    if (typeof sheet === 'string') {
      sheet = {
        key: `${key} ${sheets.length}`,
        name: given && given.id !== territory.id ? territory.name : name,
        member: undefined,
        isPart: sheet === 'part' || undefined,
        sharesName: Boolean(named.member ?? member) || sheets.length > 0,
        years: new Map(),
      };
      sheets.push(sheet);
    }
    for (const year of years) sheet.years.set(year, name);
    return { ...sheet, territory };
  };
}
