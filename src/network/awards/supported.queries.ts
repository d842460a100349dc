// The companies that accelerators supported, in whichever territory they are listed.

import { sql } from 'kysely';
import {
  type Award,
  type AwardSums,
  applicationPath,
  CompanyList,
  fundsAccelerator,
  legalUnitOf,
  sirenOf,
  startupsOf,
  sumAwards,
} from '#funding/public.ts';
import { cached } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { eachCompanyOnce } from '#outreach/public.ts';
import { activeMembers } from '../members/queries.ts';
import { yearOf } from '../model/member.rules.ts';
import type { Entry } from '../model/summary.rules.ts';
import { listedTotalRaised, minimumJobs } from '../model/totals.rules.ts';
import { acceleratorPath, type Support } from './published.rules.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;
type Row = Entry & Pick<Support, 'accelerator' | 'since'> & { readonly memberId: string };
type LinkedSupport = Support & { readonly url: string | null };

/** By accelerator's SIREN. A company that two territories list is there twice. */
export const supportsByAccelerator: (ctx: Reader) => Promise<ReadonlyMap<string, LinkedSupport[]>> = cached({
  dependsOn: ['network'],
  key: (ctx) => civilDay(ctx.now()),
  limit: 1,
  load: async (ctx) => {
    const { rows } = await sql<Row>`
      select link ->> 'siren' as accelerator, link ->> 'since' as since, member_id as "memberId", slug, name, siren,
        closed_in as "closedIn", jobs, job_brackets as "jobBrackets", raised, details - 'facts' as details
      from network.company, jsonb_array_elements(details -> 'supportedBy') as link
      where details -> 'supportedBy' is not null order by searched collate "C", member_id, slug, 1`.execute(
      ctx.db,
    );
    const members = new Map((await activeMembers(ctx)).map((one) => [one.id, one]));
    const year = yearOf(civilDay(ctx.now()));
    const supports = rows.flatMap((row): LinkedSupport | [] => {
      const { accelerator, name, siren, since, closedIn } = row;
      const member = members.get(row.memberId);
      if (!member) return [];
      return {
        accelerator,
        name,
        siren,
        since,
        closedIn,
        territory: member.name,
        territoryId: member.remoteId,
        url: member.url === null ? null : `${member.url.replace(/\/$/, '')}/acteurs/${row.slug}`,
        jobs: minimumJobs(row, year),
        raisedCents: listedTotalRaised(row),
      };
    });
    return Map.groupBy(supports, (one) => one.accelerator);
  },
});

export interface FundedAccelerator {
  readonly name: string;
  readonly path: string;
  readonly sums: AwardSums;
  /** How many companies its reports name, or the directories link to it. Null if there is none. */
  readonly companies: number | null;
}

/** In one set of books, the beneficiaries that answered a call for accelerators or supported a listed company. The largest first. */
export async function acceleratorsOf(ctx: Reader, awards: readonly Award[]): Promise<FundedAccelerator[]> {
  const supports = await supportsByAccelerator(ctx);
  const byUnit = Map.groupBy(
    awards.filter((one) => fundsAccelerator(one) || supports.has(sirenOf(one) ?? '')),
    legalUnitOf,
  );
  return [...byUnit.values()]
    .map((own): FundedAccelerator => {
      const last = present(own.at(-1), 'a group has an award');
      const siren = sirenOf(last);
      const named = new CompanyList(startupsOf(own));
      const linked = eachCompanyOnce(supports.get(siren ?? '') ?? []).filter(
        (one) => named.find(one).position === null,
      );
      return {
        name: last.beneficiary,
        path: siren ? acceleratorPath(siren) : applicationPath(last.id),
        sums: sumAwards(own),
        companies: named.companies.length + linked.length || null,
      };
    })
    .filter((one) => one.sums.count > 0)
    .sort((a, b) => Number(b.sums.committed - a.sums.committed));
}
