// Accepting a request can give its author the company's pages.
import { readOnly } from '#kit/db/database.ts';
import type { Visit } from '#kit/http/visit.ts';
import { addressesOf, uninvitableAmong } from '#people/public.ts';
import { endRolesIn } from '#people/writes.ts';
import { type Guest, invitePeople } from '#register/community/companies/access.writes.ts';
import { companiesById } from '#register/community/companies/company.queries.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';
import { roleForNewcomer } from '#register/community/companies/people.rules.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import type { Submission } from './queries.ts';

interface Accepted {
  readonly submission: Submission;
  readonly actor: { readonly id: string } | null;
}

/** Leaves out those who already have access. Answers, by request, the id of the person who was invited. */
export async function inviteAuthors(
  { db: tx, at, acting }: Writer,
  visit: Visit,
  accepted: readonly Accepted[],
): Promise<Map<string, string | null>> {
  const ctx = { ...visit.ctx, db: readOnly(tx) };
  const companies = await companiesById(
    ctx,
    accepted.flatMap((one) => one.actor?.id ?? []),
  );
  const before = await readPeople(ctx, companies);
  const barred = await uninvitableAmong(
    { ...visit, ctx },
    accepted.map((one) => one.submission.email),
  );
  const byCompany = Map.groupBy(accepted, (one) => one.actor?.id);
  const guests = companies.flatMap((company): (Guest & Pick<Submission, 'id'>)[] => {
    const people = before.get(company.id) ?? [];
    const authors = new Map(
      byCompany.get(company.id)?.map(({ submission }) => [submission.email.toLowerCase(), submission]),
    );
    return [...authors]
      .filter(([email]) => !barred.includes(email) && !people.some((one) => one.email === email && one.role))
      .map(([email, { id, name }], rank) => ({
        id,
        company,
        name,
        email,
        role: rank === 0 ? roleForNewcomer(people) : 'company_member',
      }));
  });
  await invitePeople(tx, guests, { name: acting.organisationName, site: visit.site, at });
  const after = await readPeople(ctx, companies);
  return new Map(
    guests.map(({ id, company, email }) => [
      id,
      after.get(company.id)?.find((one) => one.email === email)?.personId ?? null,
    ]),
  );
}

/** Also for an author who was a contact before, and stays one. */
export async function withdrawInvitations(writer: Writer, undone: readonly Submission[]): Promise<void> {
  const ids = undone.flatMap((one) => one.undo?.invitedId ?? []);
  if (ids.length === 0) return;
  const addresses = await addressesOf({ db: readOnly(writer.db) }, ids);
  for (const { actor, undo } of undone) {
    const email = addresses.get(undo?.invitedId ?? '');
    if (!actor || !email) continue;
    const [company] = await companiesById(writer, [actor.id]);
    await endRolesIn(writer.db, email, company?.ids ?? [], writer.at);
  }
}
