// A territory is one member of the network: its site, or else its first spreadsheet, with all that it declared.

import { civilDay } from '#kit/dates/instant.ts';
import { type LastingTerritory, lastYearAsPart, type Territories } from '#label/public.ts';
import { type Member, nameKey } from '../model/member.rules.ts';
import { joinSeries, lastYearOf, withSeries } from '../model/series.rules.ts';
import type { Total } from '../model/summary.rules.ts';

export function territoryOfMember(
  { labelSlug, territoryId }: Pick<Member, 'labelSlug' | 'territoryId'>,
  { byId, byLabel }: Territories,
): LastingTerritory | undefined {
  return byLabel.get(labelSlug) ?? byId.get(territoryId);
}

const totalsOfSheet = (sheet: Member): readonly Total[] => sheet.content?.totals ?? [];

/** A spreadsheet covers a part of its territory while its label stands beside another, or while another part gives figures. */
function joinSheets(
  sheets: readonly Member[],
  labels: LastingTerritory['labels'],
): ReturnType<typeof joinSeries> {
  const byLabels = new Map(sheets.map((one) => [one, lastYearAsPart(labels, one.name)]));
  const lastAsPart = (sheet: Member): number => {
    if (sheet.content?.isPart) return Number.POSITIVE_INFINITY;
    const own = byLabels.get(sheet) ?? null;
    const peers = sheets.filter(
      (one) => one !== sheet && (one.content?.isPart || (own !== null && byLabels.get(one) !== null)),
    );
    return Math.max(own ?? 0, lastYearOf(peers.flatMap(totalsOfSheet)));
  };
  const areas = Map.groupBy(sheets, (one) =>
    one.content?.isPart || byLabels.get(one) !== null ? one.id : '',
  );
  const divided = [...areas.values()].map((same) => {
    const last = Math.max(...same.map(lastAsPart));
    return Object.groupBy(same.flatMap(totalsOfSheet), ({ year }) =>
      (year ?? 0) <= last ? 'part' : 'whole',
    );
  });
  return joinSeries(
    divided.flatMap((one) => one.whole ?? []),
    divided.flatMap(({ part }) => (part ? [part] : [])),
  );
}

function joined(sources: readonly Member[], territory: LastingTerritory | undefined): Member[] {
  const isOwn = (one: Member): number => Number(one.territoryId === territory?.id);
  const sheets = sources
    .filter((one) => one.kind === 'spreadsheet')
    .sort((a, b) => isOwn(b) - isOwn(a) || Number(a.addedAt) - Number(b.addedAt) || a.id.localeCompare(b.id));
  const [site, ...otherSites] = sources.filter((one) => one.kind !== 'spreadsheet');
  const named = site && territory?.isRenamed ? { ...site, name: territory.name } : site;
  const [first] = sheets;
  if (!first?.content) return named ? [named, ...otherSites] : sheets;
  const readAt = new Date(Math.max(...sheets.map((one) => Number(one.readAt))));
  const departments = [...new Set(sheets.flatMap((one) => one.content?.departments ?? []))];
  const lead = named ?? {
    ...first,
    name: territory?.name ?? first.name,
    readAt,
    addedAt: new Date(Math.min(...sheets.map((one) => Number(one.addedAt)))),
    content: { ...first.content, departments },
  };
  const labelSlug = lead.labelSlug ?? sheets.find((one) => one.labelSlug)?.labelSlug ?? null;
  const series = { id: first.id, readOn: civilDay(readAt), ...joinSheets(sheets, territory?.labels ?? []) };
  return [withSeries({ ...lead, labelSlug, sheets }, series), ...otherSites];
}

/** By name. */
export function eachTerritoryOnce(stored: readonly Member[], territories: Territories): Member[] {
  const groups = Map.groupBy(stored, (one) => {
    if (one.state !== 'active' || one.kind === 'example') return one.id;
    const lacksTerritory = one.labelSlug !== null && !territories.byLabel.has(one.labelSlug);
    return (lacksTerritory ? one.labelSlug : territoryOfMember(one, territories)) ?? one.id;
  });
  return [...groups]
    .flatMap(([key, sources]) => joined(sources, typeof key === 'string' ? undefined : key))
    .map((member) => ({ member, key: nameKey(member.name) }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ member }) => member);
}

export function hasSource(member: Member, id: string): boolean {
  return member.id === id || (member.sheets?.some((one) => one.id === id) ?? false);
}

/** These members, then their other spreadsheets. */
export function withOtherSheets(members: readonly Member[]): Member[] {
  return [
    ...members,
    ...members.flatMap(({ id, labelSlug, sheets = [] }) =>
      sheets.filter((one) => one.id !== id).map((one) => ({ ...one, labelSlug: one.labelSlug ?? labelSlug })),
    ),
  ];
}
