import { z } from 'zod';
import { readAsForm } from '#kit/api/form-fields.ts';
import { pageOf, passes } from '#kit/api/paging.ts';
import { apiFault, faultsFrom } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Objection } from '#kit/http/objection.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import { needCell, needKey } from '#register/actors/needs/cells.rules.ts';
import { type Need, type NeedKind, usualEnd } from '#register/actors/needs/need.rules.ts';
import { currentNeeds, openNeeds, readNeeds } from '#register/actors/needs/queries.ts';
import { saveNeeds } from '#register/for-companies/needs/actions.ts';
import { wantedNeed } from '#register/for-companies/needs/answers.rules.ts';
import { needsField } from '#register/for-companies/needs/fields.component.ts';
import { needRefusals } from '#register/for-companies/needs/messages.ts';
import {
  actorFilter,
  actorReference,
  isTeamOf,
  referredActor,
  unknownActor,
} from './actor-reference.page.ts';
import { actorNamed } from './actors.queries.ts';
import { apiNeedRefusals, needWords } from './daily.messages.ts';
import { needKindShape, visibilityShape } from './shapes.rules.ts';
import { filteredActors, team } from './team.page.ts';

const written = {
  visibility: visibilityShape.describe('team by default'),
  endsOn: z.iso.date().describe('Its last day; in six months by default'),
  note: z.string().nullable(),
  countries: z.array(z.string()).describe('ISO codes, for partners'),
};
const needRecord = z.object({
  id: z.string().describe('The organisation’s id, a dot and the kind'),
  territory: z.string(),
  actorId: z.uuid(),
  kind: needKindShape,
  ...written,
});
const needPatch = z.strictObject(written).partial();
const needInput = needPatch.extend({ actorId: actorReference, kind: needKindShape });
type NeedRecord = z.output<typeof needRecord>;
type NeedInput = z.output<typeof needInput>;

function recordOf(
  territory: string,
  actorId: string,
  { kind, isPublic, endsOn, note, countries }: Need,
): NeedRecord {
  const visibility = isPublic ? 'public' : 'team';
  return {
    id: `${actorId}.${kind}`,
    territory,
    actorId,
    kind,
    visibility,
    endsOn,
    note,
    countries: [...countries],
  };
}

async function find(request: ApiRequest, id: string): Promise<NeedRecord | null> {
  const { ctx } = request;
  const [name = '', kind] = id.split(/\.(?=\w+$)/);
  const actor = await actorNamed(ctx, name);
  const held = actor && (await readNeeds(ctx, [actor.id])).get(actor.id);
  if (!actor || !held) return null;
  const audience = isTeamOf(request, actor.territoryId) ? 'team' : 'public';
  const need = openNeeds(held, civilDay(ctx.now()), audience).find((one) => one.kind === kind);
  return need ? recordOf(actor.territory, actor.id, need) : null;
}

function refused(
  { lang }: ApiRequest,
  kind: NeedKind,
  faults: readonly (Objection<string> | string)[],
): Written {
  const names = {
    [`${kind}Audience`]: 'visibility',
    [`${kind}Until`]: 'endsOn',
    [`${kind}Note`]: 'note',
    [`${kind}Countries`]: 'countries',
  };
  return refuse(...faultsFrom<string>(faults, { ...needRefusals, ...apiNeedRefusals }, lang, names));
}

async function store(request: ApiRequest, { actorId, kind }: NeedInput, need: Need | null): Promise<Written> {
  const edit = { key: needKey(kind), value: needCell(need) };
  const done = await saveNeeds(request, [actorId], () => [edit], crypto.randomUUID());
  return done.ok ? ok(`${actorId}.${kind}`) : refused(request, kind, done.refusals);
}

async function save(request: ApiRequest, given: NeedInput): Promise<Written> {
  const { kind, countries = [] } = given;
  const read = await readAsForm(
    request,
    { needs: needsField },
    {
      [kind]: 'yes',
      [`${kind}Audience`]: given.visibility,
      [`${kind}Until`]: given.endsOn ?? usualEnd(civilDay(request.ctx.now())),
      [`${kind}Note`]: given.note,
      [`${kind}Countries`]: countries.join(),
    },
  );
  const faults = [...(read.ok ? [] : read.refusals)];
  if (kind !== 'partners' && countries.length > 0) faults.push({ field: 'countries', code: 'PARTNERS_ONLY' });
  if (!read.ok || faults.length > 0) return refused(request, kind, faults);
  return store(request, given, wantedNeed(found(read.value.needs.find((one) => one.kind === kind))));
}

async function create(request: ApiRequest, { kind, ...input }: Partial<NeedInput>): Promise<Written> {
  const actor = await referredActor(request, input.actorId);
  if (!actor || actor.archived) return refuse(...unknownActor(request));
  if (!kind) return refuse(apiFault('kind', 'REQUIRED', request.lang));
  if (isClosedOn(actor.active_until, civilDay(request.ctx.now())))
    return refused(request, kind, [{ field: 'actorId', code: 'ACTOR_CLOSED' }]);
  if (await find(request, `${actor.id}.${kind}`))
    return refused(request, kind, [{ field: 'kind', code: 'NEED_EXISTS' }]);
  return save(request, { ...input, kind, actorId: actor.id });
}

interface Filters {
  actor: string;
  kind: NeedKind[];
}

export const needResource: Resource = declareResource<NeedRecord, Filters, NeedInput>({
  name: 'needs',
  singular: 'Need',
  title: needWords.title,
  description: needWords.description,
  byTerritory: true,
  readers: everybody(),
  needsFullToken: true,
  record: needRecord,
  filters: { actor: actorFilter, kind: { shape: z.array(needKindShape), said: needWords.kind } },
  list: async (request, { actor, kind }, page) => {
    const { ctx } = request;
    const territory = found(ctx.territory);
    const actorIds = await filteredActors(request, actor);
    const records = (await currentNeeds(isTeamOf(request, territory.id) ? teamReader(ctx) : ctx))
      .filter(({ id }) => passes(actorIds, id))
      .flatMap(({ id, needs }) => needs.map((need) => recordOf(territory.slug, id, need)))
      .filter((one) => passes(kind, one.kind));
    return pageOf(records, page, (one) => one);
  },
  find,
  writes: {
    writers: team,
    created: needInput,
    patch: needPatch,
    removal: needWords.removal,
    lock: holdValues,
    create,
    update: (request, current, input) => save(request, { ...current, ...input }),
    remove: (request, current) => store(request, current, null),
  },
});
