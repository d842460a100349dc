import { sql } from 'kysely';
import { correctionDates } from '#evidence/public.ts';
import { lastEventAt } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';

const awardEvents = [
  'application.awarded',
  'award.imported',
  'award.accepted',
  'award.amended',
  'award.reduced',
  'award.declined',
  'award.lapsed',
  'award.reopened',
  'report.waived',
  'report.required',
];

const envelopeEvents = ['envelope.entrusted', 'envelope.payment_method_changed', 'period.closed'];

/** An award changes with its decisions, its entries and its accepted reports. Accounts, valuations and exchanges are private. */
export async function awardChanges({ db }: Pick<Ctx, 'db'>): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/financements/dossiers/' || id as path, max(at) as "changedAt" from (
      select d.application_id as id, greatest(d.at, ${lastEventAt('funding/application', 'd.application_id', awardEvents)}) as at
      from funding.decision as d where d.outcome = 'awarded'
      union all select award_id, at from funding.entry where award_id is not null
      union all select r.application_id, review.at from funding.report as r
      join funding.report_review as review on review.report_id = r.id where review.outcome = 'accepted'
    ) as change group by id`.execute(db);
  return rows;
}

/** An envelope changes with its ledger, its management and its published calls. */
export async function envelopeChanges({ db }: Pick<Ctx, 'db'>): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/financements/enveloppes/' || e.slug as path, greatest(e.at,
      (select max(at) from funding.entry where e.id in (envelope_id, counterpart_id)),
      (select max(greatest(c.at, v.at)) from funding.call as c
        left join funding.call_version as v on v.call_id = c.id where c.envelope_id = e.id),
      ${lastEventAt('funding/envelope', 'e.id', envelopeEvents)}) as "changedAt"
    from funding.envelope as e
    union all ${correctionDates('/financements/enveloppes/')}`.execute(db);
  return rows;
}
