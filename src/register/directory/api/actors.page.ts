import { z } from 'zod';
import { apiFaults } from '#kit/api/messages.ts';
import { type Page, type PageRequest, pageOf } from '#kit/api/paging.ts';
import { type ApiFault, apiFault, faultsFrom, Problem } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { versionOf } from '#kit/api/versions.ts';
import { parseCountry } from '#kit/base/countries.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { sendAhead } from '#kit/db/database.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { readSource } from '#register/actors/actors/actor.queries.ts';
import { editRefusals } from '#register/actors/actors/editing.messages.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { cachedRows, type Those } from '#register/actors/core/cache.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { publicSource } from '#register/actors/core/source-name.rules.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import type { Visibility } from '#register/actors/core/visibility.rules.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import { declaredStageKey, furthestStage } from '#register/actors/figures/data/stage.rules.ts';
import { needsOfRow, openNeeds } from '#register/actors/needs/queries.ts';
import { queryLengthMax, readFilters } from '#register/actors/search/read-filters.rules.ts';
import { saveActor, setArchived } from '#register/team-table/editing/actions.ts';
import { nameKey } from '#sirene/public.ts';
import { actorChanges, actorFieldNames, columnValue } from './actor-changes.rules.ts';
import { actorApi } from './actor-fields.rules.ts';
import { isTeamOf } from './actor-reference.page.ts';
import {
  type ActorRow,
  actorNamed,
  actorsAt,
  listedActorsAmong,
  matchingRanks,
  ranksOfIds,
  ranksWhere,
  territoryFields,
} from './actors.queries.ts';
import { actorRefusals, actorWords, columnWords } from './messages.ts';
import { territoryOfRow } from './owners.queries.ts';
import {
  type ActorInput,
  type ActorRecord,
  actorInput,
  actorPatch,
  actorRecord,
  type ColumnRecord,
  columnRecord,
  givenSource,
  kindShape,
  layerShape,
  needKindShape,
  stageShape,
  visibilityShape,
} from './shapes.rules.ts';

/** All that a record depends on, besides what is stored. */
interface View {
  readonly isTeam: boolean;
  readonly day: string;
  readonly publicUrl: string;
}

function viewOf(request: ApiRequest, territoryId: string): View {
  return {
    isTeam: isTeamOf(request, territoryId),
    day: civilDay(request.ctx.now()),
    publicUrl: request.publicUrl,
  };
}

async function recordsIn(
  ctx: Reader,
  rows: readonly ActorRow[],
  { isTeam, day, publicUrl }: View,
): Promise<ActorRecord[]> {
  const [first] = rows;
  const fields = first?.hasOwnFields ? await territoryFields(ctx, first.territoryId) : [];
  const shown = fields.filter((field) => isTeam || field.public);
  return rows
    .filter((row) => isTeam || (!row.archived && row.visibility === 'public'))
    .map((row) => recordOf(row, shown, publicUrl, needRecords(row, day, isTeam)))
    .map((record) => (isTeam ? record : withPublicSources(record)));
}

function withPublicSources(record: ActorRecord): ActorRecord {
  const { source, sirenSource } = record;
  return { ...record, source: publicSource(source), sirenSource: sirenSource && publicSource(sirenSource) };
}

/** The records of rows of one territory. */
async function recordsOf(request: ApiRequest, rows: readonly ActorRow[]): Promise<ActorRecord[]> {
  return rows[0] ? recordsIn(request.ctx, rows, viewOf(request, rows[0].territoryId)) : [];
}

const recordVersions = cachedRows(
  async (ctx: Reader, those: Those, view: View) =>
    (await recordsIn(ctx, await listedActorsAmong(ctx, those), view)).map(versionOf),
  { reloadOn: ['own_column', 'own_kind', 'subdomain', 'subdomain_withdrawal'], limit: 2 },
);

function needRecords(row: ActorRow, day: string, isTeam: boolean): ActorRecord['needs'] {
  const actor = {
    isListed: !row.archived,
    isTeamOnly: row.visibility === 'team',
    activeUntil: row.active_until,
    needs: needsOfRow(row),
  };
  return openNeeds(actor, day, isTeam ? 'team' : 'public').map(
    ({ kind, isPublic, endsOn, note, countries }) => ({
      kind,
      visibility: isPublic ? 'public' : 'team',
      endsOn,
      note,
      countries: [...countries],
    }),
  );
}

