import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { amendMessages, retractMessages, revokeLinksWhere } from '#people/writes.ts';
import type { JuryCall } from '../model/call.rules.ts';
import {
  activeJurors,
  isPending,
  type Juror,
  type JurorDetails,
  type Jury,
  seatedJurors,
  tasksByJuror,
} from '../model/jury.rules.ts';
import { type Invited, jurorsMax, type PastedAddresses } from '../panels/addresses.rules.ts';
import { jurorLinkKind } from '../panels/link-kind.rules.ts';
import { type IssuedLink, newDueDay, seatWithdrawn } from '../panels/mail.rules.ts';
import type { PlanMode } from '../panels/plan.rules.ts';
import { lockJury, readJury } from '../panels/queries.ts';
import { settingsOf, type TypedSettings, withStoredNames } from '../panels/settings.rules.ts';
import { issueLinks, jurorKey, type Moment, mailJurors, updateAssignments } from '../panels/writes.ts';
import { addAssignments, recordConflicts } from '../reviews/pairs.writes.ts';

type Done<T = null> = Promise<Result<T, Objection>>;

/** A form that the manager of this call sent. */
export interface Submission<Values = unknown> extends ActionContext, Submitted<Values> {
  readonly call: JuryCall;
}

export interface NewJury {
  readonly jurors: PastedAddresses;
  readonly settings: TypedSettings;
}

/** A juror's id. Where a form can be about all of them, it is then empty. */
export interface OnJuror {
  readonly juror: string;
}

function managerAction<T>(
  { ctx, viewer, call, key }: Submission,
  event: string,
  work: (tx: Tx) => Done<T>,
): Done<T> {
  if (!call.isManagedBy(viewer)) throw new Stop('NOT_FOUND');
  return runAction<T, Objection>(ctx, {
    allowed: signedIn(),
    once: key,
    events: { event, subject: call.subject },
    work,
    constraints: {
      panel_once: { field: null, code: 'ALREADY_SET_UP' },
      conflict_once: { field: 'juror', code: 'IN_CONFLICT' },
    },
  });
}

function onJury<T = null>(asked: Submission, event: string, work: (tx: Tx, jury: Jury) => Done<T>): Done<T> {
  return managerAction(asked, event, async (tx) =>
    work(tx, found(await lockJury(tx, asked.ctx.now(), asked.call))),
  );
}

function momentOf({ ctx, publicUrl, viewer }: Submission): Moment {
  return { at: ctx.now(), publicUrl, sender: viewer };
}

/** Reads the jury again after a change, and updates its assignments. */
async function settle(tx: Tx, asked: Submission, mode: PlanMode, before?: Jury): Promise<Jury> {
  const { ctx, call } = asked;
  const jury = present(await readJury({ db: readOnly(tx), now: ctx.now }, call), 'the jury was just written');
  return updateAssignments(tx, momentOf(asked), jury, mode, before);
}

/** Seats those who are not seated yet, shares out the applications, then mails them. A removed juror gets their reviews back. */
async function seat(
  tx: Tx,
  asked: Submission,
  panelId: string,
  pasted: PastedAddresses,
  before?: Jury,
): Done<Invited> {
  const at = asked.ctx.now();
  const people = pasted.people.map((one) => ({ ...one, id: newId(at) }));
  const { rows } = await sql<{ id: string }>`insert into jury.juror (id, panel_id, name, email, at)
    select id, ${panelId}::uuid, name, email, ${at}::timestamptz
    from jsonb_to_recordset(${rowsAsJson(people)}::jsonb) as given (id uuid, name text, email text)
    on conflict on constraint juror_once do update set removed_at = null, name = coalesce(excluded.name, juror.name)
      where juror.removed_at is not null
    returning id`.execute(tx);
  const fresh = new Set(rows.map((one) => one.id));
  const jury = await settle(tx, asked, fresh.size > 0 ? 'rebalance' : 'complete', before);
  const jurors = activeJurors(jury);
  if (jurors.length > jurorsMax)
    return refuse({ field: 'jurors', code: 'TOO_MANY_JURORS', text: String(jurorsMax) });
  const invited = jurors.filter((one) => fresh.has(one.id));
  await mailJurors(tx, momentOf(asked), jury, 'invitation', invited);
  const listed = new Set(people.map((one) => one.email));
  const twice = jurors.filter(({ id, email }) =>
    fresh.has(id) ? pasted.duplicates.includes(email ?? '') : listed.has(email ?? ''),
  );
  return ok({ count: fresh.size, duplicateIds: twice.map((one) => one.id) });
}

