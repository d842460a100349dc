import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ChosenCompany } from '#kit/http/label-results.ts';
import type { ListedEmployer } from '#register/public.ts';
import { entryColumns } from '../members/directory.queries.ts';
import { entryHeadcounts, type ListedEntry, organisationOf } from '../model/directory.rules.ts';
import { membersIn } from './network.rules.ts';
import { readNetwork } from './queries.ts';

type Remote = ListedEmployer & { readonly site: string | null };

/** How the network's other sites list these companies: by SIREN, or by the address of a profile that has none. */
export async function employersElsewhere(
  ctx: Ctx,
  asked: readonly ChosenCompany[],
): Promise<Map<string, Remote[]>> {
  const sirens = asked.flatMap((one) => one.siren ?? []);
  const slugs = asked.flatMap((one) => (one.siren ? [] : (one.url?.split('/').at(-1) ?? [])));
  if (sirens.length + slugs.length === 0) return new Map();
  const members = membersIn(await readNetwork(ctx)).filter((one) => one.kind === 'instance');
  if (members.length === 0) return new Map();
  const sites = new Map(members.map((one) => [one.id, one.url]));
  const listed = sql`select member_id, ${entryColumns} from network.company where member_id = any(${[...sites.keys()]}::uuid[])`;
  const { rows } = await sql<ListedEntry & { member_id: string }>`
    ${listed} and is_company and siren is not null and siren collate "C" = any(${sirens}::text[])
    union ${listed} and slug = any(${slugs}::text[]) order by member_id, slug`.execute(ctx.db);
  const found = rows.map((row) => ({
    ...organisationOf(row),
    name: row.name,
    isCompany: row.isCompany,
    headcounts: entryHeadcounts(row),
    isListed: true,
    site: sites.get(row.member_id) ?? null,
  }));
  return Map.groupBy(found, (one) => one.siren ?? `${one.site}/acteurs/${one.slug}`);
}
