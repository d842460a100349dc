import { randomUUID } from 'node:crypto';
import { sql } from 'kysely';
import { applicationsById } from '#funding/applications/queries.ts';
import { proposeTerms } from '#funding/applications/request.actions.ts';
import { acceptAward, awardApplication } from '#funding/awards/award.actions.ts';
import { fileReport } from '#funding/awards/reports.actions.ts';
import { reviewReport } from '#funding/awards/review.actions.ts';
import { type Fields, played, Stage } from '#funding/example/example.ts';
import type { Application } from '#funding/model/application.rules.ts';
import { approveOrder, confirmPayment, prepareOrder, voidOrder } from '#funding/payments/orders.actions.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Fault } from '#kit/http/form.ts';
import { fictitiousIban } from '../harness/fictitious-numbers.ts';
import { runSealed } from './some-books.ts';

/** From the filing to the payment of a single tranche. */
export const course = ['propose', 'award', 'accept', 'report', 'review', 'order', 'approve', 'pay'] as const;
export type Verb = (typeof course)[number] | 'void';
type Verbs = Record<
  Verb,
  (seen: Application, more?: Fields, once?: string) => Promise<Result<unknown, Fault>>
>;

/** Applications of so many euros to a call of the rehearsal: each of a legal unit of its own, unless `siret` names one for all. */
export async function fileCrowd(
  ctx: Ctx,
  count: number,
  {
    euros = 10,
    call = 'premiers-tickets-repetition',
    siret = null as string | null,
    /** Euros of de minimis aid received elsewhere. */
    declared = null as number | null,
  } = {},
): Promise<string[]> {
  const filing = sql<{ id: string }>`
    insert into funding.application
    select gen_random_uuid(), id, (select organisation_id from people.mandate where id = ${exampleId('mandate/beneficiary-1')}), 'Foule (fictive)',
      coalesce(${siret}, lpad((1000 + n + (select count(*) from funding.application))::text, 9, '0') || '00000'), 'Territoire 1 (fictif)',
      'Essai', '', 0, 'loan', ${euros * 100}, ${euros * 300}, '[]', ${declared && declared * 100}, opens_on, now()
    from funding.call, generate_series(1, ${count}::integer) as n where slug = ${call} returning id`;
  return (await runSealed(ctx, filing)).map((one) => one.id);
}

/** The very actions that the forms call, by the people who may, messages included. Each takes the application as a page showed it. */
export async function crowdVerbs(ctx: Ctx): Promise<Verbs> {
  const stage = new Stage(ctx);
  const hand = async (who: string) => ({ ...(await stage.hand(who)), publicUrl: 'http://localhost' });
  const [manager, operator, applicant] = [
    await hand('fund-manager'),
    await hand('operator'),
    await hand('beneficiary-1'),
  ];
  const [day, act, later] = [manager.today, 'Essai', stage.day(720)];
  const verb =
    (
      action: (seen: Application, sent: ReturnType<Stage['sent']>) => Promise<Result<unknown, Fault>>,
      says: (seen: Application) => Fields,
    ): Verbs[Verb] =>
    (seen, more = {}, once = randomUUID()) =>
      action(seen, { ...stage.sent({ ...says(seen), ...more }), once });
  const amount = (seen: Application) => `${seen.askedCents / 100n}`;
  const orderOf = (award: Application) => ({
    award,
    id: award.entries.findLast((one) => one.kind === 'order')?.id ?? '',
  });
  return {
    propose: verb(proposeTerms.bind(null, manager), (seen) => ({
      ...{ met0: 'yes', met1: 'yes', finalReportOn: later },
      ...{ interestRate: '0 %', repaidBy: later, repayment: act },
      ...{ 'tranche-1-amount': amount(seen), 'tranche-1-day': day, 'tranche-1-condition': act },
    })),
    award: verb(awardApplication.bind(null, manager), (seen) => ({
      seen: `${seen.proposal?.id}`,
      act,
      reasons: act,
    })),
    accept: verb(acceptAward.bind(null, applicant), (seen) => ({
      iban: fictitiousIban(Number(seen.siret?.slice(0, 9))),
      attests: 'yes',
    })),
    report: verb(fileReport.bind(null, applicant), () => ({ kind: 'tranche', said: act })),
    review: verb(reviewReport.bind(null, manager), (seen) => ({
      seen: `${seen.reports.at(-1)?.id}`,
      outcome: 'accepted',
      reasons: act,
      amount: amount(seen),
    })),
    order: verb(
      (seen, sent) => prepareOrder(manager, seen, `${seen.proposal?.tranches[0]?.id}`, sent),
      (seen) => ({ seen: `${seen.askedCents}` }),
    ),
    approve: verb(
      (seen, sent) => approveOrder(operator, orderOf(seen), sent),
      (seen) => ({ seen: `${seen.accounts.at(-1)?.id}`, unsigned: 'yes' }),
    ),
    pay: verb(
      (seen, sent) => confirmPayment(operator, orderOf(seen), sent),
      () => ({ day, bankReference: 'FICTIF' }),
    ),
    void: verb(
      (seen, sent) => voidOrder(operator, orderOf(seen), sent),
      () => ({ act }),
    ),
  };
}

/** Takes applications just filed through the course, all at once, up to that verb and without it. Answers them as they then are. */
export async function readyTo(
  ctx: Ctx,
  verb: (typeof course)[number],
  ids: readonly string[],
): Promise<Application[]> {
  const verbs = await crowdVerbs(ctx);
  for (const step of course.slice(0, course.indexOf(verb)))
    await Promise.all(
      (await applicationsById(ctx, ids)).map(async (seen) => played(await verbs[step](seen))),
    );
  return applicationsById(ctx, ids);
}

/** What became of each: `done`, or its first refusal. */
export async function codesOf(acts: readonly Promise<Result<unknown, Fault>>[]): Promise<string[]> {
  return (await Promise.all(acts)).map((one) => (one.ok ? 'done' : `${one.refusals[0]?.code}`));
}