function recordOf(
  row: ActorRow,
  fields: readonly Field[],
  publicUrl: string,
  needs: ActorRecord['needs'],
): ActorRecord {
  const stored = { values: row.own ?? {} };
  const choicesOf = (key: string): Field['choices'] => fields.find((one) => one.key === key)?.choices ?? [];
  const ownKind = choicesOf('kind').find(
    (one) => one.code === stored.values['kind'] && one.parent === row.kind,
  );
  const ownSectors = row.subdomains.filter((code) => choicesOf('domains').some((one) => one.code === code));
  const own = fields.filter((field) => field.own);
  return {
    id: row.id,
    slug: row.slug,
    territory: row.territory,
    ...actorApi.valuesOf({ ...row, domains: [...row.domains, ...ownSectors] }),
    ownKind: ownKind?.code ?? null,
    communeCode: row.commune_code,
    declaredStage: furthestStage([stored.values[declaredStageKey]]),
    needs,
    summary: { fr: row.summary_fr, en: row.summary_en },
    columns: Object.fromEntries(own.map((field) => [field.key, columnValue(field, field.read(stored))])),
    otherLinks: [...(row.otherLinks ?? [])],
    archived: row.archived,
    visibility: row.visibility,
    source: readSource(row.source),
    mark: row.mark,
    sirenSource: row.sirenSource && readSource(row.sirenSource),
    profile: `${publicUrl}/acteurs/${row.slug}`,
  };
}

interface Filters {
  q: string;
  kind: string[];
  layer: string[];
  sector: string[];
  commune: string[];
  need: string[];
  country: string[];
  stage: string[];
  siren: string;
  archived: boolean;
  visibility: Visibility;
}

async function ranksOf(request: ApiRequest, given: Partial<Filters>): Promise<Uint32Array> {
  const { lang } = request;
  const isTeam = isTeamOf(request, found(request.ctx.territory).id);
  const ctx = isTeam ? teamReader(request.ctx) : request.ctx;
  const { siren: typedSiren, archived = false, visibility, sector = [], ...others } = given;
  const siren = typedSiren?.replaceAll(' ', '');
  const params = new URLSearchParams(sector.map((code): [string, string] => ['domain', code]));
  for (const [name, values] of Object.entries(others))
    for (const one of [values].flat()) params.append(name, one);
  const { request: asked, notices } = readFilters(params);
  const faults = [
    ...notices.map(({ facet }) => ({ field: facet, code: 'CODE_UNKNOWN' as const })),
    ...(others.country ?? [])
      .filter((code) => parseCountry(code) !== code)
      .map(() => ({ field: 'country', code: 'CODE_UNKNOWN' as const })),
    ...(archived && params.size > 0 ? [{ field: 'archived', code: 'ARCHIVED_ALONE' as const }] : []),
  ];
  if (faults.length > 0)
    throw new Problem('BAD_PARAMETERS', {
      errors: faultsFrom(faults, actorRefusals, lang, { domain: 'sector' }),
    });
  if (archived) return isTeam ? ranksWhere(ctx, true, { siren, visibility }) : new Uint32Array(0);
  const bearers =
    (siren ?? visibility) === undefined ? null : new Set(await ranksWhere(ctx, false, { siren, visibility }));
  const ranks = await matchingRanks(ctx, asked.filters);
  return bearers ? ranks.filter((rank) => bearers.has(rank)) : ranks;
}

/** By rank, which is the order of entry and never changes. */
async function listActors(
  request: ApiRequest,
  filters: Partial<Filters>,
  { after, limit, only }: PageRequest,
): Promise<Page<ActorRecord>> {
  if (after !== null && !/^\d+$/.test(after))
    throw new Problem('BAD_PARAMETERS', { errors: [apiFault('cursor', 'BAD_CURSOR', request.lang)] });
  const matching = await ranksOf(request, filters);
  const changed = only && (await ranksOfIds(request.ctx, only));
  const ranks = changed ? matching.filter((rank) => changed.has(rank)) : matching;
  const last = Number(after ?? -1);
  const first = ranks.findIndex((rank) => rank > last);
  const rest = ranks.subarray(first === -1 ? ranks.length : first);
  const items = await recordsOf(request, await actorsAt(request.ctx, [...rest.subarray(0, limit)]));
  return { items, total: ranks.length, last: rest.length > limit ? String(rest[limit - 1]) : null };
}

const sentences = { ...editRefusals, ...actorRefusals, UNKNOWN_FIELD: apiFaults.UNKNOWN_FIELD };

