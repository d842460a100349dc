// The table as a shared list: what the page without scripts, the grid, the exports and the bulk actions all start from.

import type { VNode } from 'preact';
import { countryName } from '#kit/base/countries.ts';
import { counted } from '#kit/base/grammar.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { valueList } from '#kit/fields/field.ts';
import type { Visit } from '#kit/http/visit.ts';
import {
  type ChoiceFilter,
  type DataColumn,
  type Group,
  inviteAction,
  type List,
  type ListChoice,
  type Panel,
  type RowReader,
} from '#kit/lists/list.ts';
import { type ListQuery, queryParameters, readQuery, withParameters } from '#kit/lists/query.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { ClosedTag } from '#register/actors/core/closed-tag.component.tsx';
import { abroadKeys } from '#register/actors/core/country.rules.ts';
import { championPickPath, delegatePickPath } from '#register/actors/core/table-selection.rules.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import { visibilities, visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { communeContent } from '#register/actors/fields/parse.rules.ts';
import { actorFields, ownColumns } from '#register/actors/fields/queries.ts';
import { rowVersion, versionHeading } from '#register/actors/fields/version.rules.ts';
import { needCountriesKey } from '#register/actors/needs/cells.rules.ts';
import { currentNeeds } from '#register/actors/needs/queries.ts';
import { actorsAbroad } from '#register/actors/places/abroad.queries.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { hasFollowUps, readTeam } from '#register/community/contacts/follow-up.queries.ts';
import {
  followUpColumns,
  followUpFilters,
  isFollowUpKey,
} from '#register/community/contacts/follow-up-cells.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { statusKey } from '#register/community/memberships/cells.rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { actingOf } from './change.actions.ts';
import { tablePath } from './change.rules.ts';
import {
  fieldsByKey,
  isExportedByDefault,
  listChoices,
  listId,
  tableFields,
  trailingKeys,
} from './columns.rules.ts';
import { tableExportNames } from './export-names.rules.ts';
import { closureOf, type GridSource, pageColumn } from './grid-data.component.tsx';
import { groupFields, isGroupKey } from './groups/rules.ts';
import { linkParts } from './links/columns.page.ts';
import { selectedLinkWords } from './links/messages.ts';
import { linkKeyType } from './links/rules.ts';
import { contactStatusColumn, withContactStatus } from './mail-status.page.ts';
import { type TableOrder, tableOrder } from './matching.queries.ts';
import { tableWords } from './messages.ts';
import {
  actorBatches,
  actorRecipients,
  listedIds,
  readActors,
  readTableYears,
  withValues,
} from './rows.queries.ts';
import { listedTowns } from './values/queries.ts';
import { selectedFigureWords } from './visibility/figures.messages.ts';
import { Padlock } from './visibility/padlock.component.tsx';
import type { TableYears } from './years.rules.ts';

export interface ActorTable extends List<StoredActor> {
  readonly rows: RowReader<StoredActor>;
  readonly groups: () => Promise<readonly Group[]>;
  readonly fields: readonly Field[];
  readonly years: TableYears;
  readonly query: ListQuery<StoredActor>;
  /** The table's path with its filters, order and columns. */
  readonly address: string;
}

export function nameOf(actor: StoredActor): string {
  return String(actor.values['name']);
}

function NameCell({ visit, actor }: { visit: Visit; actor: StoredActor }): VNode {
  const link = (
    <>
      <a href={visit.href(`/acteurs/${actor.slug}`)}>{nameOf(actor)}</a>
      <ClosedTag visit={visit} of={closureOf(actor)} />
    </>
  );
  if (actor.values[visibilityKey] !== 'team') return link;
  return (
    <span class="name-with-padlock">
      {link}
      <Padlock label={visibilities.team[visit.lang]} />
    </span>
  );
}

/** In an export, they follow the columns of earlier releases. */
function isLateColumn(column: ActorTable['columns'][number]): boolean {
  return column && column.type !== 'links' && (isGroupKey(column.id) || linkKeyType(column.id) !== undefined);
}

