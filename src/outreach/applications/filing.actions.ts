// Saving a draft, filing it and correcting it. One form does all three.
import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { isEmail } from '#kit/base/email.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { parseSiret } from '#kit/base/siren.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { insertRow, updateRow } from '#kit/fields/sql.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { textsOf } from '#kit/questionnaire/answers.ts';
import { draftTexts, evaluateFilling, type Filling } from '#kit/questionnaire/filling.ts';
import { actorSirens } from '#register/public.ts';
import type { Done } from '../calls/actions.ts';
import { type Application, type Filing, isInPlay, sirenOf } from '../calls/application.rules.ts';
import { type CallWithQuestions, manages, phaseOf } from '../calls/call.rules.ts';
import { mailApplicants, wordedAbout } from '../calls/mail.actions.ts';
import { applicationsOfActors, findApplication, lockCall } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import type { Candidate } from '../winners/links.rules.ts';
import { namedCandidate, readMatcher } from '../winners/queries.ts';
import { updateSeats } from '../winners/seats.actions.ts';
import { applicationEvent, assignToJury, noteCorrection } from './actions.ts';
import { applicationMails } from './messages.ts';
import { earlierLink, requestsOf } from './queries.ts';
import { whyNotFiled } from './rules.ts';

/** An application being filled in. */
export interface Entry {
  readonly call: CallWithQuestions;
  /** Null until it is first saved. */
  readonly application: Application | null;
  /** Null when the team files for a company. */
  readonly organisationId: string | null;
  /** Of the questionnaire that the form holds. */
  readonly version: number;
  readonly filling: Filling;
}

interface Identity {
  readonly name: string;
  readonly siret: string | null;
  readonly actor_id: string | null;
  readonly contact_email: string | null;
}

type Saved = { readonly id: string; readonly events: readonly JournalEvent[] };

function save(
  { ctx, viewer }: ActionContext,
  entry: Entry,
  sent: Sent,
  work: (tx: Tx, call: CallWithQuestions, application: Application | null) => Done<Saved>,
): Done<Saved> {
  const { organisationId } = entry;
  if (
    !(organisationId
      ? may(viewer, outreachPermissions, 'call.apply', organisationId)
      : manages(viewer, entry.call))
  )
    throw new Stop('NOT_FOUND');
  return runAction<Saved, Objection, CallWithQuestions>(ctx, {
    allowed: those(outreachPermissions, 'call.file'),
    once: keyWithContent(sent),
    lock: async (tx) => found(await lockCall(tx, entry.call.id)),
    work: async (tx, call) =>
      work(
        tx,
        call,
        entry.application && (await findApplication({ db: readOnly(tx) }, entry.application.id)),
      ),
    events: ({ events }) => events,
    constraints: { place_application_once: { field: null, code: 'CHANGED_MEANWHILE' } },
  });
}

/** Answers the application's id. */
async function store(
  tx: Tx,
  at: Date,
  entry: Entry,
  held: Application | null,
  columns: object,
): Promise<string> {
  const id = held?.id ?? newId(at);
  const row = { ...columns, version: entry.version, changed_at: at };
  const own = { id, call_id: entry.call.id, organisation_id: entry.organisationId };
  await (held
    ? updateRow(tx, 'outreach.application', id, row)
    : insertRow(tx, 'outreach.application', { ...row, ...own }));
  return id;
}

function readSiret(read: FormReader<string>): string | null {
  const siret = parseSiret(read.text('siret'));
  if (siret === null) read.object('siret', 'SIRET_INVALID');
  return siret;
}

/** Null after a fault. */
async function readActor(
  { ctx }: ActionContext,
  call: CallWithQuestions,
  read: FormReader<string>,
): Promise<Candidate | null> {
  const text = read.text('actor');
  if (!read.sound('actor')) return null;
  const named = await namedCandidate(ctx, call, text);
  if (named.ok) return named.value;
  for (const { code } of named.refusals) read.object('actor', code, { text });
  return null;
}

/** The company is one of the register's, chosen once. */
async function readTeamIdentity(
  hand: ActionContext,
  { call, application }: Entry,
  read: FormReader<string>,
): Promise<Identity> {
  const actor = application ? application.actor : await readActor(hand, call, read);
  const siret = read.has('siret') ? readSiret(read) : null;
  const siren = actor && (await actorSirens(hand.ctx, [actor.slug])).get(actor.slug);
  if (actor && siret && siren && !siret.startsWith(siren))
    read.object('siret', 'SIRET_DIFFERS', { text: actor.name });
  const email = read.optional('text', 'contact')?.toLowerCase() ?? null;
  if (email !== null && !isEmail(email)) read.object('contact', 'EMAIL_INVALID');
  return {
    name: actor?.name ?? application?.name ?? '',
    siret,
    actor_id: actor?.id ?? null,
    contact_email: email,
  };
}

/** A link that the team settled holds until the SIREN changes. */
async function readOwnIdentity(
  { ctx }: ActionContext,
  entry: Entry,
  read: FormReader<string>,
): Promise<Identity> {
  const { call, application, organisationId } = entry;
  const [name, siret] = [read.text('name', 140), readSiret(read)];
  const identity = { name, siret, contact_email: null };
  const siren = siret?.slice(0, 9) ?? '';
  if (application && application.state !== 'draft' && sirenOf(application) === siren)
    return { ...identity, actor_id: application.actor?.id ?? null };
  const earlier = await earlierLink(ctx, call, present(organisationId, 'a company files'), siren);
  return {
    ...identity,
    actor_id: earlier ?? (await readMatcher(ctx, call))({ name, siren }).sure?.id ?? null,
  };
}

