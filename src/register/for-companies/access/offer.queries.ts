import type { Ctx } from '#kit/context/ctx.ts';
import { companiesById } from '#register/community/companies/company.queries.ts';
import { readPeople } from '#register/community/companies/people.queries.ts';

/** Whether one of these companies of the territory has nobody who can open its own pages. */
export async function someLackAccess(ctx: Ctx, ids: readonly string[]): Promise<boolean> {
  const people = await readPeople(ctx, await companiesById(ctx, ids));
  return [...people.values()].some((own) => own.every(({ role }) => role === null));
}
