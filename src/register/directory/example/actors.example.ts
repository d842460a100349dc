import { readFile } from 'node:fs/promises';
import { z } from 'zod';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import {
  type NewActor,
  type NewValue,
  storeActors,
  storeValues,
} from '#register/actors/actors/values.actions.ts';
import { codesOf, domains, kinds, layers, relationTypes } from '#register/actors/core/vocabulary.rules.ts';
import { storeLinks } from '#register/actors/links/store.actions.ts';
import type { ActorColumns, ActorField, FieldContent } from '#register/actors/model/actor-fields.rules.ts';
import { inclusionContent } from '#register/actors/model/inclusion.rules.ts';
import type { RegisterTables } from '#register/actors/model/tables.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { isSiren } from '#sirene/public.ts';
import { loadDescriptionExample } from './description.example.ts';

/** When the facts of the example were entered: before anybody's act, so that loading twice gives the same rows. */
export const exampleOrigin = {
  importId: null,
  mandateId: null,
  at: new Date('2026-11-23T00:00:00Z'),
} as const;
export const exampleTerritory = exampleId('organisation/digital-grenoble');

/** The sources of a file of the example, by slug. */
export const sourcesShape = z.record(
  z.string(),
  z.object({
    title: z.string(),
    publisher: z.string(),
    url: z.url(),
    date: z.string().refine(isPartialDate).nullable(),
    consulted: z.iso.date(),
    licence: z.string().nullable(),
  }),
);

export async function storeExampleSources(tx: Tx, sources: z.output<typeof sourcesShape>): Promise<void> {
  for (const [slug, one] of Object.entries(sources)) {
    const source = { ...one, published: one.date, readOn: one.consulted };
    await storeSource(tx, source, exampleOrigin.at, { id: sourceId(slug), slug });
  }
}

/** Each fact of an actor is a value of the source it was read in, beside which other sources will be put. */
export function valuesOf({ id, slug, columns }: NewActor): (NewValue & { readonly sourceId: string })[] {
  return factsOf(columns, sourceId('ilab')).map(([field, content], nth) => {
    const ofSiren = field === 'siren' || field === 'inclusion';
    return {
      id: exampleId(`value/${slug}/${nth}`),
      actorId: id,
      field,
      content,
      line: null,
      sourceId: ofSiren ? (columns.siren_source_id ?? columns.source_id) : columns.source_id,
      mark: columns.mark,
    };
  });
}

/** `laureatesId` is the file of the laureates of i-Lab: a company whose SIREN was read in it is one of them. */
function factsOf(actor: ActorColumns, laureatesId: string): [ActorField, FieldContent][] {
  const single = [
    'kind',
    'siren',
    'layer',
    'active_from',
    'active_until',
    'website',
    'summary_fr',
    'summary_en',
  ] as const;
  const facts: [ActorField, FieldContent][] = [['name', actor.name]];
  for (const name of actor.other_names) facts.push(['other_names', name]);
  if (actor.commune !== null && actor.commune_code !== null)
    facts.push(['commune', { name: actor.commune, code: actor.commune_code }]);
  for (const field of single) {
    const content = actor[field];
    if (content !== null) facts.push([field, content]);
  }
  for (const domain of actor.domains) facts.push(['domains', domain]);
  // Bodies linked to a project are in that file too, and are no laureates.
  if (actor.siren_source_id === laureatesId && (actor.kind === 'startup' || actor.kind === 'sme'))
    facts.push(['inclusion', inclusionContent('laureate_of', 'i-Lab')]);
  return facts;
}

const file = new URL('../../../../example/actors.json', import.meta.url);

const partialDate = z.string().refine(isPartialDate).nullable();
const mark = z.enum(['S', 'P', 'I', '?']);

