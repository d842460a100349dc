// Reads applications from their tables.

import { type Expression, type RawBuilder, sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { prepared } from '#kit/db/connection.ts';
import { idArray } from '#kit/db/parameters.ts';
import { readCalls } from '../ledger/envelopes.queries.ts';
import { applyAmendments, type StoredAmendment } from '../model/amendment.rules.ts';
import {
  type Application,
  type Holder,
  type Proposal,
  revivedStatements,
  type StoredCorrection,
} from '../model/application.rules.ts';
import { type Call, callAt } from '../model/call.rules.ts';
import type { Approval } from '../model/order.rules.ts';
import type { FundingTables } from '../model/tables.ts';
import { all, followUpColumns, one, termsColumns } from './follow-up.queries.ts';

type Sequel = Pick<
  Application,
  | 'version'
  | 'proposal'
  | 'lapsedTerms'
  | 'decision'
  | 'withdrawnRefusals'
  | 'agreedOn'
  | 'signedCopies'
  | 'signedSlots'
  | 'accounts'
  | 'reports'
  | 'valuations'
  | 'entries'
  | 'deMinimisCheck'
  | 'deMinimisBasis'
  | 'amendments'
  | 'recoveries'
  | 'insolvency'
  | 'reportWaiver'
  | 'reopenings'
  | 'remindedOn'
> &
  Partial<Holder>;

/** As the database answers it. Each amendment brings the first holder. */
type StoredSequel = Omit<Sequel, 'amendments' | 'version' | 'lapsedTerms'> & {
  readonly corrected: readonly [version: number, lapsedTerms: number];
  readonly amendments: readonly (StoredAmendment & { readonly applicant: Holder })[];
};

type SequelRow = StoredSequel & { readonly asked: string; readonly isPartial: boolean };

const its = 'where application_id = asked';

const columns = `
  (select json_build_array(coalesce(max(version), 1), coalesce(max((content ->> 'lapsedTerms')::integer), 0))
    from funding.application_version ${its}) as corrected,
  ${one(`select ${termsColumns} from funding.proposal ${its}
    and not exists (select from funding.amendment where proposal_id = proposal.id) order by version desc limit 1`)} as proposal,
  ${one(`select on_day as day, outcome, act, reasons, vote from funding.standing_decision ${its}`)} as decision,
  (select on_day from funding.agreement ${its}) as "agreedOn",
  ${all(`select number, on_day as day, at,
      ${all(`select outcome, reasons, on_day as day from funding.signed_copy_review ${its} and number = copy.number order by rank`)} as reviews
    from funding.signed_copy as copy ${its} order by number`)} as "signedCopies",
  to_json(array(select distinct slot from evidence.piece where subject = 'funding/application/' || asked
    and (slot = 'agree' or slot in (select proposal_id::text from funding.amendment ${its})) order by slot)) as "signedSlots",
  ${all(`select on_day as day, id, iban, holder, details, given_by as "givenBy" from funding.bank_account ${its} order by seq`)} as accounts,
  ${one(`select on_day as day, reason, highest_cents as "highestCents", counted_cents as "countedCents"
    from funding.de_minimis_check ${its} order by seq desc limit 1`)} as "deMinimisCheck",
  ${one(`select on_day as day, reason, added, excluded, regime, instrument, face_cents as "faceCents", equivalent_cents as "equivalentCents"
    from funding.de_minimis_basis ${its} order by seq desc limit 1`)} as "deMinimisBasis",
  ${all(`select on_day as day, cents, method from funding.valuation ${its} order by on_day, seq`)} as valuations,
  ${all(`select id, kind, said, results, replies, on_day as day, tranche_id as "trancheId", spent_cents as "spentCents", costs, startups,
      (select on_day from funding.report_waiver where reopened_report_id = report.id) as "reopenedOn",
      ${all(`select version, rejections, reasons, entry_key as "entryKey", recovery_id as "recoveryId", on_day as day, at
        from funding.cost_review where report_id = report.id order by version`)} as "costReviews",
      ${all(`select label, currency, amount::text, rate::text, on_day as day, cents
        from funding.foreign_receipt where report_id = report.id order by rank`)} as "foreignReceipts",
      ${one('select outcome, reasons, on_day as day from funding.report_review where report_id = report.id')} as review
    from funding.report ${its} order by seq`)} as reports,
  ${all(`select id, seq, key, kind, cents, act, resolves, reverses, at, on_day as day, envelope_id as "envelopeId",
      counterpart_id as "counterpartId", award_id as "awardId", tranche_id as "trancheId", bank_reference as "bankReference",
      person_id as "personId", (select id from funding.entry as other where other.reverses = entry.id) as "reversedBy"
    from funding.entry where award_id = asked order by seq`)} as entries,
  ${one(`select reasons, on_day as day from funding.report_waiver
    where seq = (select max(seq) from funding.report_waiver ${its}) and reasons is not null`)} as "reportWaiver",
  ${all(`select reopening_reasons as reasons, on_day as day, yearly_report_on as "yearlyReportOn", terms_version as "termsVersion"
    from funding.report_waiver ${its}
    and reopening_reasons is not null order by seq`)} as reopenings,
  (select max(on_day) from funding.reminder ${its} and about like 'manual/%') as "remindedOn",
  ${one(`select published_on as "publishedOn", declared_on as "declaredOn"
    from funding.insolvency where application_id = asked order by seq desc limit 1`)} as insolvency`;

const withdrawnRefusals = all(`select reasons, on_day as day,
    ${one(`select act, reasons, on_day as day from funding.decision ${its} and round = withdrawal.round`)} as refusal
  from funding.refusal_withdrawal as withdrawal ${its} order by round`);

const allColumns = sql.raw(
  `${columns}, ${followUpColumns}, ${withdrawnRefusals} as "withdrawnRefusals", false as "isPartial"`,
);
/** Few applications have an amendment, a recovery or a withdrawn refusal, and PostgreSQL would start every subquery of those columns all the same. */
const usualColumns =
  sql.raw(`${columns}, '[]'::json as amendments, '[]'::json as recoveries, '[]'::json as "withdrawnRefusals",
  exists (select from funding.amendment ${its} offset 0) or exists (select from funding.recovery ${its} offset 0)
    or exists (select from funding.refusal_withdrawal ${its} offset 0) as "isPartial"`);

/** The answer for more applications would take several times their memory. */
const sequelsByStatement = 1000;

/** All that followed the filing of these applications. Each is read in one statement, so at one instant. */
export async function readSequels(
  ctx: Pick<Ctx, 'db'>,
  ids: readonly string[],
): Promise<(id: string) => Sequel> {
  const read = async (selected: RawBuilder<unknown>, wanted: readonly string[]): Promise<SequelRow[]> => {
    const statement = sql<SequelRow>`${prepared} select asked, ${selected} from unnest(${idArray(wanted)}) as asked`;
    return wanted.length === 0 ? [] : (await statement.execute(ctx.db)).rows;
  };
  const sequels = new Map<string, Sequel>();
  for (let from = 0; from < ids.length; from += sequelsByStatement) {
    const usual = await read(usualColumns, ids.slice(from, from + sequelsByStatement));
    const partial = usual.filter((row) => row.isPartial).map((row) => row.asked);
    const rows = [...usual.filter((row) => !row.isPartial), ...(await read(allColumns, partial))];
    for (const { asked, isPartial: _, ...sequel } of rows) sequels.set(asked, revived(sequel));
  }
  return (id) => present(sequels.get(id), 'its sequel was asked for');
}

/** JSON has neither big integers nor moments. An amount has fifteen digits at most, which a number holds exactly. */
function revived({
  corrected: [version, lapsedTerms],
  proposal: last,
  valuations,
  reports,
  entries,
  recoveries,
  amendments,
  deMinimisCheck,
  ...rest
}: StoredSequel): Sequel {
  const proposal = last && last.version > lapsedTerms ? last : null;
  const exact = (cents: bigint | null) => (cents === null ? null : BigInt(cents));
  const priced = <Row extends { cents: bigint | null }>(row: Row): Row => ({
    ...row,
    cents: exact(row.cents),
  });
  const terms = (row: Proposal): Proposal => ({
    ...priced(row),
    yearlyReportOn:
      rest.reopenings.find(({ termsVersion }) => row.version <= (termsVersion ?? 0))?.yearlyReportOn ??
      row.yearlyReportOn,
    partners: row.partners.map(priced),
    tranches: row.tranches.map(priced),
  });
  const holder = (row: Holder): Holder => ({ ...row, deMinimisCents: exact(row.deMinimisCents) });
  const amended =
    proposal &&
    amendments[0] &&
    applyAmendments(
      { terms: terms(proposal), holder: holder(amendments[0].applicant) },
      amendments
        .map(({ applicant: _, ...row }) => ({ ...row, terms: terms(row.terms), holder: holder(row.holder) }))
        .sort((a, b) => a.terms.version - b.terms.version),
      new Set([...reports, ...entries.filter((row) => row.kind === 'order')].map((row) => row.trancheId)),
    );
  return {
    ...rest,
    version,
    lapsedTerms,
    deMinimisCheck: deMinimisCheck && {
      ...deMinimisCheck,
      highestCents: BigInt(deMinimisCheck.highestCents),
      countedCents: BigInt(deMinimisCheck.countedCents),
    },
    ...(amended ?? { proposal: proposal && terms(proposal), amendments: [] }),
    recoveries: recoveries.map((row) => ({
      ...priced(row),
      overpaidCents: exact(row.overpaidCents),
      claims: row.claims.map(priced),
    })),
    valuations: valuations.map(priced),
    reports: reports.map((row) => ({
      ...row,
      kind: row.reopenedOn ? 'progress' : row.kind,
      spentCents: exact(row.spentCents),
      foreignReceipts: row.foreignReceipts.map(priced),
    })),
    entries: entries.map((row) => ({ ...priced(row), seq: BigInt(row.seq), at: new Date(row.at) })),
  };
}

/** The organisation that holds the row `application` today. */
export const holderId = sql`coalesce(funding.amended_organisation(application.id), application.organisation_id)`;
const organisationName = sql<string>`(select name from people.organisation where id = (select ${holderId}))`;
const departingTeam = sql<string[]>`to_json(array(
  select person_id from people.mandate where organisation_id = (select ${holderId}) and ends_on >= application.on_day))`;

const lastCorrection = sql.raw<{ content: StoredCorrection } | null>(
  one(
    'select content from funding.application_version where application_id = application.id order by version desc limit 1',
  ),
);
const correctedAt = sql<Date | null>`(select max(at) from funding.application_version where application_id = application.id)`;
const revisedAt = sql<Date | null>`(select max(at) from funding.application_version
  where application_id = application.id and content -> 'namesCompany' is null)`;
const openRequests = sql.raw<Application['openRequests']>(
  all(
    `select reason, state, due from funding.request where application_id = application.id and state <> 'resolved' order by number`,
  ),
);

/** In the order they were filed. */
export async function readApplications(
  ctx: Pick<Ctx, 'db'>,
  where: (calls: readonly Call[]) => Expression<boolean>,
  knownCalls?: readonly Call[],
): Promise<Application[]> {
  const calls = knownCalls ?? (await readCalls(ctx));
  const rows = await ctx.db
    .withTables<FundingTables>()
    .selectFrom('funding.application as application')
    .select(['id', 'call_id', 'beneficiary', 'siret', 'territory', 'title', 'description', 'track'])
    .select(['country', 'registration', 'serial', 'linked_sirens as linkedSirens'])
    .select(['instrument', 'answers', 'organisation_id as organisationId', 'on_day as filedOn'])
    .select(['asked_cents as askedCents', 'cost_cents as costCents', 'de_minimis_cents as deMinimisCents'])
    .select([organisationName.as('organisationName'), departingTeam.as('departingTeam')])
    .select([
      'call_version',
      'replies',
      'at as filedAt',
      lastCorrection.as('correction'),
      correctedAt.as('correctedAt'),
      revisedAt.as('revisedAt'),
      openRequests.as('openRequests'),
    ])
    .where(where(calls))
    .orderBy('on_day')
    .orderBy('id')
    .execute();
  if (rows.length === 0) return [];
  const sequelOf = await readSequels(
    ctx,
    rows.map((row) => row.id),
  );
  return rows.flatMap(({ call_id, call_version, correction, ...row }) =>
    calls
      .filter((one) => one.id === call_id)
      .map((call) => ({
        ...row,
        ...(correction && revivedStatements(correction.content)),
        call: callAt(call, call_version),
        ...sequelOf(row.id),
      })),
  );
}

const certificate = sql.raw(
  one(`select version, on_day as day,
      ${one(`select version, number, issued_on as "issuedOn", rejected_on as "rejectedOn", reason
        from funding.payment_mandate where order_id = asked order by version desc limit 1`)} as mandate
    from funding.certificate where order_id = asked order by version desc limit 1`),
);

const formerFiles = sql`select former_file_id from funding.resending where order_id = asked`;

/** The approvals of the orders of these awards, by award. */
export async function readApprovals(
  ctx: Pick<Ctx, 'db'>,
  awards: readonly Application[],
): Promise<Map<string, Approval[]>> {
  const orders = awards.flatMap(({ entries }) => entries.filter((one) => one.kind === 'order'));
  const awardOf = new Map(orders.map((one) => [one.id, one.awardId ?? '']));
  const ids = [...awardOf.keys()];
  if (ids.length === 0) return new Map();
  const { rows } = await sql<Approval>`
    ${prepared} select order_id as "orderId", person_id as "personId", on_day as day, account_id as "accountId",
      account_reason as "accountReason", unsigned, ${certificate} as certificate,
      coalesce(
        (select file_id from funding.resending where order_id = asked and file_id not in (${formerFiles})),
        (select file_id from funding.sending where order_id = asked)) as "fileId",
      to_json(array(${formerFiles})) as "formerFileIds"
    from unnest(${idArray(ids)}) as asked, lateral (select * from funding.approval where order_id = asked limit 1) as approval`.execute(
    ctx.db,
  );
  return Map.groupBy(rows, (one) => awardOf.get(one.orderId) ?? '');
}

type Applicant = Pick<Application, 'organisationName' | 'departingTeam'>;

/** What an application says of its organisation, for applications that were read earlier. */
export async function readApplicants(ctx: Pick<Ctx, 'db'>): Promise<(application: Application) => Applicant> {
  const { rows } = await sql<{ id: string; name: string; ended: { personId: string; endsOn: string }[] }>`
    select id, name, ${sql.raw(
      all(`select person_id as "personId", ends_on as "endsOn" from people.mandate
        where organisation_id = organisation.id and ends_on is not null order by id`),
    )} as ended from people.organisation`.execute(ctx.db);
  const organisations = new Map(rows.map((row) => [row.id, row]));
  return ({ organisationId, filedOn }) => {
    const { name, ended } = present(organisations.get(organisationId), 'an applicant is never removed');
    return {
      organisationName: name,
      departingTeam: ended.filter((one) => one.endsOn >= filedOn).map((one) => one.personId),
    };
  };
}
