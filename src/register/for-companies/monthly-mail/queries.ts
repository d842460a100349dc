import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { companyRoles } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { mandatesInForce } from '#people/public.ts';
import { isClosedOn } from '#register/actors/core/closure.rules.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { companiesOf } from '#register/community/companies/company.queries.ts';
import type { CompanyReading } from '#register/community/companies/company.rules.ts';
import { asReadBy } from '#register/community/companies/reader.queries.ts';
import { type MonthlyLine, type MonthlySources, topics } from './rules.ts';

export async function mailingTerritories({ db }: Ctx): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`select territory_id as id from register.company_settings
    where content @> '{"mailsMonthly": true}'`.execute(db);
  return rows.map((row) => row.id);
}

export interface DuePerson {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly told: readonly string[];
}

/** Those who have a role in one of the territory's companies and were last checked a month ago or more, in the order of their ids. */
export async function duePeople(ctx: Ctx, afterId: string | undefined, limit: number): Promise<DuePerson[]> {
  const today = civilDay(ctx.now());
  const { rows } = await sql<DuePerson>`select p.id, p.name, p.email, coalesce(sent.told, '{}') as told
    from people.person as p left join register.monthly_mail as sent on sent.person_id = p.id and ${owned(ctx, 'sent')}
    where ${afterId ? sql`p.id > ${afterId}::uuid` : sql`true`} and p.email is not null
      and (sent.checked_on is null or sent.checked_on + interval '1 month' <= ${today}::date)
      and exists (select from people.mandate as m join register.actor as a on a.id = m.organisation_id
        where m.person_id = p.id and m.role = any(${companyRoles}::text[]) and ${owned(ctx, 'a')}
          and (m.ends_on is null or m.ends_on > ${today}::date))
    order by p.id limit ${limit}`.execute(ctx.db);
  return rows;
}

/** One for each of this person's companies in the territory that has not closed. */
export async function readingsOf(
  ctx: Ctx,
  person: DuePerson,
  lang: Lang,
  publicUrl: string,
): Promise<CompanyReading[]> {
  const mandates = await mandatesInForce(ctx, person.id);
  const viewer = { personId: person.id, name: person.name, acting: mandates[0] ?? null, mandates };
  const all = await companiesOf(ctx, viewer);
  const open = all.filter(
    (one) => one.territory.id === ctx.territory?.id && !isClosedOn(one.activeUntil, civilDay(ctx.now())),
  );
  return Promise.all(
    open.map(async (one) => ({ ctx, lang, site: { publicUrl }, ...(await asReadBy(ctx, viewer, one, all)) })),
  );
}

export async function readLines(reading: CompanyReading, sources: MonthlySources): Promise<MonthlyLine[]> {
  const lines: MonthlyLine[] = [];
  for (const topic of topics) {
    const items = (await Promise.all(sources[topic].map((source) => source(reading)))).flat();
    for (const item of offered(reading.ctx, items))
      if ((item.section === 'open' && !item.isRehearsal) || item.section === 'missing')
        lines.push({ ...item, topic, company: reading.company });
  }
  return lines;
}
