import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { z } from 'zod';
import { eventRows } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { assert, ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { exampleDay, withMovedYear } from '#kit/dates/example-dates.ts';
import type { Tx } from '#kit/db/database.ts';
import { type NewActor, storeActors, storeValues } from '#register/actors/actors/values.actions.ts';
import { type NewFact, storeFacts } from '#register/actors/company-facts/facts.actions.ts';
import { givenFact, readFact } from '#register/actors/company-facts/read-fact.rules.ts';
import { codesOf, domains, kinds, layers } from '#register/actors/core/vocabulary.rules.ts';
import { factTypes } from '#register/actors/figures/data/fact.rules.ts';
import { storeLinks } from '#register/actors/links/store.actions.ts';
import type { RegisterTables } from '#register/actors/model/tables.ts';
import { storeSource } from '#register/actors/sources/actions.ts';
import { exampleOrigin, exampleTerritory, sourcesShape, valuesOf } from './actors.example.ts';

const file = new URL('../../../../example/companies.json', import.meta.url);
const fictitiousSlug = 'exemple-fictif';
const fictitiousSource = exampleId(`source/${fictitiousSlug}`);

const shape = z.object({
  sources: z.record(
    z.string(),
    sourcesShape.valueType.extend({ url: z.url().nullable(), mark: z.enum(['S', 'P']) }),
  ),
  actors: z.array(
    z.object({
      slug: z.string(),
      name: z.string(),
      kind: z.enum(codesOf(kinds)),
      commune: z.string(),
      communeCode: z.string(),
      layer: z.enum(codesOf(layers)),
      domain: z.enum(codesOf(domains)),
      since: z.string(),
      summary: z.object({ fr: z.string(), en: z.string() }),
    }),
  ),
  facts: z.array(
    z
      .object({ actor: z.string(), source: z.string(), date: z.string(), type: z.enum(codesOf(factTypes)) })
      .catchall(z.string()),
  ),
});
type Example = z.output<typeof shape>;
export type FictitiousActor = Example['actors'][number];

/** The fictitious companies and all company facts (`example/companies.json`). Answers the rows added, 0 when loaded before. */
export async function loadCompaniesExample(ctx: Ctx): Promise<number> {
  const before = await ctx.db
    .withTables<RegisterTables>()
    .selectFrom('register.source')
    .select('id')
    .where('id', '=', fictitiousSource)
    .executeTakeFirst();
  if (before || (await isUpgraded(ctx))) return 0;
  const example = datedFrom(ctx.now(), shape.parse(JSON.parse(await readFile(file, 'utf8'))));
  const event = {
    event: 'example.loaded',
    subject: 'register/companies',
    data: { actors: example.actors.length },
  };
  const done = await record<number, never>(ctx, event, async (tx) =>
    ok(await storeAll(tx, example, ctx.now())),
  );
  assert(done.ok, 'loading the companies of the example cannot be refused');
  return done.value;
}

/** The facts of real companies keep their dates. */
function datedFrom(now: Date, { sources, actors, facts }: Example): Example {
  const consulted = exampleDay(now);
  const source = present(sources[fictitiousSlug], 'the example has its fictitious source');
  return {
    sources: { ...sources, [fictitiousSlug]: { ...source, date: consulted.slice(0, 7), consulted } },
    actors,
    facts: facts.map((one) =>
      one.source === fictitiousSlug ? { ...one, date: withMovedYear(one.date, now) } : one,
    ),
  };
}

/** An example started by an earlier version may hold its users' own actors by now: fictitious ones are not added to them. */
async function isUpgraded(ctx: Ctx): Promise<boolean> {
  const { rows } = await sql`select from ${eventRows('records.sealed')} as upgrades limit 1`.execute(ctx.db);
  return rows.length > 0;
}

async function storeAll(tx: Tx, example: Example, now: Date): Promise<number> {
  for (const [slug, one] of Object.entries(example.sources)) {
    const source = { ...one, published: one.date, readOn: one.consulted };
    await storeSource(tx, source, exampleOrigin.at, { id: exampleId(`source/${slug}`), slug });
  }
  await storeFictitiousActors(tx, example.actors, now);
  await storeFacts(
    tx,
    example.facts.map((one) => factOf(one, example)),
    exampleOrigin,
  );
  return Object.keys(example.sources).length + example.actors.length + example.facts.length;
}

/** Their values cite the example's fictitious source, which must be stored. */
export async function storeFictitiousActors(
  tx: Tx,
  given: readonly FictitiousActor[],
  now: Date,
): Promise<void> {
  const actors = given.map((one) => actorOf({ ...one, since: withMovedYear(one.since, now) }));
  await storeActors(tx, exampleTerritory, actors);
  const origin = {
    ...exampleOrigin,
    sourceId: fictitiousSource,
    mark: 'S',
    readOn: exampleDay(now),
  } as const;
  await storeValues(tx, actors.flatMap(valuesOf), origin);
}

/** Says that these fictitious actors work in a fictitious building. */
export async function storeOccupants(
  tx: Tx,
  building: string,
  occupants: readonly string[],
  at: Date,
): Promise<void> {
  const link = { type: 'located_in', fromDate: null, untilDate: null, line: null, mark: 'S' } as const;
  const toId = exampleId(`actor/${building}`);
  await storeLinks(
    tx,
    occupants.map((slug) => ({
      ...link,
      fromId: exampleId(`actor/${slug}`),
      toId,
      sourceId: fictitiousSource,
    })),
    { importId: null, mandateId: null, at },
  );
}

function actorOf(one: FictitiousActor): NewActor {
  return {
    id: exampleId(`actor/${one.slug}`),
    slug: one.slug,
    columns: {
      name: one.name,
      other_names: [],
      kind: one.kind,
      siren: null,
      siren_source_id: null,
      commune: one.commune,
      city: null,
      country: null,
      commune_code: one.communeCode,
      layer: one.layer,
      domains: [one.domain],
      subdomains: [],
      active_from: one.since,
      active_until: null,
      website: null,
      summary_fr: one.summary.fr,
      summary_en: one.summary.en,
      source_id: fictitiousSource,
      mark: 'S',
    },
  };
}

function factOf(one: Example['facts'][number], { sources, actors }: Example): NewFact {
  const source = present(sources[one.source], `the example cites ${one.source}`);
  const read = readFact(
    one.type,
    givenFact((field) => one[field] ?? ''),
    source.consulted,
  );
  assert(read.ok, `a fact of ${one.actor} in the example is readable`);
  const parties = read.value.parties.map(({ name }) => ({
    name,
    slug: actors.find((actor) => actor.name === name)?.slug ?? null,
  }));
  return {
    id: exampleId(`company-fact/${one.actor}/${one.type}/${read.value.date}`),
    actorId: exampleId(`actor/${one.actor}`),
    content: { ...read.value, parties },
    sourceId: exampleId(`source/${one.source}`),
    mark: source.mark,
    readOn: source.consulted,
    replaces: null,
  };
}