export async function actorTable(visit: Visit): Promise<ActorTable> {
  const { ctx, lang } = visit;
  const table = await tableWith(visit, null);
  const hasAddress = table.query.columns?.includes('contact_email') ?? true;
  if (!hasAddress) return table;
  return {
    ...table,
    columns: [
      ...table.columns.filter((one) => !isLateColumn(one)),
      contactStatusColumn(lang),
      ...table.columns.filter(isLateColumn),
    ],
    async *batches(ticked) {
      for await (const batch of table.batches?.(ticked) ?? [])
        yield await withContactStatus(ctx, batch, lang);
    },
  };
}

/** For an action on a selection, which may be a whole register: each row holds only its name and these values. */
export async function selectionTable(visit: Visit, keys: readonly string[] = []): Promise<ActorTable> {
  const table = await tableWith(visit, ['name', ...keys]);
  const keysOf = (ids: readonly string[]): string[] =>
    table.fields.map(({ key }) => key).filter((key) => ids.includes(listId(key, table.years)));
  return { ...table, withValues: (actors, ids) => withValues(visit.ctx, actors, keysOf(ids)) };
}

async function tableWith(visit: Visit, only: readonly string[] | null): Promise<ActorTable> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const w = inLang(tableWords, lang);
  const years = await readTableYears(ctx);
  const { fields, hidden, filters } = await withFollowUps(visit, await fieldsWithGroups(visit, years));
  const hasAbroad = (await actorsAbroad(ctx)).length > 0;
  const links = await linkParts(ctx, lang, years);
  const keys = only ?? fields.map((field) => field.key).filter((key) => !links.unused.includes(key));
  let order: Promise<TableOrder> | undefined;
  const ordered = (): Promise<TableOrder> => {
    order ??= tableOrder({ ctx, list, fields, query, lang, personId: visit.viewer.personId });
    return order;
  };
  const ranks = async (): Promise<readonly number[]> => (await ordered()).ranks;
  const groups = async (): Promise<readonly Group[]> => (await ordered()).groups;
  const read: RowReader<StoredActor> = async (slice) => {
    const all = await ranks();
    const wanted = slice ? all.slice(slice.offset, slice.offset + slice.limit) : all;
    const actors: StoredActor[] = [];
    for await (const batch of actorBatches(ctx, wanted, keys, only !== null)) actors.push(...batch);
    return { rows: actors, total: all.length };
  };
  const rows = onceForEachSlice(read);
  const list: List<StoredActor> = {
    path: tablePath,
    title: w.title,
    fileName: 'organisations',
    exportNames: tableExportNames,
    count: (count) => counted(count, lang, 'organisation'),
    rows,
    async *batches(ticked) {
      const all = await ranks();
      const wanted = ticked ? all.filter((rank) => ticked.has(String(rank))) : all;
      yield* actorBatches(ctx, wanted, keys, only !== null);
    },
    keys: async () => (await ranks()).map(String),
    groups,
    panel: (key) => actorPanel(visit, key),
    key: (actor) => String(actor.rank),
    name: nameOf,
    columns: [
      { id: 'id', head: w.id, type: 'text', isId: true, sortable: false, value: (actor) => actor.slug },
      ...fieldColumns(visit, { fields, hidden }, years),
      versionColumn(lang, (actor) => rowVersion(actor, exported)),
      ...abroadColumns(fields, lang, years, hasAbroad),
      ...links.columns,
    ],
    filters: [
      ...(await choiceFilters(visit, fields)),
      ...membershipFilters(visit, years),
      ...filters,
      ...links.filters,
    ],
    ...(await removedFilters(visit)),
    datedIds: datedIds(years),
    empty: {
      title: w.empty,
      text: w.emptyHint,
      action: { path: '/acteurs/imports/nouveau', label: w.import },
    },
    actions: [
      { path: `${tablePath}/selection/valeur`, label: w.setValue },
      { path: `${tablePath}/selection/valeur`, act: visibilityKey, label: w.setVisibility, isRare: true },
      { path: `${tablePath}/selection/rappel`, label: contactWords.followUps[lang], isRare: true },
      { path: `${tablePath}/selection/confirmation`, label: w.confirm, isRare: true },
      { path: `${tablePath}/selection/chiffres`, label: selectedFigureWords.action[lang], isRare: true },
      { path: `${tablePath}/selection/besoins`, label: w.setNeeds, isRare: true },
      { path: `${tablePath}/selection/liens`, label: selectedLinkWords.title[lang] },
      { path: `${tablePath}/selection/adhesion`, label: memberWords.memberships[lang], isRare: true },
      { path: championPickPath, label: w.nameChampions },
      { path: delegatePickPath, label: w.addToMission },
      inviteAction(tablePath, lang),
      { path: `${tablePath}/selection/enquete`, label: contactWords.invite[lang] },
      { path: `${tablePath}/selection/soutien`, label: w.askForLetter },
      { path: `${tablePath}/selection/invitation`, label: contactWords.inviteToPage[lang] },
      { path: `${tablePath}/selection/mise-en-relation`, label: contactWords.introduce[lang], isRare: true },
      {
        path: `${tablePath}/selection/mise-en-relation`,
        act: 'refus',
        label: contactWords.allowIntroductions[lang],
        isRare: true,
      },
      { path: `${tablePath}/selection/archivage`, label: w.archive },
    ],
    recipients: (actors) => actorRecipients(ctx, actors, { path: tablePath, query: visit.url.searchParams }),
  };
  const query = readQuery(list, visit.url.searchParams, visit.lang);
  const exported = exportedFields(fields, years, query).filter(({ key }) => !links.unused.includes(key));
  const address = withParameters(tablePath, queryParameters(query));
  return { ...list, rows, groups, fields, years, query, address };
}

