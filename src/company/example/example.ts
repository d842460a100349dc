import { sql } from 'kysely';
import { eventRows } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findMandate } from '#people/public.ts';
import { enterOrganisation, enterPerson, entrustMandate } from '#people/writes.ts';
import { companiesById } from '#register/public.ts';

const people = [
  { key: 'company-manager', name: 'Fondatrice 1 (fictif)', role: 'company_manager' },
  { key: 'company-member', name: 'Salarié 1 (fictif)', role: 'company_member' },
] as const;

/** Two fictitious people of a fictitious company. An example that somebody has already signed in to is left as it is. */
export async function loadCompanyExample(ctx: Ctx): Promise<number> {
  const [company] = await companiesById(ctx, [exampleId('actor/lumivane-fictive')]);
  const used = await sql`select from ${eventRows('session.opened')} as sessions limit 1`.execute(ctx.db);
  const lead = await findMandate(ctx, exampleId('mandate/territory-lead'));
  const loaded = await findMandate(ctx, exampleId('mandate/company-manager'));
  if (!company || !lead || loaded || used.rows.length > 0) return 0;
  const { id, name } = company;
  const at = ctx.now();
  await record(ctx, { event: 'example.loaded', subject: 'company/example' }, async (tx) => {
    await enterOrganisation(tx, { slug: `entreprise-${id}`, name, kind: 'company' }, at, id);
    for (const { key, name, role } of people) {
      const person = { name, email: `${key}@exemple.invalid`, standing: 'fictitious' } as const;
      const personId = await enterPerson(tx, person, at, exampleId(`person/${key}`));
      const mandate = { personId, organisationId: id, role, startsOn: lead.startsOn, grantedBy: lead.id };
      await entrustMandate(tx, mandate, at, exampleId(`mandate/${key}`));
    }
    return ok(null);
  });
  return people.length;
}
