// Saving a draft, filing it and correcting it. One form does all three.

import { isDeepStrictEqual } from 'node:util';
import { sql } from 'kysely';
import { attachChosenFiles, noteCompanyApplication, storeFiles } from '#intake/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import type { Registration } from '#kit/base/registration.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { lastLostNumber } from '#kit/context/obligations.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { insertRow, updateRow } from '#kit/fields/sql.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { withoutAgeDates } from '#kit/questionnaire/age.ts';
import type { Texts } from '#kit/questionnaire/answers.ts';
import type { Filling } from '#kit/questionnaire/filling.ts';
import type { ChosenFiles } from '#kit/questionnaire/form-fields.ts';
import type { OwnCorrection } from '#register/public.ts';
import { proposeOwnCorrection } from '#register/writes.ts';
import type { Done } from '../calls/actions.ts';
import { type Application, type Filing, isInPlay, sirenOf } from '../calls/application.rules.ts';
import { applicationSubject, type CallWithQuestions, manages, phaseOf } from '../calls/call.rules.ts';
import { mailApplicants, wordedAbout } from '../calls/mail.actions.ts';
import { applicationsOfActors, findApplication, lockCall } from '../calls/queries.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import { readMatcher } from '../winners/queries.ts';
import { updateSeats } from '../winners/seats.actions.ts';
import { applicationEvent, assignToJury, noteCorrection } from './actions.ts';
import { confirmedActorId } from './company.queries.ts';
import { applicationMails } from './messages.ts';
import { earlierLink, requestsOf } from './queries.ts';
import { whyNotFiled } from './rules.ts';
import { applicationSeries } from './series.queries.ts';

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

export interface Identity {
  readonly name: string;
  readonly siret: string | null;
  readonly abroad?: Registration | null;
  readonly actor_id: string | null;
  readonly contact_email: string | null;
}

type Saved = { readonly id: string; readonly events: readonly JournalEvent[] };

