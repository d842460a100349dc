// The companies among which an owner selects.
import type { Ctx } from '#kit/context/ctx.ts';
import { findScope, listOrganisations, ownSites } from '#people/public.ts';
import { type Company, selectableCompanies } from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { type DataYears, dataYears } from '../metrics/years.rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** One list for each territory whose directory is here. */
export async function companiesOf(ctx: Reader, owner: Owner): Promise<(readonly Company[])[]> {
  const lists: (readonly Company[])[] = [];
  const moved = owner.kind === 'programme' ? await ownSites(ctx) : null;
  for (const { id, kind } of owner.kind === 'territory' ? [owner] : await listOrganisations(ctx)) {
    const territory = kind === 'territory' ? await findScope(ctx, 'territory', id) : null;
    if (territory && !moved?.get(id)) lists.push(await selectableCompanies({ ...ctx, territory }));
  }
  return lists;
}

export async function readDataYears(ctx: Reader, owner: Owner, today: string): Promise<DataYears> {
  return dataYears((await companiesOf(ctx, owner)).flat(), Number(today.slice(0, 4)));
}
