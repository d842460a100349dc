import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { shownLinks } from '#register/actors/actors/links.queries.ts';
import { type FigureLine, readFigureLines } from '#register/actors/company-facts/lines.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { type OwnFigureGroup, ownFigureGroups } from '#register/actors/figures/data/choices.rules.ts';
import type { CompanyFact, FactsByType } from '#register/actors/figures/data/fact.rules.ts';
import { readFacts } from '#register/actors/figures/data/figures.queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { readGroupChoices, storedFigures } from '#register/actors/publishing/queries.ts';
import type { AskedChange, CorrectedField } from '#register/actors/updates/corrections.rules.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { type FigureState, stateOf } from './rules.ts';

type Company = Pick<ListedCompany, 'id' | 'ids'>;

export interface Founder {
  readonly id: string;
  readonly name: string;
  readonly jobTitle: string | null;
}

/** What a company added to its public page. */
export interface OwnAdditions {
  readonly links: readonly string[];
  readonly founders: readonly Founder[];
}

export async function readOwnAdditions(db: ReadDb, slug: string): Promise<OwnAdditions> {
  const { rows } = await sql<OwnAdditions>`select ${shownLinks(sql`a.id`)} as links, (
      select coalesce(jsonb_agg(jsonb_build_object('id', c.id, 'name', c.name, 'jobTitle', c.job_title) order by c.name, c.id), '[]')
      from register.contact as c
      where c.actor_id = any(array(select id from register.actor where survivor_id = a.id and register.holder(id) = a.id) || a.id)
        and c.founder_name = c.name and c.deleted_at is null) as founders
    from register.actor as a where a.slug = ${slug}`.execute(db);
  return rows[0] ?? { links: [], founders: [] };
}

const fromAccounts = ({ ids }: Company) => sql`c.proof = 'account' and c.actor_id = any(${ids}::uuid[])`;

export type WaitingChange = AskedChange & { readonly correctionId: string };

/** What the company's people sent from their accounts and the team has not answered, oldest first. */
export async function waitingChanges(db: ReadDb, company: Company): Promise<WaitingChange[]> {
  const { rows } = await sql<WaitingChange>`select k.id as "correctionId", f.field, f.item, f.before, f.after
    from register.claim as c join register.correction as k on k.claim_id = c.id
    join register.correction_field as f on f.correction_id = k.id
    where ${fromAccounts(company)} and not exists (select from register.correction_answer where correction_id = k.id)
    order by k.rank, f.field`.execute(db);
  return rows;
}

/** A confirmation that the page is right, or a request to leave the directory. */
export interface ListingRequest {
  readonly id: string;
  readonly kind: 'confirms' | 'withdraws';
}

export async function waitingListingRequests(db: ReadDb, company: Company): Promise<ListingRequest[]> {
  const { rows } = await sql<ListingRequest>`select k.id, k.kind
    from register.claim as c join register.correction as k on k.claim_id = c.id
    where ${fromAccounts(company)} and k.kind <> 'corrects'
      and not exists (select from register.correction_answer where correction_id = k.id) order by k.rank`.execute(
    db,
  );
  return rows;
}

export interface RefusedChange {
  readonly field: CorrectedField | ListingRequest['kind'];
  readonly reason: string;
}

/** What the team refused of the company's last edit. */
export async function refusedChanges(db: ReadDb, company: Company): Promise<RefusedChange[]> {
  const { rows } =
    await sql<RefusedChange>`select case when asked.kind = 'corrects' then n.field else asked.kind end as field, n.reason
    from register.correction_answer as n join people.mandate as m on m.id = n.mandate_id
    join register.correction as asked on asked.id = n.correction_id
    where n.answer = 'refused' and m.organisation_id <> all(${company.ids}::uuid[]) and n.correction_id = (
      select k.id from register.claim as c join register.correction as k on k.claim_id = c.id
      where ${fromAccounts(company)} order by k.rank desc limit 1)
    order by n.field`.execute(db);
  return rows;
}

export type SentLogo = StoredLogo & { readonly id: string; readonly state: 'waiting' | 'refused' };

/** The logos that wait, and those that were refused since the logo last changed. Latest first. */
export async function sentLogos(db: ReadDb, company: Company): Promise<SentLogo[]> {
  const { rows } = await sql<SentLogo>`select c.id, p.sha256, p.icon, coalesce(n.answer, 'waiting') as state
    from register.claim as c join register.logo_proposal as p on p.claim_id = c.id
    left join register.logo_answer as n on n.claim_id = c.id
    where ${fromAccounts(company)} and (n.answer is null or (n.answer = 'refused'
      and not exists (select from register.logo where actor_id = any(${company.ids}::uuid[]) and at >= n.at)))
    order by n.answer is null desc, p.at desc, c.id desc`.execute(db);
  return rows;
}

export interface OwnFigures {
  readonly group: OwnFigureGroup;
  /** Null while the group has no figure and the company has not chosen. */
  readonly state: FigureState | null;
  /** The last few public ones. */
  readonly facts: readonly CompanyFact[];
  /** The figures of other indicators in this group that it has not hidden, such as its local jobs. */
  readonly others: readonly FigureLine[];
  /** What the company hid, and so would publish. */
  readonly hidden: readonly FigureLine[];
}

/** The last three turnovers, headcounts or rounds. */
export function latestFacts(facts: FactsByType | undefined, group: OwnFigureGroup): CompanyFact[] {
  const types = { accounts: 'turnover', headcount: 'headcount', funding: 'round' } as const;
  return facts?.[types[group]].slice(-3) ?? [];
}

/** Without what the team hid. */
export async function readOwnFigures(ctx: Reader, { id }: Company, lang: Lang): Promise<OwnFigures[]> {
  const stored = (await storedFigures(ctx, [id])).filter((one) => one.stands && one.hiddenBy !== 'team');
  const facts = (await readFacts(ctx, 'public', [id])).get(id);
  const choices = await readGroupChoices(ctx.db, id);
  const hiddenIds = stored.filter((one) => one.hiddenBy === 'company').map((one) => one.id);
  const lines = await readFigureLines(ctx.db, hiddenIds, lang);
  const otherIds = stored
    .filter((one) => one.type === null && one.hiddenBy === null && one.group === 'headcount')
    .map((one) => one.id);
  const others = await readFigureLines(ctx.db, otherIds, lang);
  return ownFigureGroups.map((group) => {
    const own = stored.filter((one) => one.group === group);
    const ids = new Set(own.map((one) => one.id));
    const state = stateOf(own, choices[group] ?? null);
    return {
      group,
      state,
      facts: latestFacts(facts, group),
      others: others.filter((line) => ids.has(line.id)),
      hidden: lines.filter((line) => ids.has(line.id)),
    };
  });
}
