// A site from before summaries is read through its public API. Nothing of it is signed.
import { z } from 'zod';
import { companyKinds } from '#register/public.ts';
import { yearOf } from '../model/member.rules.ts';
import {
  type Directory,
  type Entry,
  entryShape,
  limits,
  lineShape,
  oneLine,
  saidShape,
  slugShape,
} from '../model/summary.rules.ts';
import { mainDepartment } from '../model/totals.rules.ts';
import { attempt, parsed, ReadError, type SiteClient } from './site-client.queries.ts';

const pageSize = 1000;
const pagesMax = 200;
const partialDate = z.string().regex(/^\d{4}/);

const actorShape = z.object({
  id: z.string().max(100),
  slug: slugShape,
  name: lineShape,
  kind: z.string(),
  siren: entryShape.shape.siren.optional(),
  commune: lineShape.nullish(),
  communeCode: lineShape.nullish(),
  domains: entryShape.shape.sectors.optional(),
  activeUntil: partialDate.nullish(),
  archived: z.boolean().optional(),
  summary: z.object({ fr: lineShape.nullable(), en: lineShape.nullable() }).optional(),
});
type Actor = z.output<typeof actorShape>;

const factShape = z.object({
  actorId: z.string().max(100),
  type: z.string(),
  date: partialDate,
  counted: z.boolean(),
  number: z.number().min(0).max(limits.people).nullish(),
  euroCents: z.int().min(0).max(limits.cents).nullish(),
  readOn: z.iso.date(),
});
type Fact = z.output<typeof factShape>;

const cohortShape = z.object({
  slug: slugShape,
  title: saidShape,
  publisher: lineShape,
  asOf: z.iso.date(),
  publishedAt: z.iso.datetime(),
  members: z.array(z.object({ slug: z.string(), status: z.string() })),
});

/** Every item of a list; null when the site has no such list. Of each `next` address, only the cursor is used. */
async function listOf<Shape extends z.ZodType>(
  client: SiteClient,
  path: string,
  shape: Shape,
): Promise<z.output<Shape>[] | null> {
  const pageShape = z.object({ items: z.array(shape).max(pageSize), next: z.url().max(2000).nullable() });
  const [resource, filters] = path.split('?');
  const query = new URLSearchParams(filters);
  query.set('limit', String(pageSize));
  if (client.prefix) query.set('territory', client.prefix.slice('/territoires/'.length));
  const items: z.output<Shape>[] = [];
  const cursors = new Set<string>();
  while (cursors.size < pagesMax) {
    const answer = await client.get(`/api/v1/${resource}?${query}`);
    if (answer === null && cursors.size === 0) return null;
    if (answer === null) throw new ReadError('HTTP_ERROR');
    const page = parsed(answer.body, pageShape);
    items.push(...page.items);
    if (page.next === null) return items;
    const cursor = new URL(page.next).searchParams.get('cursor') ?? '';
    if (cursors.has(cursor)) break;
    cursors.add(cursor);
    query.set('cursor', cursor);
  }
  throw new ReadError('TOO_MANY_PAGES');
}

/** It changes with every write on the site. Null when the site does not give it. */
export async function journalHeadOf(client: SiteClient): Promise<string | null> {
  const answer = await attempt(client.get('/journal/point-de-controle.json'));
  // A site without its signing key answers with an error.
  if (answer instanceof ReadError && answer.failure !== 'HTTP_ERROR') throw answer;
  if (answer === null || answer instanceof ReadError) return null;
  return /"hash":\s*"([0-9a-f]{64})"/.exec(answer.body.toString())?.[1] ?? null;
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };

/** The API gives neither the site's name nor whether it holds the example: its home page does. */
async function identityOf(client: SiteClient): Promise<{ name: string; example: boolean }> {
  const html = (await client.get(client.prefix || '/'))?.body.toString() ?? '';
  const written = /<meta property="og:site_name" content="([^"]{1,600})"/.exec(html)?.[1] ?? '';
  const name = oneLine(
    written.replace(/&(amp|lt|gt|quot|#39);/g, (_, entity: string) => entities[entity] ?? ''),
    300,
  );
  const fallback = new URL(client.url).host + client.prefix;
  return {
    name: name === '' || name === 'Totem' ? fallback : name,
    example: html.includes('class="demo-banner"'),
  };
}

function byYear(facts: readonly Fact[], type: 'headcount' | 'round'): Record<string, number> {
  const values: Record<string, number> = {};
  for (const fact of facts) {
    const value = type === 'round' ? fact.euroCents : fact.number;
    const year = fact.date.slice(0, 4);
    if (fact.type === type && typeof value === 'number')
      values[year] = value + (type === 'round' ? (values[year] ?? 0) : 0);
  }
  return values;
}

function entryOf(actor: Actor, facts: readonly Fact[]): Entry {
  return {
    slug: actor.slug,
    name: actor.name,
    isCompany: companyKinds.some((kind) => kind === actor.kind),
    siren: actor.siren ?? null,
    commune: actor.commune ?? null,
    sectors: actor.domains ?? [],
    closedIn: actor.activeUntil ? yearOf(actor.activeUntil) : null,
    jobs: byYear(facts, 'headcount'),
    raised: byYear(facts, 'round'),
    ...((actor.summary?.fr || actor.summary?.en) && { summary: actor.summary }),
  };
}

export async function readOlderRelease(client: SiteClient): Promise<Directory> {
  const actors = (await listOf(client, 'actors', actorShape))?.filter((one) => !one.archived);
  if (!actors) throw new ReadError('NOT_TOTEM');
  const { name, example } = await identityOf(client);
  const facts = ((await listOf(client, 'facts?type=headcount&type=round', factShape)) ?? []).filter(
    (one) => one.counted,
  );
  // The main territory's list also has the programme's cohorts.
  const cohorts = ((await listOf(client, 'cohorts', cohortShape)) ?? []).sort(
    (a, b) =>
      Number(b.publisher === name) - Number(a.publisher === name) ||
      b.publishedAt.localeCompare(a.publishedAt),
  );
  const members = new Set(cohorts[0]?.members.flatMap((one) => (one.status === 'listed' ? one.slug : [])));
  const factsOf = Map.groupBy(facts, (one) => one.actorId);
  const indicator = (type: string): { code: null; date: string | null } => ({
    code: null,
    date: facts.reduce<string | null>(
      (last, one) => (one.type === type && one.readOn > (last ?? '') ? one.readOn : last),
      null,
    ),
  });
  const departments = mainDepartment(actors.map((one) => one.communeCode ?? null));
  return {
    outline: {
      example,
      territory: { id: null, name, url: client.url, departments },
      indicators: { jobs: indicator('headcount'), raised: indicator('round') },
      cohorts: cohorts.slice(0, 1).map(({ slug, title, asOf }) => ({ slug, title, asOf })),
      champions: actors
        .filter((one) => members.has(one.slug))
        .slice(0, limits.champions)
        .map(({ slug, summary }) => {
          const fr = summary?.fr ?? summary?.en;
          return { slug, pitch: fr ? { fr, en: summary?.en ?? fr } : null, logo: null, credential: null };
        }),
      calls: [],
    },
    entries: actors.map((actor) => entryOf(actor, factsOf.get(actor.id) ?? [])),
  };
}