/** Keeps the form as it was typed, unchecked. It works after the last day too, so that no text is lost. */
export async function saveDraft(hand: ActionContext, entry: Entry, sent: Sent): Done<Saved> {
  const read = new FormReader<string>(sent.form);
  const { name = '', siret = '' } = entry.filling.texts;
  const typed = { name: name.slice(0, 256).toWellFormed(), siret: siret.slice(0, 256).toWellFormed() };
  const own = { name: typed.name || (hand.viewer.acting?.organisationName ?? ''), siret: parseSiret(siret) };
  const identity = read.result(entry.organisationId ? own : await readTeamIdentity(hand, entry, read));
  if (!identity.ok) return identity;
  return save(hand, entry, sent, async (tx, call, held) => {
    if (held && held.state !== 'draft') return refuse({ field: null, code: 'ALREADY_FILED' });
    if (!held && phaseOf(call, hand.today) === 'to_come')
      return refuse({ field: null, code: 'CALL_NOT_OPEN' });
    const draft = JSON.stringify({ ...typed, ...draftTexts(entry.filling) });
    const id = await store(tx, hand.ctx.now(), entry, held, { ...identity.value, state: 'draft', draft });
    return ok({ id, events: [applicationEvent({ id }, 'drafted')] });
  });
}

async function readFiling(
  hand: ActionContext,
  entry: Entry,
  sent: Sent,
): Promise<Result<Identity & Filing, Objection>> {
  const read = new FormReader<string>(sent.form);
  const identity = read.result(
    await (entry.organisationId ? readOwnIdentity : readTeamIdentity)(hand, entry, read),
  );
  const { answers, faults } = evaluateFilling(entry.filling, textsOf(sent.form));
  if (!identity.ok || faults.length > 0) return refuse(...(identity.ok ? [] : identity.refusals), ...faults);
  return ok({ ...identity.value, answers, version: entry.version });
}

const filingOf = ({ name, siret, version, answers }: Filing): Filing => ({ name, siret, version, answers });

/** Files an application, or a correction to it, and mails the receipt. */
export async function fileApplication(hand: ActionContext, entry: Entry, sent: Sent): Done<Saved> {
  const typed = await readFiling(hand, entry, sent);
  return save(hand, entry, sent, async (tx, call, held) => {
    const [reader, at] = [{ db: readOnly(tx) }, hand.ctx.now()];
    if ((held?.state ?? 'draft') !== (entry.application?.state ?? 'draft'))
      return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    const asked = held ? await requestsOf(reader, held.id) : [];
    const isByTeam = entry.organisationId === null;
    const code = whyNotFiled(call, { state: held?.state ?? 'draft', isByTeam }, asked, hand.today);
    if (code) return refuse({ field: null, code });
    if (!typed.ok) return typed;
    const { answers, ...identity } = typed.value;
    const isCorrection = held !== null && isInPlay(held);
    const others =
      isByTeam && !isCorrection ? await applicationsOfActors(reader, [identity.actor_id ?? []].flat()) : [];
    const twin = others.find((one) => one.callId === call.id && isInPlay(one));
    if (twin) return refuse({ field: held ? null : 'actor', code: 'HAS_APPLIED', text: String(twin.number) });
    if (held && held.state !== 'draft' && !isDeepStrictEqual(filingOf(held), filingOf(typed.value)))
      await sql`update outreach.application set earlier = earlier || ${JSON.stringify([{ ...filingOf(held), replacedAt: at }])}::jsonb
        where id = ${held.id}`.execute(tx);
    const id = await store(tx, at, entry, held, {
      ...identity,
      ...(!isCorrection && {
        state: 'filed',
        filed_at: at,
        number: held?.number ?? (await nextNumber(tx, call)),
      }),
      is_outside: held?.isOutside === true && held.siret === identity.siret,
      answers: JSON.stringify(answers),
      draft: '{}',
    });
    await noteCorrection(tx, hand, asked);
    await assignToJury(tx, hand, call);
    const filed = present(await findApplication(reader, id), 'it was just stored');
    await mailApplicants(tx, hand, call, [filed], ({ name, number }, lang) =>
      isCorrection
        ? wordedAbout(applicationMails.corrected, { text: name }, lang)
        : applicationMails.received[lang](name, number ?? 0, formatInstant(at, lang)),
    );
    const seats = filed.state === 'chosen' ? await updateSeats(hand.ctx, tx, call) : [];
    return ok({ id, events: [applicationEvent(filed, isCorrection ? 'corrected' : 'filed'), ...seats] });
  });
}

/** Under the call's lock. */
async function nextNumber(tx: Tx, call: CallWithQuestions): Promise<number> {
  const { rows } = await sql<{ number: number }>`
    select coalesce(max(number), 0) + 1 as number from outreach.application where call_id = ${call.id}`.execute(
    tx,
  );
  return present(rows[0], 'an aggregate has a row').number;
}