function save(
  { ctx, viewer }: ActionContext,
  entry: Entry,
  once: string | null,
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
    once,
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

/** A link that the team settled holds until the SIREN changes. A founder's first SIREN is no change, unless the directory has another. */
export async function linkedActorId(
  ctx: Ctx,
  entry: Entry,
  name: string,
  siret: string | null,
): Promise<string | null> {
  const { call, application, organisationId } = entry;
  const filed = application?.state === 'draft' ? null : application;
  const confirmed = organisationId && (await confirmedActorId(ctx, call, organisationId, siret));
  if (siret === null) return filed?.siret === null ? (filed.actor?.id ?? null) : confirmed;
  const siren = siret.slice(0, 9);
  if (filed && sirenOf(filed) === siren) return filed.actor?.id ?? null;
  if (filed?.actor && sirenOf(filed) === null) return filed.actor.id;
  const earlier = await earlierLink(ctx, call, present(organisationId, 'a company files'), siren);
  return earlier ?? (await readMatcher(ctx, call))({ name, siren }).sure?.id ?? confirmed;
}

export interface DraftContent {
  readonly identity: Pick<Identity, 'name' | 'siret'> & Partial<Identity>;
  readonly texts: Texts;
  /** Those that came with the form. */
  readonly files?: ChosenFiles;
}

/** Keeps the form as it was typed, unchecked. It works after the last day too, so that no text is lost. */
export async function saveDraft(
  hand: ActionContext,
  entry: Entry,
  { identity, texts, files = new Map() }: DraftContent,
  once: string | null,
): Done<Saved> {
  await storeFiles(hand.ctx, [...files.values()].flat());
  return save(hand, entry, once, async (tx, call, held) => {
    if (held && held.state !== 'draft') return refuse({ field: null, code: 'ALREADY_FILED' });
    if (!held && phaseOf(call, hand.ctx.now()) === 'to_come')
      return refuse({ field: null, code: 'CALL_NOT_OPEN' });
    const standing = { state: 'draft', isByTeam: entry.organisationId === null } as const;
    const frozen = files.size > 0 && whyNotFiled(call, standing, [], hand.ctx.now());
    if (frozen) return refuse({ field: null, code: frozen });
    // Until it is filed, a registration number is among its texts.
    const { abroad: _, ...named } = identity;
    const columns = { ...named, state: 'draft', draft: JSON.stringify(texts) };
    const id = await store(tx, hand.ctx.now(), entry, held, columns);
    await noteCompanyApplication(tx, hand, { id, organisationId: entry.organisationId });
    await attachChosenFiles(tx, hand, applicationSubject(id), files);
    const added = files.size > 0 ? [applicationEvent({ id }, 'file_added')] : [];
    return ok({ id, events: [applicationEvent({ id }, 'drafted'), ...added] });
  });
}

const filingOf = ({ name, siret, abroad, version, answers }: Filing): Filing => ({
  name,
  siret,
  ...(abroad && { abroad }),
  version,
  answers,
});

/** Whether a first SIRET comes with nothing but the company's name and creation date. Jurors have nothing to score again. */
function onlyNamesCompany(
  { filling }: Entry,
  held: Filing,
  sent: Pick<Filing, 'siret' | 'answers'>,
): boolean {
  const [was, now] = [held, sent].map(({ answers }) => withoutAgeDates(filling.questionnaire, answers));
  return held.siret === null && sent.siret !== null && isDeepStrictEqual(was, now);
}

/** Files an application, or a correction to it, and mails the receipt. */
export function fileApplication(
  hand: ActionContext,
  entry: Entry,
  { values, key }: Submitted<Identity & Pick<Filing, 'answers'>>,
  correction: OwnCorrection | null,
): Done<Saved> {
  const { answers, abroad, ...identity } = values;
  // Waiting for the call's lock does not make it late.
  const received = hand.ctx.now();
  return save(hand, entry, key, async (tx, call, held) => {
    const [reader, at] = [{ db: readOnly(tx) }, hand.ctx.now()];
    if ((held?.state ?? 'draft') !== (entry.application?.state ?? 'draft'))
      return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    const asked = held ? await requestsOf(reader, held.id) : [];
    const isByTeam = entry.organisationId === null;
    const code = whyNotFiled(call, { state: held?.state ?? 'draft', isByTeam }, asked, received);
    if (code) return refuse({ field: null, code });
    const isCorrection = held !== null && isInPlay(held);
    const others =
      isByTeam && !isCorrection ? await applicationsOfActors(reader, [identity.actor_id ?? []].flat()) : [];
    const twin = others.find((one) => one.callId === call.id && isInPlay(one));
    if (twin) return refuse({ field: held ? null : 'actor', code: 'HAS_APPLIED', text: String(twin.number) });
    if (
      held &&
      held.state !== 'draft' &&
      !isDeepStrictEqual(filingOf(held), filingOf({ ...values, version: entry.version }))
    ) {
      const namesCompany = onlyNamesCompany(entry, held, values) || undefined;
      const replaced = { ...filingOf(held), replacedAt: at, namesCompany };
      await sql`update outreach.application set earlier = earlier || ${JSON.stringify([replaced])}::jsonb
        where id = ${held.id}`.execute(tx);
    }
    const id = await store(tx, at, entry, held, {
      ...identity,
      ...(abroad ?? { country: null, registration: null }),
      ...(!isCorrection && {
        state: 'filed',
        filed_at: at,
        number: held?.number ?? (await nextNumber(tx, call)),
      }),
      is_outside: held?.isOutside === true && held.siret === identity.siret,
      answers: JSON.stringify(answers),
      draft: '{}',
    });
    if (!isCorrection) await noteCompanyApplication(tx, hand, { id, organisationId: entry.organisationId });
    await noteCorrection(tx, hand, asked);
    await assignToJury(tx, hand, call);
    const filed = present(await findApplication(reader, id), 'it was just stored');
    await mailApplicants(tx, hand, call, [filed], ({ name, number }, lang) =>
      isCorrection
        ? wordedAbout(applicationMails.corrected, { text: name }, lang)
        : applicationMails.received[lang](name, number ?? 0, formatInstant(at, lang)),
    );
    const seats = filed.state === 'chosen' ? await updateSeats(hand.ctx, tx, call) : [];
    const proposed = await proposeOwnCorrection(tx, correction, at);
    return ok({
      id,
      events: [applicationEvent(filed, isCorrection ? 'corrected' : 'filed'), ...seats, ...proposed],
    });
  });
}

/** Under the call's lock. */
async function nextNumber(tx: Tx, call: CallWithQuestions): Promise<number> {
  const { rows } = await sql<{ number: number }>`
    select greatest(max(number), ${lastLostNumber(applicationSeries, call.id)}) + 1 as number
    from outreach.application where call_id = ${call.id}`.execute(tx);
  return present(rows[0], 'an aggregate has a row').number;
}
