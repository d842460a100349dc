import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { newId, sha256 } from '#kit/base/ids.ts';
import { linkIn } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { addMessages, type Message, retractMessages } from '#people/writes.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { changedCells } from '#register/actors/fields/change.rules.ts';
import { storeChange } from '#register/actors/fields/history.actions.ts';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { teamSource } from '#register/actors/sources/rules.ts';
import { decisionUndone } from '#register/actors/updates/undone.messages.ts';
import { undoContacts, upsertContacts } from '#register/community/contacts/actions.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { lockMemberships, revertMemberships } from '#register/community/memberships/actions.ts';
import { addActors, type NewRow, newRowFaults } from '#register/team-table/table/add.actions.ts';
import {
  editors,
  openWriter,
  type Requester,
  type Writer,
} from '#register/team-table/table/change.actions.ts';
import { revertChange } from '#register/team-table/table/undo.actions.ts';
import { inviteAuthors, withdrawInvitations } from './invitations.actions.ts';
import { enrolMembers } from './memberships.actions.ts';
import { replyWords } from './messages.ts';
import { readSubmissions, type Submission } from './queries.ts';

/** Changes when one of these submissions is corrected or decided. */
export function versionOf(submissions: readonly Submission[]): string {
  return sha256(
    submissions
      .map((one) => JSON.stringify(one))
      .sort()
      .join(),
  );
}

async function lockSubmissions(writer: Writer): Promise<Submission[]> {
  await sql`select from register.submission where ${owned(writer)} order by id for update`.execute(writer.db);
  return readSubmissions(writer);
}

interface Verdict {
  readonly verdict: 'accepted' | 'refused';
  readonly ids: ReadonlySet<string>;
  /** The `versionOf` the submissions that the team saw. */
  readonly seen: string;
  readonly message: string;
  readonly signature: Said;
  /** The public address of the territory's pages. */
  readonly territoryUrl: string;
  /** The authors of accepted requests are invited to their company's pages. */
  readonly invites?: boolean;
  readonly once: string;
}

interface Outcome {
  readonly submission: Submission;
  readonly actor: { readonly id: string; readonly slug: string } | null;
  readonly changeId: string | null;
  readonly contactId: string | null;
}

/** Adds the profiles and the contacts. A submission whose name or SIREN is already known is left out, unless it is attached. */
async function accept(writer: Writer, submissions: readonly Submission[]): Promise<Outcome[]> {
  const { db, acting, at } = writer;
  const author = {
    ...writer,
    source: {
      ...teamSource(acting.organisationName, civilDay(at)),
      title: 'Demande d’ajout de l’entreprise',
      origin: 'request',
    } as const,
  };
  const rows = submissions
    .filter((one) => one.actor === null)
    .map((submission): NewRow & { submission: Submission } => ({
      submission,
      values: new Map(Object.entries(submission.profile)),
      outcome: { actor: null },
    }));
  const known = new Set((await newRowFaults(writer, rows)).map(([row]) => row));
  const added = await addActors(
    author,
    rows.filter((row) => !known.has(row)),
  );
  const edits = rows.flatMap(({ values, outcome: { actor } }) =>
    actor ? [...values].map(([key, value]) => ({ actorId: actor.id, key, value })) : [],
  );
  await writeFields(db, writer, edits, author);
  const stored = await storedActors(writer, { ids: added.map((cell) => cell.actorId) });
  const fields = await actorFields(writer);
  const cells = stored.flatMap((actor) => changedCells(fields, { values: {} }, actor));
  const changeId = await storeChange(db, writer, [...added, ...cells], writer);
  const outcomes: Outcome[] = [];
  for (const submission of submissions) {
    const actor = submission.actor ?? rows.find((row) => row.submission === submission)?.outcome.actor;
    if (actor)
      outcomes.push({
        submission,
        actor,
        changeId,
        contactId: await addContact(writer, actor.id, submission),
      });
  }
  return outcomes;
}

/** Answers the id of the contact if it is a new one. What the team already knows of an address is not overwritten. */
async function addContact(
  writer: Writer,
  actorId: string,
  { name, email }: Submission,
): Promise<string | null> {
  if ((await readContacts(writer, [actorId])).some((one) => one.email === email)) return null;
  const [change] = await upsertContacts(writer, [{ actorId, name, email, jobTitle: null, phone: null }]);
  return change?.before === null ? change.id : null;
}

function replyKey({ id }: Submission): string {
  return `register/submission/${id}`;
}

