import { sql } from 'kysely';
import { structureKey } from '#kit/base/structure-key.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { servedBy } from '#people/public.ts';
import { isSameOrganisation } from '#register/public.ts';
import { findConflicts, type NameTest } from '../conflicts/find-conflicts.rules.ts';
import type { JuryApplication, JuryCall, Reader } from '../model/call.rules.ts';
import type { Conflict, Juror, JurorAssignment, Jury, Panel } from '../model/jury.rules.ts';
import { keyOf } from '../model/jury.rules.ts';
import { reviewLines } from '../reviews/queries.ts';

type Db = Pick<Ctx, 'db'>;

/** `comparesSpelling`: an earlier release closed it, and its ranking must not change. */
type StoredPanel = Panel & { readonly comparesSpelling: boolean };

const isSpeltAlike: NameTest = (name, other) =>
  structureKey(name) !== '' && structureKey(name) === structureKey(other);

async function findPanel(ctx: Db, subject: string): Promise<StoredPanel | null> {
  const { rows } = await sql<StoredPanel>`
    select id, grid, readers, due_on as "dueOn", closed_at as "closedAt",
      compares_spelling and closed_at is not null as "comparesSpelling" from jury.panel where subject = ${subject}`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
}

/** A call's jury; null while it has none. With `jurorId`, nothing of the other jurors is read. Checks no right. */
export async function readJury(
  ctx: Reader,
  call: JuryCall,
  jurorId: string | null = null,
): Promise<Jury | null> {
  const panel = await findPanel(ctx, call.subject);
  if (!panel) return null;
  const own = sql`from jury.juror where panel_id = ${panel.id} ${jurorId === null ? sql`` : sql`and id = ${jurorId}`}`;
  const jurors = await sql<Juror & { personId: string | null }>`
    select id, name, email, organisation, siren, promised_at as "promisedAt", reminded_on as "remindedOn",
      removed_at as "removedAt", (select id from people.person where person.email = juror.email) as "personId"
    ${own} order by lower(coalesce(name, email)), id`.execute(ctx.db);
  const assignments = await sql<Omit<JurorAssignment, 'lines'>>`
    select id, juror_id as "jurorId", application_id as "applicationId", by_hand as "byHand", given_at as "givenAt",
      ended_at as "endedAt"
    from jury.assignment where juror_id in (select id ${own}) order by juror_id, application_id`.execute(
    ctx.db,
  );
  const stated = await sql<Conflict>`
    select juror_id as "jurorId", application_id as "applicationId", origin, 'other' as ground, reason
    from jury.conflict where juror_id in (select id ${own}) order by at, id`.execute(ctx.db);
  const linesOf = await reviewLines(
    ctx,
    'jury',
    assignments.rows.map((one) => one.id),
  );
  const applications = await call.applications(ctx);
  const agree = panel.comparesSpelling ? isSpeltAlike : isSameOrganisation;
  const conflicts = [...stated.rows, ...(await computedConflicts(ctx, jurors.rows, applications, agree))];
  const earlier = await firstRoundConflicts(ctx, call, jurors.rows, applications, agree);
  const known = new Set(conflicts.map(keyOf));
  return {
    call,
    panel,
    applications,
    jurors: jurors.rows,
    assignments: assignments.rows.map((one) => ({ ...one, lines: linesOf(one.id) })),
    conflicts: [...conflicts, ...earlier.filter((one) => !known.has(keyOf(one)))],
  };
}

/** A juror who sits in both rounds keeps the conflicts of the first, where the manager lifts them. */
async function firstRoundConflicts(
  ctx: Db,
  { firstRound }: JuryCall,
  jurors: readonly Juror[],
  applications: readonly JuryApplication[],
  agree: NameTest,
): Promise<Conflict[]> {
  if (!firstRound) return [];
  const both = sql`jury.juror as own join jury.juror as earlier on earlier.email = own.email
    join jury.panel on panel.id = earlier.panel_id and panel.subject = ${firstRound.subject}`;
  const isRead = sql`own.id = any (${jurors.map((one) => one.id)}::uuid[])`;
  const stated = await sql<Conflict>`
    select own.id as "jurorId", application_id as "applicationId", 'computed' as origin, 'other' as ground, reason
    from ${both} join jury.conflict on conflict.juror_id = earlier.id where ${isRead} order by conflict.id`.execute(
    ctx.db,
  );
  const employers = await sql<Identified>`
    select own.id, earlier.name, earlier.organisation, earlier.siren, null as "personId" from ${both} where ${isRead}`.execute(
    ctx.db,
  );
  const all = [...(await computedConflicts(ctx, employers.rows, applications, agree)), ...stated.rows];
  return [...new Map(all.map((one) => [keyOf(one), one])).values()];
}

type Identified = Pick<Juror, 'id' | 'name' | 'organisation' | 'siren'> & {
  readonly personId: string | null;
};

/** From each juror's organisation, and from the mandates that the account with their address holds or held. */
async function computedConflicts(
  ctx: Db,
  jurors: readonly Identified[],
  applications: readonly JuryApplication[],
  agree: NameTest,
): Promise<Conflict[]> {
  const mandates = await servedBy(
    ctx,
    jurors.flatMap((one) => one.personId ?? []),
  );
  const applicants = Map.groupBy(applications, (one) => one.identity.organisationId);
  return jurors.flatMap((juror) => {
    const served = mandates
      .filter((one) => one.personId === juror.personId)
      .map((one) => ({ id: one.organisationId, name: one.organisationName }));
    if (served.length === 0 && juror.organisation === null && juror.siren === null) return [];
    // A company may have applied twice, from two accounts and under two names.
    const ties = served.flatMap(({ id, name }) =>
      (applicants.get(id) ?? []).flatMap(({ identity }) =>
        identity.sirens.map((siren) => ({ kind: 'past_mandate' as const, name, siren, until: null })),
      ),
    );
    const who = { ...juror, organisation: juror.organisation ?? '', territories: [], ties, served };
    return applications.flatMap(({ id, identity }) =>
      findConflicts(who, identity, agree)
        .slice(0, 1)
        .map((found): Conflict => ({ ...found, jurorId: juror.id, applicationId: id, origin: 'computed' })),
    );
  });
}

/** Locks a call's jury until the end of the transaction, then reads it. Every write to a jury starts here. */
export async function lockJury(
  tx: Tx,
  at: Date,
  call: JuryCall,
  jurorId: string | null = null,
): Promise<Jury | null> {
  const { rows } =
    await sql`select from jury.panel where subject = ${call.subject} for no key update`.execute(tx);
  return rows.length === 0 ? null : readJury({ db: readOnly(tx), now: () => at }, call, jurorId);
}