async function fieldsWithGroups({ ctx, site }: Visit, years: TableYears): Promise<Field[]> {
  return [...tableFields(await actorFields(ctx), years), ...groupFields(await site.companyGroups?.(ctx))];
}

/** The page shows them once an organisation is abroad. An export always has them, after its older columns. */
function abroadColumns(
  fields: readonly Field[],
  lang: Lang,
  years: TableYears,
  isUsed: boolean,
): DataColumn<StoredActor>[] {
  return fields
    .filter(({ key }) => abroadKeys.includes(key))
    .map((field) => ({ ...pageColumn(field, lang, years), exportOnly: !isUsed }));
}

function versionColumn(lang: Lang, value: (actor: StoredActor) => string): DataColumn<StoredActor> {
  return { id: 'version', head: versionHeading[lang], type: 'text', isId: true, sortable: false, value };
}

function exportedFields(
  fields: readonly Field[],
  years: TableYears,
  { columns }: ListQuery<StoredActor>,
): Field[] {
  const isDefault = (key: string): boolean => abroadKeys.includes(key) || isExportedByDefault(key, years);
  return fields.filter(
    ({ key }) =>
      !isFollowUpKey(key) && !isGroupKey(key) && (columns?.includes(listId(key, years)) ?? isDefault(key)),
  );
}

interface WithFollowUps {
  readonly fields: readonly Field[];
  /** The columns are only offered, until the team has a follow-up. */
  readonly hidden: boolean;
  readonly filters: readonly ChoiceFilter<StoredActor>[];
}

/** Their columns come before the main contact's. */
async function withFollowUps({ ctx, lang, viewer }: Visit, fields: readonly Field[]): Promise<WithFollowUps> {
  const [isUsed, team] = await Promise.all([hasFollowUps(ctx), readTeam(ctx)]);
  return {
    fields: fields.flatMap((field) => (field.key === 'contact' ? [...followUpColumns, field] : field)),
    hidden: !isUsed,
    filters: followUpFilters({ lang, team, today: civilDay(ctx.now()), personId: viewer.personId }),
  };
}

async function actorPanel({ ctx }: Visit, key: string): Promise<Panel | null> {
  const [actor] = /^\d{1,9}$/.test(key) ? await readActors(ctx, { ranks: [Number(key)] }, []) : [];
  if (!actor || (await listedIds(ctx, [actor.id])).size === 0) return null;
  return { title: nameOf(actor), path: `/acteurs/${actor.slug}`, body: null };
}

/** One for each year. That of the main year is `membership`. */
function membershipFilters({ lang }: Visit, { members }: TableYears): ChoiceFilter<StoredActor>[] {
  return members.map((year, rank) => ({
    id: rank === 0 ? 'membership' : statusKey(year),
    label: memberWords.filter[lang](year),
    choices: stateChoices(memberWords.filterChoices[lang], {
      yes: 'good',
      unpaid: 'waiting',
      lapsed: 'failed',
      no: 'neutral',
    }),
    filter: rank === 0,
    values: (actor) => valueList(actor.values[statusKey(year)] ?? 'no'),
  }));
}