const exampleShape = z.object({
  sources: sourcesShape,
  actors: z.array(
    z.object({
      slug: z.string(),
      name: z.string(),
      otherNames: z.array(z.string()),
      kind: z.enum(codesOf(kinds)),
      siren: z.string().refine(isSiren).nullable(),
      sirenSource: z.string().nullable(),
      commune: z.string().nullable(),
      communeCode: z.string().nullable(),
      layer: z.enum(codesOf(layers)).nullable(),
      domains: z.array(z.enum(codesOf(domains))),
      active: z.object({ from: partialDate, until: partialDate }),
      website: z.url().nullable(),
      summary: z.object({ fr: z.string(), en: z.string() }),
      source: z.string(),
      sourceMark: mark,
    }),
  ),
  relations: z.array(
    z.object({
      from: z.string(),
      to: z.string(),
      type: z.enum(codesOf(relationTypes)),
      from_date: partialDate,
      until_date: partialDate,
      source: z.string(),
      sourceMark: mark,
    }),
  ),
});
type Example = z.output<typeof exampleShape>;

const sourceId = (slug: string): string => exampleId(`source/${slug}`);
const actorId = (slug: string): string => exampleId(`actor/${slug}`);

/**
 * The organisations of `example/actors.json`, their relations and the source of every row.
 * Ids are `exampleId('source/<slug>' | 'actor/<slug>' | 'relation/<from>/<type>/<to>')`. Answers the rows added, 0 when loaded before.
 */
export async function loadRegisterExample(ctx: Ctx): Promise<number> {
  const described = await loadDescriptionExample(ctx);
  const before = await ctx.db
    .withTables<RegisterTables>()
    .selectFrom('register.source')
    .select('id')
    .where('id', '=', sourceId('seed'))
    .executeTakeFirst();
  if (before) return described;
  const example = exampleShape.parse(JSON.parse(await readFile(file, 'utf8')));
  const event = {
    event: 'example.loaded',
    subject: 'register/example',
    data: { actors: example.actors.length, relations: example.relations.length },
  };
  const done = await record<number, never>(ctx, event, async (tx) => ok(await storeAll(tx, example)));
  assert(done.ok, 'loading the actors of the example cannot be refused');
  return done.value + described;
}

/** Writes with the functions of an import. */
async function storeAll(tx: Tx, example: Example): Promise<number> {
  const actors = example.actors.map(
    (one): NewActor => ({
      id: actorId(one.slug),
      slug: one.slug,
      columns: {
        name: one.name,
        other_names: one.otherNames,
        kind: one.kind,
        siren: one.siren,
        siren_source_id: one.sirenSource === null ? null : sourceId(one.sirenSource),
        commune: one.commune,
        city: null,
        country: null,
        commune_code: one.communeCode,
        layer: one.layer,
        domains: one.domains,
        subdomains: [],
        active_from: one.active.from,
        active_until: one.active.until,
        website: one.website,
        summary_fr: one.summary.fr,
        summary_en: one.summary.en,
        source_id: sourceId(one.source),
        mark: one.sourceMark,
      },
    }),
  );
  const links = example.relations.map((one) => ({
    id: exampleId(`relation/${one.from}/${one.type}/${one.to}`),
    fromId: actorId(one.from),
    toId: actorId(one.to),
    type: one.type,
    fromDate: one.from_date,
    untilDate: one.until_date,
    sourceId: sourceId(one.source),
    mark: one.sourceMark,
    line: null,
  }));
  await storeExampleSources(tx, example.sources);
  await storeActors(tx, exampleTerritory, actors);
  await storeLinks(tx, links, exampleOrigin);
  const readOn = new Map(
    Object.entries(example.sources).map(([slug, one]) => [sourceId(slug), one.consulted]),
  );
  // Values keep their order, so only neighbours read on the same day are written together.
  let batch: NewValue[] = [];
  const values = actors.flatMap(valuesOf);
  for (const [index, value] of values.entries()) {
    batch.push(value);
    const day = present(readOn.get(value.sourceId), 'a source of the example was read on a day');
    if (readOn.get(values[index + 1]?.sourceId ?? '') === day) continue;
    await storeValues(tx, batch, { ...exampleOrigin, sourceId: value.sourceId, mark: 'S', readOn: day });
    batch = [];
  }
  return readOn.size + actors.length + links.length;
}