async function save(
  { ctx, viewer, lang }: ApiRequest,
  current: ActorRecord | null,
  input: Partial<ActorInput>,
): Promise<Written> {
  const faults: ApiFault[] = [];
  const saved = await saveActor(ctx, viewer, {
    slug: current?.slug ?? null,
    isLocked: current !== null,
    changes: (actor) => {
      const read = actorChanges(actor, input, lang);
      faults.push(...faultsFrom(read.faults, sentences, lang));
      return read.changes;
    },
    source: givenSource(input.source),
    once: null,
  });
  const refusals = saved.ok ? [] : saved.refusals.filter(({ code }) => code !== 'NOTHING_CHANGED');
  const { name, siren } = actorApi.textsOf(input);
  const isOtherName = refusals.some(
    (one) => one.field === 'distinct' && nameKey(one.text ?? '') !== nameKey(name?.[0] ?? ''),
  );
  const names = { ...actorFieldNames, distinct: isOtherName && siren?.[0] ? 'siren' : 'name' };
  faults.push(...faultsFrom(refusals, sentences, lang, names));
  return faults.length > 0 ? refuse(...faults) : ok(saved.ok ? saved.value.id : found(current).id);
}

async function update(
  request: ApiRequest,
  current: ActorRecord,
  input: Partial<ActorInput>,
): Promise<Written> {
  const { ctx, viewer, lang } = request;
  const { archived, ...changes } = input;
  if (archived === false) await setArchived(ctx, viewer, current.slug, null);
  const hasChanges = Object.keys(changes).length > 0;
  if (hasChanges && current.archived && archived !== false)
    return refuse(...faultsFrom([{ field: 'archived', code: 'RESTORE_FIRST' }], sentences, lang));
  const saved = hasChanges ? await save(request, current, changes) : ok(current.id);
  if (archived === true) await setArchived(ctx, viewer, current.slug, '');
  return saved;
}

export const actorResource: Resource = declareResource<ActorRecord, Filters, ActorInput>({
  name: 'actors',
  singular: 'Actor',
  title: actorWords.title,
  description: actorWords.description,
  byTerritory: true,
  hasSlugAddress: true,
  readers: everybody(),
  record: actorRecord,
  filters: {
    q: { shape: z.string().max(queryLengthMax), said: actorWords.q },
    kind: { shape: z.array(kindShape), said: actorWords.kind },
    layer: { shape: z.array(layerShape), said: actorWords.layer },
    sector: { shape: z.array(z.string().min(1)), said: actorWords.sector },
    commune: { shape: z.array(z.string().min(1)).max(200), said: actorWords.commune },
    need: { shape: z.array(needKindShape), said: actorWords.need },
    country: { shape: z.array(z.string().regex(/^[A-Z]{2}$/)).max(100), said: actorWords.country },
    stage: { shape: z.array(stageShape), said: actorWords.stage },
    siren: { shape: z.string().regex(/^(\d ?){9}$/), said: actorWords.siren },
    archived: { shape: z.stringbool(), said: actorWords.archived },
    visibility: { shape: visibilityShape, said: actorWords.visibility },
  },
  otherLists: [{ archived: true }],
  versions: (request) => recordVersions(request.ctx, viewOf(request, found(request.ctx.territory).id)),
  list: listActors,
  find: async (request, name) => {
    const row = await actorNamed(request.ctx, name);
    return (await recordsOf(request, row ? [row] : []))[0] ?? null;
  },
  writes: {
    writers: those(registerPermissions, 'actor.edit'),
    created: actorInput,
    patch: actorPatch,
    removal: actorWords.removal,
    lock: (tx) => sendAhead(tx, holdValues),
    create: (request, input) => save(request, null, input),
    update,
    remove: (request, current) => update(request, current, { archived: true }),
  },
});

async function columnsOf(request: ApiRequest, territory: Scope): Promise<ColumnRecord[]> {
  const isTeam = isTeamOf(request, territory.id);
  return (await ownColumns({ db: request.ctx.db, territory }))
    .filter((column) => !column.removed && (isTeam || column.public))
    .map((column) => ({
      id: column.id,
      territory: territory.slug,
      key: column.key,
      name: column.label,
      type: column.type,
      choices: column.type === 'boolean' ? [] : ownField(column).choices.map((one) => one.label.fr),
      public: column.public,
    }));
}

export const columnResource: Resource = declareResource({
  name: 'columns',
  singular: 'Column',
  title: columnWords.title,
  description: columnWords.description,
  byTerritory: true,
  readers: everybody(),
  record: columnRecord,
  filters: {},
  list: async (request, _, page) =>
    pageOf(await columnsOf(request, found(request.ctx.territory)), page, (one) => one),
  find: async (request, id) => {
    const territory = await territoryOfRow(request.ctx, 'own_column', id);
    return (territory && (await columnsOf(request, territory)).find((one) => one.id === id)) ?? null;
  },
});
