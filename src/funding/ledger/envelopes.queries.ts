import { sql } from 'kysely';
import { correctedContent, withContent } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listOrganisations, type Organisation, roleFits } from '#people/public.ts';
import { type Call, type CallVersion, isPublished } from '../model/call.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import type { FundingTables } from '../model/tables.ts';

/** Every envelope, by axis then year: a programme has a few dozen. */
export async function readEnvelopes(ctx: Pick<Ctx, 'db'>): Promise<Envelope[]> {
  const db = ctx.db.withTables<FundingTables>();
  const rows = await db
    .selectFrom('funding.envelope as envelope')
    .selectAll()
    .select((row) =>
      row
        .selectFrom('funding.closing')
        .whereRef('envelope_id', '=', 'envelope.id')
        .select(({ fn }) => fn.max('through').as('last'))
        .as('closed'),
    )
    .select(correctedContent('funding/envelope', 'envelope.id').as('correction'))
    .orderBy('axis')
    .orderBy('year')
    .orderBy('slug')
    .execute();
  const managements = await db
    .selectFrom('funding.management')
    .selectAll()
    .orderBy('since')
    .orderBy('seq')
    .execute();
  const methods = await db.selectFrom('funding.payment_method').selectAll().orderBy('seq').execute();
  const names = new Map((await listOrganisations(ctx)).map((one) => [one.id, one.name]));
  const envelopes = rows.map((row) => withContent(row, row.correction));
  return envelopes.map(({ id, slug, name, axis, year, standing, ...row }) => ({
    id,
    slug,
    name,
    axis,
    year,
    standing,
    funder: {
      name: row.funder_name,
      siret: row.funder_siret,
      iban: methods.findLast((one) => one.envelope_id === id && one.iban)?.iban ?? row.iban,
    },
    paymentMethod: methods.findLast((one) => one.envelope_id === id)?.method ?? 'transfer',
    promised: { cents: row.promised_cents, day: row.promised_for },
    closedThrough: row.closed,
    managements: managements
      .filter((one) => one.envelope_id === id)
      .map(({ organisation_id: organisationId, since, act }) => ({
        organisationId,
        name: names.get(organisationId) ?? '',
        since,
        act,
      })),
  }));
}

export async function findEnvelope(ctx: Pick<Ctx, 'db'>, slug = ''): Promise<Envelope | null> {
  return (await readEnvelopes(ctx)).find((one) => one.slug === slug) ?? null;
}

const laterVersions = sql<CallVersion[]>`to_json(array(select one from (
  select version, title, purpose, opens_on as "opensOn", closes_on as "closesOn", rules, reason, at as "publishedAt"
  from funding.call_version where call_id = call.id order by version) as one))`;

const reportForm = sql<NonNullable<
  Call['reportForm']
> | null>`(select jsonb_build_object('questionnaire', questionnaire, 'measures', measures)
  from funding.report_form where call_id = call.id)`;

/** Every call in its last version, with its envelope, the latest first. */
export async function readCalls(ctx: Pick<Ctx, 'db'>): Promise<Call[]> {
  const rows = await ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.call as call')
    .select(['id', 'slug', 'title', 'purpose', 'rules', 'envelope_id'])
    .select(['opens_on as opensOn', 'closes_on as closesOn', 'at as publishedAt', laterVersions.as('later')])
    .select([reportForm.as('reportForm'), 'starting_grid as startingGrid'])
    .orderBy('opens_on', 'desc')
    .orderBy('slug')
    .execute();
  const envelopes = await readEnvelopes(ctx);
  return rows.flatMap(({ id, slug, envelope_id, later, reportForm, startingGrid, ...published }) => {
    // Imported awards answered no call here, so their envelope's axis decides.
    const isForAccelerators =
      published.rules.imported &&
      envelopes.some((one) => one.id === envelope_id && one.axis === 'acceleration');
    const purpose = isForAccelerators ? 'accelerator' : published.purpose;
    const first = { ...published, purpose, version: 1, reason: null };
    const versions = [first, ...later.map((one) => ({ ...one, publishedAt: new Date(one.publishedAt) }))];
    const last = versions.at(-1) ?? first;
    return envelopes
      .filter((one) => one.id === envelope_id)
      .map((envelope) => ({ ...last, id, slug, envelope, versions, reportForm, startingGrid }));
  });
}

/** Without those that hold imported awards. */
export async function publishedCalls(ctx: Pick<Ctx, 'db'>): Promise<Call[]> {
  return (await readCalls(ctx)).filter(isPublished);
}

export async function findCall(ctx: Pick<Ctx, 'db'>, slug = ''): Promise<Call | null> {
  return (await publishedCalls(ctx)).find((one) => one.slug === slug) ?? null;
}

/** The organisations to which an envelope may be entrusted. */
export async function whoMayManage(ctx: Pick<Ctx, 'db'>): Promise<Organisation[]> {
  return (await listOrganisations(ctx)).filter((one) => roleFits('fund_manager', one.kind));
}
