// The team's answer to a request for access, or to a proposed link between an applicant and a company.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { uninvitableAmong } from '#people/public.ts';
import { endRolesIn } from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { invitePeople } from '#register/community/companies/access.writes.ts';
import { linkApplicant } from '#register/community/companies/applicants.writes.ts';
import { companiesById } from '#register/community/companies/company.queries.ts';
import type { ListedCompany } from '#register/community/companies/company.rules.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';
import { type CompanyPerson, roleForNewcomer } from '#register/community/companies/people.rules.ts';
import { lockCompany } from '#register/community/companies/people.writes.ts';
import type { Proposal } from '#register/community/companies/requests.queries.ts';
import { answerAccessRequest } from '#register/community/companies/requests.writes.ts';
import { endAddresses, type FormerAddress } from '#register/community/contacts/access.writes.ts';

/** What undoes a decision. It holds no name or address, since an erasure does not reach it. */
export interface AccessReceipt extends Pick<Proposal, 'id' | 'organisationId' | 'actorId'> {
  /** Those who were given access, and the contacts that were added for them. */
  readonly personIds: readonly string[];
  readonly contactIds: readonly string[];
}

interface Answer {
  readonly isAccepted: boolean;
  /** For a link: whether the applicant's team is also invited. */
  readonly invites: boolean;
  readonly once: string;
}

type Refusal = 'NO_LONGER_WAITING';

const allowed = those(registerPermissions, 'actor.edit');
const subject = 'register/contacts';

async function peopleIn(tx: Tx, ctx: Ctx, company: ListedCompany): Promise<CompanyPerson[]> {
  return (await readPeople({ ...ctx, db: readOnly(tx) }, [company])).get(company.id) ?? [];
}

export async function answerProposal(
  visit: Visit,
  proposal: Proposal,
  { isAccepted, invites, once }: Answer,
): Promise<Result<AccessReceipt, Refusal | Repeated>> {
  const { ctx, site } = visit;
  const { id, organisationId, actorId } = proposal;
  const at = ctx.now();
  const company = found((await companiesById(ctx, [actorId]))[0]);
  return runAction<AccessReceipt, Refusal>(ctx, {
    allowed,
    once,
    events: { event: 'company_access.answered', subject },
    constraints: { applicant_linked_once: 'NO_LONGER_WAITING' },
    work: async (tx) => {
      await lockCompany(tx, company);
      if (organisationId)
        await linkApplicant(tx, { organisationId, actorId }, isAccepted ? 'confirmed' : 'refused', at);
      else if (!(await answerAccessRequest(tx, id, isAccepted ? 'accepted' : 'refused')))
        return refuse('NO_LONGER_WAITING');
      const before = await peopleIn(tx, ctx, company);
      const team = invites ? before.filter((one) => one.applicantIds.includes(organisationId ?? '')) : [];
      const wanted = isAccepted ? (organisationId ? team : [proposal]) : [];
      const barred = await uninvitableAmong(
        { ...visit, ctx: { db: readOnly(tx) } },
        wanted.flatMap((one) => one.email ?? []),
      );
      const guests = wanted
        .flatMap(({ name, email }) =>
          email === null || barred.includes(email) ? [] : [{ company, name, email }],
        )
        .filter(({ email }) => !before.some((one) => one.email === email && one.role !== null))
        .map((one, rank) => ({
          ...one,
          role: rank === 0 ? roleForNewcomer(before) : ('company_member' as const),
        }));
      await invitePeople(tx, guests, { name: company.territory.name, site, at });
      const invited = (await peopleIn(tx, ctx, company)).filter((one) =>
        guests.some(({ email }) => email === one.email),
      );
      const added = invited.filter(({ contactId }) => !before.some((one) => one.contactId === contactId));
      return ok({
        id,
        organisationId,
        actorId,
        personIds: invited.flatMap((one) => one.personId ?? []),
        contactIds: added.flatMap((one) => one.contactId ?? []),
      });
    },
  });
}

/** The proposal waits again, and those who were let in lose their access. */
export async function reopenProposal(ctx: Ctx, receipt: AccessReceipt): Promise<Result<null, never>> {
  const { id, organisationId, actorId, personIds, contactIds } = receipt;
  const at = ctx.now();
  const [company] = await companiesById(ctx, [actorId]);
  return runAction<null, never>(ctx, {
    allowed,
    once: null,
    events: { event: 'company_access.reopened', subject },
    work: async (tx) => {
      if (company) await lockCompany(tx, company);
      for (const { personId, email } of company ? await peopleIn(tx, ctx, company) : [])
        if (email && personIds.includes(personId ?? '')) await endRolesIn(tx, email, company?.ids ?? [], at);
      const { rows } =
        await sql<FormerAddress>`update register.contact set deletion_id = id, deleted_at = ${at}
        where id = any(${contactIds}::uuid[]) and deleted_at is null returning id as "contactId", actor_id as "actorId", email`.execute(
          tx,
        );
      await endAddresses(tx, rows, { at, data: ctx.data });
      if (organisationId) await linkApplicant(tx, { organisationId, actorId }, 'proposed', at);
      else
        await sql`update register.access_request as r set state = 'waiting' where id = ${id} and not exists (
          select from register.access_request where actor_id = r.actor_id and email = r.email and state = 'waiting')`.execute(
          tx,
        );
      return ok(null);
    },
  });
}