export function setUpJury(asked: Submission<NewJury>): Done<Invited> {
  const { grid, readers, dueOn } = settingsOf(asked.values.settings, null);
  return managerAction(asked, 'jury.set_up', async (tx) => {
    const at = asked.ctx.now();
    const id = newId(at);
    await sql`insert into jury.panel (id, subject, grid, readers, due_on, at)
      values (${id}, ${asked.call.subject}, ${JSON.stringify(grid)}::text::jsonb, ${readers}, ${dueOn}, ${at})`.execute(
      tx,
    );
    return seat(tx, asked, id, asked.values.jurors);
  });
}

export function addJurors(asked: Submission<PastedAddresses>): Done<Invited> {
  return onJury(asked, 'jury.jurors_invited', (tx, jury) =>
    seat(tx, asked, jury.panel.id, asked.values, jury),
  );
}

function jurorOf({ values }: Submission<OnJuror>, jury: Jury): Juror | undefined {
  return seatedJurors(jury).find((one) => one.id === values.juror);
}

const jurorGone: Result<never, Objection> = refuse({ field: null, code: 'JUROR_GONE' });

/** Their links stop working and their reviews stop counting. With `replacement`, somebody else is invited in the same action. */
export function removeJuror(
  asked: Submission<OnJuror & { readonly replacement: PastedAddresses | null }>,
): Done<Invited | null> {
  const { replacement } = asked.values;
  return onJury<Invited | null>(asked, 'jury.juror_removed', async (tx, jury) => {
    const juror = jurorOf(asked, jury);
    if (!juror) return jurorGone;
    await sql`update jury.juror set removed_at = ${asked.ctx.now()} where id = ${juror.id}`.execute(tx);
    await revokeLinksWhere(tx, jurorLinkKind, sql`juror_id = ${juror.id}`, asked.ctx.now());
    await retractMessages(tx, [jurorKey(juror)], seatWithdrawn, asked.ctx.now());
    if (replacement) return seat(tx, asked, jury.panel.id, replacement, jury);
    await settle(tx, asked, 'complete', jury);
    return ok(null);
  });
}

export function correctJuror(asked: Submission<OnJuror & JurorDetails>): Done {
  const { name, organisation, siren } = asked.values;
  return onJury(asked, 'jury.juror_corrected', async (tx, jury) => {
    const juror = jurorOf(asked, jury);
    if (!juror?.email) return jurorGone;
    await sql`update jury.juror set name = ${name}, organisation = ${organisation}, siren = ${siren}
      where id = ${juror.id}`.execute(tx);
    await settle(tx, asked, 'complete', jury);
    return ok(null);
  });
}

/** Mails a new link to the juror named, or else to all who have something left to do; to each, once a day at most. */
export function remind(asked: Submission<OnJuror>): Done<number> {
  return onJury<number>(asked, 'jury.reminded', async (tx, jury) => {
    if (jury.panel.closedAt) return refuse({ field: null, code: 'CLOSED' });
    const [named, tasksOf] = [asked.values.juror, tasksByJuror(jury)];
    const late = activeJurors(jury).filter((one) =>
      named === '' ? one.promisedAt === null || tasksOf(one.id).some(isPending) : one.id === named,
    );
    const due = late.filter((one) => one.remindedOn !== asked.today);
    if (due.length === 0)
      return refuse({ field: null, code: late.length === 0 ? 'NOTHING_AWAITED' : 'REMINDED_TODAY' });
    const ids = due.map((one) => one.id);
    await sql`update jury.juror set reminded_on = ${asked.today} where ${among('id', ids)}`.execute(tx);
    await mailJurors(tx, momentOf(asked), jury, 'reminder', due);
    return ok(due.length);
  });
}

