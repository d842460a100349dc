import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { textList } from '#kit/db/parameters.ts';
import { namedActors } from '../actors/finder.queries.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { cachedForActors, idsOfSlugs, thoseActors } from '../core/cache.queries.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { byName, type ListedRow, listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, publicReader, teamReader, visibleTo } from '../core/visibility.queries.ts';
import { headcountBrackets, type YearBracket } from '../figures/data/bracket.rules.ts';
import {
  figuresById,
  type HeldFigures,
  privateFigureRows,
  publicFigureRows,
  publicFiguresById,
} from '../figures/data/cache.queries.ts';
import { noFacts } from '../figures/data/count-once.rules.ts';
import {
  type Company,
  type CompanyFact,
  companyKinds,
  type FactContent,
  type FactsByType,
  type FactType,
  isYearTotal,
  type Party,
} from '../figures/data/fact.rules.ts';
import {
  type Audience,
  confidentialYearlyFigures,
  readFacts,
  readFigures,
  readFiguresAs,
} from '../figures/data/figures.queries.ts';
import { type ActorFigures, raisedToDate } from '../figures/data/figures.rules.ts';
import { isBasedHere, standingOf } from '../figures/measure.rules.ts';
import { countedPerimeter, localRows } from '../places/local-rows.queries.ts';
import { type ListedSource, listedSources } from '../sources/queries.ts';

type CompanyWithBrackets = Company & { readonly brackets?: readonly YearBracket[] };
type CompanyRow = Omit<Company, 'facts' | 'domains'> & Pick<ListedRow, 'domains'>;
type Figures = readonly HeldFigures[];

/** By name. */
async function readCompanies(
  ctx: Reader,
  ids: readonly string[],
  state: RawBuilder<boolean>,
  audience: Audience,
): Promise<Company[]> {
  const { rows } = await sql<CompanyRow & Pick<ListedRow, 'sortName'>>`
    select id, slug, name, kind, siren, commune_code as "communeCode", domains, active_from as "activeFrom",
      active_until as "activeUntil", sort_name as "sortName"
    from register.actor where ${state} and ${owned(ctx)} and ${thoseActors(ids)('id')}`.execute(ctx.db);
  const figures = await readFigures(ctx, audience, ids);
  return withFigures(rows.sort(byName), (id) => figures.get(id));
}

function withFigures(
  rows: readonly CompanyRow[],
  figuresOf: (id: string) => ActorFigures | undefined,
): CompanyWithBrackets[] {
  requireRoom(rows.length);
  const companies: CompanyWithBrackets[] = [];
  for (const { id, slug, name, kind, siren, communeCode, domains, activeFrom, activeUntil } of rows) {
    const { facts = noFacts, years } = figuresOf(id) ?? {};
    if (!companyKinds.includes(kind) && Object.values(facts).every((one) => one.length === 0)) continue;
    const company = { id, slug, name, kind, siren, communeCode, domains, activeFrom, activeUntil, facts };
    const brackets = years ? headcountBrackets(years) : [];
    companies.push((brackets.length > 0 ? Object.assign(company, { brackets }) : company) as Company);
  }
  return companies;
}

function withTeamFigures(rows: readonly ListedRow[], shown: Figures, hidden: Figures): CompanyWithBrackets[] {
  const [first, second] = [figuresById(hidden), figuresById(shown)];
  return withFigures(rows, (id) => first.get(id) ?? second.get(id));
}

const keptForTeam = memoize((rows: readonly ListedRow[], shown: Figures) =>
  memoize((hidden: Figures) => withTeamFigures(rows, shown, hidden)),
);

/**
 * The territory's companies, and any other actor with a fact, by name. It holds confidential facts and team-only actors: use it
 * for the territory's team only.
 */
export async function companiesWithConfidentialFacts(ctx: Reader): Promise<readonly Company[]> {
  const rows = await listedRows(teamReader(ctx));
  return keptForTeam(rows, await publicFigureRows(ctx))(await privateFigureRows(ctx));
}

/** The same without the team-only actors, for a selection: its result is published. */
export async function selectableCompanies(ctx: Reader): Promise<readonly CompanyWithBrackets[]> {
  const [rows, shown] = await Promise.all([listedRows(publicReader(ctx)), publicFigureRows(ctx)]);
  return withTeamFigures(rows, shown, await privateFigureRows(ctx));
}