function reply(
  { submission, actor }: Outcome,
  { verdict, message, signature, territoryUrl }: Verdict,
  memberText: string | undefined,
): Message {
  const w = inLang(replyWords, submission.lang);
  const accepted = submission.isTeamOnly
    ? w.recorded
    : w.accepted(linkIn(submission.lang, `${territoryUrl}/acteurs/${actor?.slug}`));
  const refused = submission.membership ? w.joiningRefused : w.refused;
  const answer = verdict === 'accepted' ? accepted : refused;
  const subject = submission.membership ? w.joiningSubject : w.subject;
  const body = [w.hello, memberText, answer, message, `-- \n${signature[submission.lang]}`]
    .filter(Boolean)
    .join('\n\n');
  return {
    recipient: submission.email,
    subject: subject(submission.company),
    body,
    announces: [replyKey(submission)],
  };
}

type Refusal = 'SELECTION_CHANGED' | 'NOTHING_TO_DECIDE' | 'ALL_KNOWN';

interface Decided {
  readonly id: string;
  readonly skippedIds: readonly string[];
}

export function decideSubmissions(
  requester: Visit,
  given: Verdict,
): Promise<Result<Decided, Refusal | Repeated>> {
  const { verdict, ids, seen, once } = given;
  const id = newId(requester.ctx.now());
  return runAction<Decided, Refusal>(requester.ctx, {
    allowed: editors,
    once,
    events: { event: `submissions.${verdict}`, subject: `register/submission/${id}` },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const waiting = (await lockSubmissions(writer)).filter(
        (one) => ids.has(one.id) && one.state === 'waiting',
      );
      if (versionOf(waiting) !== seen) return refuse('SELECTION_CHANGED');
      if (waiting.length === 0) return refuse('NOTHING_TO_DECIDE');
      const outcomes: Outcome[] =
        verdict === 'accepted'
          ? await accept(writer, waiting)
          : waiting.map((submission) => ({ submission, actor: null, changeId: null, contactId: null }));
      if (outcomes.length === 0) return refuse('ALL_KNOWN');
      const invited = given.invites ? await inviteAuthors(writer, requester, outcomes) : null;
      const rows = outcomes.map(({ submission, actor, changeId, contactId }) => ({
        id: submission.id,
        actor: actor?.id,
        undo: { decision: id, changeId, contactId, invitedId: invited?.get(submission.id) },
      }));
      await sql`update register.submission as s set state = ${verdict}, decided_at = ${writer.at}, actor_id = one.actor, undo = one.undo
        from jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) as one (id uuid, actor uuid, undo jsonb) where s.id = one.id`.execute(
        tx,
      );
      const memberTexts = await enrolMembers(writer, outcomes, id);
      await addMessages(
        tx,
        outcomes.map((one) => ({ ...reply(one, given, memberTexts.get(one.submission.id)), at: writer.at })),
      );
      const decided = new Set(rows.map((row) => row.id));
      return ok({ id, skippedIds: waiting.map((one) => one.id).filter((one) => !decided.has(one)) });
    },
  });
}

/** The submissions wait again. One whose new profile was edited since stays attached to it. */
export function undoSubmissions(
  requester: Requester,
  id: string,
): Promise<Result<null, 'ALREADY_DONE' | Repeated>> {
  return runAction<null, 'ALREADY_DONE'>(requester.ctx, {
    allowed: editors,
    once: null,
    events: { event: 'submissions.undone', subject: `register/submission/${id}` },
    work: async (tx) => {
      const writer = await openWriter(tx, requester);
      const decided = (await lockSubmissions(writer)).filter((one) => one.undo?.decision === id);
      if (decided.length === 0) return refuse('ALREADY_DONE');
      await lockMemberships(tx, writer);
      await revertMemberships(tx, writer, id);
      await withdrawInvitations(writer, decided);
      await retractMessages(tx, decided.map(replyKey), decisionUndone, writer.at);
      await undoContacts(
        tx,
        decided.flatMap(({ undo }) => (undo?.contactId ? { id: undo.contactId, before: null } : [])),
        writer,
      );
      // After the contacts: a profile that has one counts as edited, and would stay.
      const changeId = decided[0]?.undo?.changeId;
      if (changeId) await revertChange(writer, changeId);
      await sql`update register.submission set state = 'waiting', decided_at = null, undo = null
        where id = any(${decided.map((one) => one.id)}::uuid[])`.execute(tx);
      return ok(null);
    },
  });
}