/** For an instance that sends no mail: a new link for the juror named, or else for all. It can be asked again with the same form. */
export function handOutLinks(asked: Submission<OnJuror>): Done<IssuedLink[]> {
  const repeatable = { ...asked, key: newId(asked.ctx.now()) };
  return onJury<IssuedLink[]>(repeatable, 'jury.links_downloaded', async (tx, jury) => {
    const named = asked.values.juror;
    const jurors = activeJurors(jury).filter((one) => named === '' || one.id === named);
    return jurors.length === 0 ? jurorGone : ok(await issueLinks(tx, asked.ctx.now(), jurors));
  });
}

export function correctSettings(asked: Submission<TypedSettings>): Done {
  return onJury(asked, 'jury.settings_corrected', async (tx, jury) => {
    const typed = withStoredNames(asked.values, jury.panel, jury.call.readyCriteria);
    const { grid, readers, dueOn } = settingsOf(typed, jury.panel);
    await sql`update jury.panel set grid = ${JSON.stringify(grid)}::text::jsonb, readers = ${readers}, due_on = ${dueOn}
      where id = ${jury.panel.id}`.execute(tx);
    if (dueOn !== jury.panel.dueOn && jury.panel.closedAt === null)
      await amendMessages(tx, activeJurors(jury).map(jurorKey), newDueDay(dueOn), asked.ctx.now());
    await settle(tx, asked, readers === jury.panel.readers ? 'complete' : 'rebalance', jury);
    return ok(null);
  });
}

export function setClosed(asked: Submission, isClosed: boolean): Done {
  return onJury(asked, isClosed ? 'jury.closed' : 'jury.reopened', async (tx, jury) => {
    if (isClosed === (jury.panel.closedAt !== null)) return refuse({ field: null, code: 'ALREADY_DONE' });
    await sql`update jury.panel set compares_spelling = false, closed_at = ${isClosed ? asked.ctx.now() : null} where id = ${jury.panel.id}`.execute(
      tx,
    );
    await settle(tx, asked, 'complete', jury);
    return ok(null);
  });
}

/** For what no action of the jury saw: a new mandate that makes a conflict, a refusal that was withdrawn. */
export function completeAssignments(asked: Submission): Done {
  return onJury(asked, 'jury.assigned', async (tx, jury) => {
    await updateAssignments(tx, momentOf(asked), jury);
    return ok(null);
  });
}

export const pairChanges = ['add', 'release', 'bar', 'lift'] as const;

export interface PairChange extends OnJuror {
  readonly change: (typeof pairChanges)[number];
  /** Of a conflict. */
  readonly reason: string;
}

/** For one juror and one application: adds the juror by hand or undoes that, records a conflict or lifts it. */
export function changePair(asked: Submission<PairChange>, applicationId: string): Done {
  const { change, reason } = asked.values;
  // One event for all four, since the journal is public.
  return onJury(asked, 'jury.assigned', async (tx, jury) => {
    const [at, juror] = [asked.ctx.now(), jurorOf(asked, jury)];
    found(jury.applications.find((one) => one.id === applicationId));
    if (!juror) return jurorGone;
    if (
      change === 'add' &&
      jury.conflicts.some((one) => one.jurorId === juror.id && one.applicationId === applicationId)
    )
      return refuse({ field: 'juror', code: 'IN_CONFLICT' });
    const pair = { expert: juror.id, dossier: applicationId };
    const isPair = sql`juror_id = ${juror.id} and application_id = ${applicationId}`;
    const changes = {
      add: () => addAssignments(tx, 'jury', [{ ...pair, by_hand: true }], at),
      release: () =>
        sql`update jury.assignment set by_hand = false, ended_at = ${at} where ${isPair} and by_hand`.execute(
          tx,
        ),
      bar: () => recordConflicts(tx, 'jury', [{ ...pair, origin: 'imposed', reason }], at),
      lift: () => sql`delete from jury.conflict where ${isPair}`.execute(tx),
    };
    await changes[change]();
    await settle(tx, asked, 'complete', jury);
    return ok(null);
  });
}