/** The same among these slugs, without reading the others. */
export async function selectableAmong(ctx: Reader, slugs: readonly string[]): Promise<Company[]> {
  const { rows: named } = await sql<{ id: string }>`${idsOfSlugs(slugs)}`.execute(ctx.db);
  const ids = named.map(({ id }) => id);
  const reader = publicReader(ctx);
  return readCompanies(reader, ids, listedFor(reader), 'team');
}

const keptForPublic = memoize((rows: readonly ListedRow[], shown: Figures) => {
  const figures = figuresById(shown);
  return withFigures(
    rows.filter(({ id }) => figures.has(id)),
    (id) => figures.get(id),
  ).filter(({ facts }) => raisedToDate in facts || Object.values(facts).some((one) => one.length > 0));
});

/** Those that have a public fact, as anybody may see them. */
export async function companiesWithPublicFacts(ctx: Reader): Promise<readonly Company[]> {
  return keptForPublic(await listedRows(publicReader(ctx)), await publicFigureRows(ctx));
}

/** The slugs of the territory's active companies that began last. */
export async function youngestCompanies(ctx: Reader, count: number): Promise<string[]> {
  return youngestOf(await localRows(ctx), count).map(({ slug }) => slug);
}

const youngestOf = memoize((rows: readonly ListedRow[], count: number): ListedRow[] =>
  rows
    .filter((one) => one.activeUntil === null && companyKinds.includes(one.kind))
    .sort((a, b) => compareTexts(b.activeFrom ?? '', a.activeFrom ?? ''))
    .slice(0, count),
);

/** The latest public rounds of the companies that are based in the territory. Those of one date are by name. */
export const latestRounds = keptByArguments(async (ctx: Reader, day: string, count: number) => {
  const [rows, figures, perimeter] = await Promise.all([
    listedRows(ctx),
    publicFiguresById(ctx),
    countedPerimeter(ctx),
  ]);
  let latest: { readonly company: ListedRow; readonly fact: CompanyFact }[] = [];
  for (const company of rows)
    for (const fact of figures.get(company.id)?.facts.round ?? []) {
      const isOlder = fact.date <= (latest[count - 1]?.fact.date ?? '');
      if (isOlder || isYearTotal(fact) || earliestDay(fact.date) > day) continue;
      if (!isBasedHere(standingOf({ ...company, headcounts: [] }, perimeter))) continue;
      latest = [...latest, { company, fact }]
        .sort((a, b) => compareTexts(b.fact.date, a.fact.date))
        .slice(0, count);
    }
  return latest;
});

/** These companies, archived or not, without a cache. It is for the territory's team only, whatever the audience. */
export function companiesById(ctx: Reader, ids: readonly string[], audience: Audience): Promise<Company[]> {
  return readCompanies(ctx, ids, sql`true`, audience);
}

async function factsBySlug(
  ctx: Reader,
  slugs: readonly string[],
  audience: Audience,
  options?: { withdrawn: true },
): Promise<Map<string, FactsByType>> {
  if (slugs.length === 0) return new Map();
  const { db } = ctx;
  const isShown = audience === 'team' ? sql`true` : visibleTo(ctx, 'a');
  // The figures of a company that was merged into its buyer can no longer be told from the buyer's.
  const { rows } = await sql<{ slug: string; id: string; isBought: boolean }>`
    select asked.slug, a.id, asked.id <> a.id and register.holder(asked.id) <> a.id as "isBought"
    from register.actor as asked join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id)
    where asked.slug = any(${textList(slugs)}) and ${isShown} ${options ? sql`` : sql`and a.state = 'listed'`}`.execute(
    db,
  );
  const ids = rows.map((row) => row.id);
  const facts = await readFiguresAs({ db }, audience, ids, (read) => read.facts);
  return new Map(rows.map((row) => [row.slug, (!(options && row.isBought) && facts.get(row.id)) || noFacts]));
}

