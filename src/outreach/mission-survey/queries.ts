import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { addressesByOrganisation } from '#people/public.ts';
import { companyAddressees } from '#register/public.ts';
import { delegatesOf, keysOf, type Mission } from '../core/model.rules.ts';
import { listingsOf } from '../missions/delegation.queries.ts';
import type { Answer, Respondent } from './rules.ts';

/** Each member of today's delegation, with its latest answer. */
export async function readRespondents({ db }: Pick<Ctx, 'db'>, mission: Mission): Promise<Respondent[]> {
  const { rows } = await sql<{ delegate: string; answer: Answer | null; at: Date }>`
    select delegate, answer, at from outreach.mission_answer where mission = ${mission.slug}
    order by revision desc nulls last, at desc`.execute(db);
  return delegatesOf(mission).map((one) => {
    const keys = keysOf(mission, one);
    const own = rows.filter((row) => keys.includes(row.delegate));
    return { ...one, answer: own[0]?.answer ?? null, askedAt: own.find((row) => !row.answer)?.at ?? null };
  });
}

export interface Recipient {
  readonly key: string;
  readonly name: string;
  readonly email: string;
  /** For a contact of the directory. */
  readonly companyId?: string;
}

/** Those who applied for the seat, or else the company's contacts. A territory does not write to another's contacts. */
export async function readRecipients(ctx: Ctx, mission: Mission): Promise<Recipient[]> {
  const { rows } = await sql<{ seat: string; applicant: string | null; email: string | null }>`
    select a.seat, a.organisation_id as applicant, a.contact_email as email
    from outreach.application as a join outreach.call as c on c.id = a.call_id
    where c.mission = ${mission.slug} and a.seat is not null`.execute(ctx.db);
  const applicants = await addressesByOrganisation(
    ctx,
    rows.flatMap((row) => row.applicant ?? []),
    ['beneficiary'],
  );
  const listings = await listingsOf(ctx, mission);
  const recipients: Recipient[] = [];
  for (const delegate of delegatesOf(mission)) {
    const { key, name } = delegate;
    const applied = rows
      .filter((row) => keysOf(mission, delegate).includes(row.seat))
      .flatMap((row) => applicants.get(row.applicant ?? '') ?? row.email ?? []);
    recipients.push(...[...new Set(applied)].map((email) => ({ key, name, email })));
    const listing = listings.get(key);
    if (applied.length > 0 || !listing || (mission.owner && mission.owner.id !== listing.territory.id))
      continue;
    const { id, territory } = listing;
    const contacts = (await companyAddressees({ db: ctx.db, territory }, [id], 'general')).get(id) ?? [];
    recipients.push(...contacts.map(({ email }) => ({ key, name, email, companyId: id })));
  }
  return recipients;
}