function datedIds({ turnover, members: [year] }: TableYears): Record<string, string> {
  return { turnover: `turnover_${turnover.main}`, ...(year && { membership: statusKey(year) }) };
}

/** Which of an organisation's filters may be gone, and what they were called. */
export async function removedFilters({
  ctx,
  lang,
}: Visit): Promise<Pick<List<StoredActor>, 'removableFilters' | 'formerName'>> {
  const columns = await ownColumns(ctx);
  return {
    removableFilters: /^(col_\d+|membership|champion|delegation|link_[a-z_]+|[a-z_]+_\d{4})(-|$)/,
    formerName: (id, value) => {
      if (id === 'commune') return frenchCommunes().byCode.get(value ?? '')?.name;
      const column = columns.find(({ key }) => key === id);
      if (value !== undefined) return column?.choices.find(({ code }) => code === value)?.name;
      return (column ?? fieldsByKey([], [id]).get(id))?.label[lang];
    },
  };
}

export async function choiceFilters(
  { ctx, lang }: Visit,
  fields: readonly Field[],
): Promise<ChoiceFilter<StoredActor>[]> {
  const spellings = [...(await listedTowns(ctx))].sort().map(communeContent);
  const collator = new Intl.Collator(lang);
  const towns = [...new Map(spellings.map(({ code, name }) => [code, name]))]
    .map(([code, name]) => ({ value: code ?? '', label: name, plain: true }))
    .sort((a, b) => collator.compare(a.label, b.label));
  const needs = (await currentNeeds(teamReader(ctx))).flatMap((row) => row.needs);
  const countries = [...new Set(needs.flatMap((need) => need.countries))]
    .map((code) => ({ value: code, label: countryName(code, lang), plain: true }))
    .sort((a, b) => collator.compare(a.label, b.label));
  const fromRows: Readonly<Record<string, readonly ListChoice[]>> = {
    commune: towns,
    [needCountriesKey]: countries,
  };
  return fields.flatMap((field) => {
    const choices = fromRows[field.key] ?? listChoices(field, lang);
    if (choices.length === 0 && !(field.key in fromRows)) return [];
    const held = (actor: StoredActor): readonly string[] => valueList(field.read(actor));
    return {
      id: field.key,
      label: field.label[lang],
      filter: ['kind', 'domains', 'commune'].includes(field.key) || isGroupKey(field.key),
      choices,
      choicesFromRows: field.key in fromRows,
      ...(!field.required && { emptyValue: unknownValue }),
      values:
        field.key === 'commune'
          ? (actor) => held(actor).flatMap((town) => communeContent(town).code ?? [])
          : held,
    };
  });
}

export function tableSource({ ctx }: Visit, table: ActorTable): GridSource<StoredActor> {
  const keys = table.fields.map((field) => field.key);
  return {
    list: table,
    query: table.query,
    fields: new Map(table.fields.map((field) => [listId(field.key, table.years), field])),
    edited: (actor) => actor,
    find: async (key) =>
      (/^\d{1,9}$/.test(key) ? await readActors(ctx, { ranks: [Number(key)] }, keys) : [])[0],
  };
}

/** The plain table and the grid both start with the same rows. */
function onceForEachSlice(read: RowReader<StoredActor>): RowReader<StoredActor> {
  const slices = new Map<string, ReturnType<typeof read>>();
  return (slice) => {
    const asked = slices.get(JSON.stringify(slice)) ?? read(slice);
    slices.set(JSON.stringify(slice), asked);
    return asked;
  };
}

/** Those that an export has before the row's version. */
function fieldColumns(
  visit: Visit,
  { fields, hidden }: Omit<WithFollowUps, 'filters'>,
  years: TableYears,
): DataColumn<StoredActor>[] {
  const { lang } = visit;
  const link = (actor: StoredActor) => <NameCell visit={visit} actor={actor} />;
  const trailing = trailingKeys(fields);
  return fields
    .filter(({ key }) => !abroadKeys.includes(key) && !linkKeyType(key))
    .map((field) => ({
      ...pageColumn(field, lang, years),
      isLast: trailing.has(field.key),
      ...(field.key === 'name' && { cell: link }),
      ...(isFollowUpKey(field.key) && { exportOnly: hidden, pageOnly: hidden }),
    }));
}