/** The public facts of these actors, of any territory, by slug. A merged slug gives its survivor's; one not listed is absent. */
export function publicFacts(
  ctx: Reader,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, FactsByType>> {
  return factsBySlug(ctx, slugs, 'public');
}

/** The same with the actors that left the directory, for a list that was published before. */
export function publicFactsEvenWithdrawn(
  ctx: Pick<Ctx, 'db'>,
  slugs: readonly string[],
): Promise<ReadonlyMap<string, FactsByType>> {
  return factsBySlug(ctx, slugs, 'public', { withdrawn: true });
}

/** By actor id, the public headcounts that are known only as a bracket. */
export async function publicBrackets(
  ctx: Reader,
  ids: readonly string[],
): Promise<Map<string, YearBracket[]>> {
  if (ids.length === 0) return new Map();
  return readFiguresAs(ctx, 'public', ids, ({ years }) => headcountBrackets(years));
}

/** The public facts of a few actors that a page presents each time. */
export const portraitFacts = cachedForActors({ actors: idsOfSlugs, load: publicFacts });

/** What decides whether a stored copy of an actor's figures may still be shown. */
export interface Confidentiality {
  /** What its confidential facts are about. Withdrawn ones count: withdrawing a fact does not publish it. */
  readonly confidential: readonly { readonly type: FactType; readonly date: string }[];
  readonly publicFacts: FactsByType;
}

/** By id, each actor of any territory that has had a confidential fact, headcount or turnover, itself or through a merge, even one that was undone. */
export async function readConfidentiality({ db }: Pick<Ctx, 'db'>): Promise<Map<string, Confidentiality>> {
  const { rows } = await sql<Pick<Confidentiality, 'confidential'> & { id: string; survivorId: string }>`
    with recursive held (id, type, date) as (
      select actor_id, type, date from register.company_fact where confidential
      union (${confidentialYearlyFigures})
      union
      select m.other, held.type, held.date from held join (
        select absorbed_id as id, survivor_id as other from register.merge
        union all select survivor_id, absorbed_id from register.merge) as m on m.id = held.id)
    select a.id, coalesce(a.survivor_id, a.id) as "survivorId",
      jsonb_agg(jsonb_build_object('type', held.type, 'date', held.date)) as confidential
    from held join register.actor as a on a.id = held.id group by a.id`.execute(db);
  if (rows.length === 0) return new Map();
  const facts = await readFacts({ db }, 'public', [...new Set(rows.map((row) => row.survivorId))]);
  return new Map(
    rows.map(({ id, survivorId, confidential }) => [
      id,
      { confidential, publicFacts: facts.get(survivorId) ?? noFacts },
    ]),
  );
}

/** One actor's facts, confidential ones included. */
export async function teamFacts(ctx: Pick<Ctx, 'db'>, slug: string): Promise<FactsByType> {
  return (await factsBySlug(ctx, [slug], 'team')).get(slug) ?? noFacts;
}

/** Whether this fact, withdrawn or not, was entered for the actor or for a profile merged into it. */
export async function isFactOf(db: ReadDb, id: string, actorId: string): Promise<boolean> {
  if (!isId(id)) return false;
  const { rows } = await sql`select 1 from register.company_fact
    where id = ${id}::uuid and register.survivor(actor_id) = ${actorId}::uuid`.execute(db);
  return rows.length > 0;
}

/** The sources that the form offers: those of this company's facts, then the register's. */
export async function factSources(ctx: Reader, actorId: string): Promise<ListedSource[]> {
  const { rows } = await sql<ListedSource>`
    select id, slug, title, publisher, url, published, licence, consulted_on as "readOn" from register.source
    where id in (select f.source_id from register.actor as a join register.company_fact as f on f.actor_id = a.id
      where a.id = ${actorId}::uuid or a.survivor_id = ${actorId}::uuid) order by title, slug`.execute(
    ctx.db,
  );
  const own = new Set(rows.map((row) => row.id));
  return [...rows, ...(await listedSources(ctx)).filter((one) => !own.has(one.id))];
}

/** Links each party to the one listed actor that has its name, if there is exactly one. */
export async function withListedParties(ctx: Reader, content: FactContent): Promise<FactContent> {
  const linked: Party[] = [];
  for (const party of content.parties) {
    const [actor, other] = await namedActors(ctx, party.name);
    linked.push(actor && !other ? { name: actor.name, slug: actor.slug } : party);
  }
  return { ...content, parties: linked };
}

/** The companies in whose public facts this actor is an investor, lender or buyer. */
export async function backedCompanies(ctx: Reader, slug: string): Promise<ActorName[]> {
  const { rows } = await sql<ActorName>`select distinct c.slug, c.name from register.actor as a
    join register.actor as m on m.id = a.id or m.survivor_id = a.id
    join register.company_fact_party as p on p.actor_id = m.id
    join register.standing_company_fact as f on f.id = p.fact_id and not f.confidential
    join register.actor as c on c.id = register.survivor(f.actor_id) and ${listedFor(ctx, 'c')}
    where a.slug = ${slug} order by c.name, c.slug`.execute(ctx.db);
  return rows;
}
