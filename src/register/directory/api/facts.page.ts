import { z } from 'zod';
import { byId, pageOf, passes } from '#kit/api/paging.ts';
import { type ApiFault, faultsFrom } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { memoize } from '#kit/base/memoize.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { enterFact, withdrawFact } from '#register/actors/company-facts/facts.actions.ts';
import {
  companiesWithConfidentialFacts,
  companiesWithPublicFacts,
} from '#register/actors/company-facts/facts.queries.ts';
import { correctFigure } from '#register/actors/company-facts/figure-corrections.actions.ts';
import { factFaultWords } from '#register/actors/company-facts/messages.ts';
import { readFact } from '#register/actors/company-facts/read-fact.rules.ts';
import { figurePermissions } from '#register/actors/core/permissions.ts';
import type { Company, FactReport, FactType } from '#register/actors/figures/data/fact.rules.ts';
import { type Audience, readFacts } from '#register/actors/figures/data/figures.queries.ts';
import { withdrawFigure } from '#register/actors/figures/figures.actions.ts';
import type { GivenFigureSource } from '#register/actors/figures/forms.rules.ts';
import { sourceFaultWords } from '#register/actors/sources/messages.ts';
import { actorFilter, actorReference, referredActor, unknownActor } from './actor-reference.page.ts';
import {
  changedFact,
  type FactInput,
  type FactRecord,
  factFieldNames,
  factPatch,
  factRecord,
  factRecordOf,
  factRows,
  factTypeShape,
  newFact,
  unusedFields,
} from './facts.rules.ts';
import { factRefusals, factWords } from './messages.ts';
import { actorOfRow, withCorrections } from './owners.queries.ts';
import { givenSource, sourceFieldNames } from './shapes.rules.ts';

function audienceOf({ viewer }: ApiRequest, territoryId: string): Audience {
  return mayWithAny(viewer, figurePermissions, 'figure.enter', territoryId) ? 'team' : 'public';
}

const rowsOf = memoize((companies: readonly Company[]) =>
  companies.flatMap((one) => factRows(one.id, one.facts)).sort(byId),
);

/** A correction keeps the fact's source, except for what `source` changes. A new fact without one is the team's own entry. */
function sourceFor(current: FactRecord | null, input: Partial<FactInput>): GivenFigureSource {
  const kept = current && { ...current.source, consulted: current.readOn, mark: current.mark };
  const isAnother = input.source?.title !== undefined && input.source.title !== kept?.title;
  const given = givenSource({ ...(!isAnother && kept), ...input.source });
  const known = current && !input.source ? current.source.slug : '';
  return { ...given, known };
}

const sentences = { ...sourceFaultWords, ...factFaultWords, ...factRefusals };

async function storedFact({ ctx }: ApiRequest, { id, actorId }: FactRecord): Promise<FactReport> {
  const facts = await readFacts({ db: ctx.db }, 'team', [actorId]);
  return found(factRows(actorId, facts.get(actorId)).find((row) => row.id === id)).report;
}

async function save(
  request: ApiRequest,
  current: FactRecord | null,
  input: Partial<FactInput>,
): Promise<Written> {
  const { ctx, viewer, lang } = request;
  const type = current?.type ?? input.type;
  const actor = await referredActor(request, current?.actorId ?? input.actorId);
  const slug = actor && !actor.archived ? actor.slug : null;
  const faults: ApiFault[] = slug === null ? unknownActor(request) : [];
  if (type === undefined) return refuse(...faults);
  const unused = unusedFields(type, input).map((field) => ({ field, code: 'NOT_FOR_TYPE' as const }));
  faults.push(...faultsFrom(unused, sentences, lang));
  const given = changedFact(type, current && (await storedFact(request, current)), input);
  const source = sourceFor(current, input);
  const enter = current?.fromFigures ? correctFigure : enterFact;
  const done =
    slug === null
      ? readFact(type, given, civilDay(ctx.now()))
      : await enter(ctx, viewer, {
          slug,
          type,
          given,
          source,
          replaces: current?.id ?? '',
          isAskedPublic: 'confidential' in input && input.confidential === false,
          once: crypto.randomUUID(),
        });
  const names = { ...sourceFieldNames, ...factFieldNames(type) };
  if (!done.ok) return refuse(...faults, ...faultsFrom(done.refusals, sentences, lang, names));
  return typeof done.value === 'string' && faults.length === 0 ? ok(done.value) : refuse(...faults);
}

interface Filters {
  actor: string;
  type: FactType[];
  year: number;
  visibility: 'public';
}

export const factResource: Resource = declareResource<FactRecord, Filters, FactInput>({
  name: 'facts',
  singular: 'Fact',
  title: factWords.title,
  description: factWords.description,
  byTerritory: true,
  readers: everybody(),
  record: factRecord,
  filters: {
    actor: actorFilter,
    type: { shape: z.array(factTypeShape), said: factWords.type },
    year: { shape: z.coerce.number().int().min(1), said: factWords.year },
    visibility: {
      shape: z.enum(['public']),
      said: { fr: 'Seulement ce que voit le public', en: 'Only what the public sees' },
    },
  },
  list: async (request, { actor, type, year }, page) => {
    const { ctx } = request;
    const territory = found(ctx.territory);
    const isTeam = audienceOf(request, territory.id) === 'team';
    const actorId = actor === undefined ? undefined : ((await referredActor(request, actor))?.id ?? '');
    const rows = rowsOf(
      await (isTeam ? companiesWithConfidentialFacts(ctx) : companiesWithPublicFacts(ctx)),
    ).filter(
      ({ report, ...row }) =>
        passes(actorId, row.actorId) &&
        passes(type, report.type) &&
        passes(year, Number(report.date.slice(0, 4))),
    );
    return pageOf(rows, page, (row) => factRecordOf(row, territory.slug, isTeam));
  },
  find: async (request, id) => {
    const { db } = request.ctx;
    const actor = await actorOfRow({ db }, id);
    if (!actor?.isListed) return null;
    const audience = audienceOf(request, actor.territory.id);
    if (actor.isTeamOnly && audience !== 'team') return null;
    const facts = await readFacts({ db }, audience, [actor.id]);
    const ids = await withCorrections({ db }, id);
    const row = factRows(actor.id, facts.get(actor.id)).find((one) => ids.includes(one.id));
    return row ? factRecordOf(row, actor.territory.slug, audience === 'team') : null;
  },
  writes: {
    writers: those(figurePermissions, 'figure.enter'),
    created: newFact.extend({ actorId: actorReference, type: factTypeShape }),
    patch: factPatch,
    removal: factWords.removal,
    lock: holdValues,
    create: (request, input) => save(request, null, input),
    update: save,
    remove: async (request, { id, actorId, fromFigures }) => {
      const { slug } = found(await referredActor(request, actorId));
      if (fromFigures) await withdrawFigure(request.ctx, request.viewer, { slug, id, withCorrected: true });
      else await withdrawFact(request.ctx, request.viewer, { slug, id });
      return ok(id);
    },
  },
});
