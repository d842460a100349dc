import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { hidden } from '#kit/http/route-line.ts';
import { enterOrganisation, enterPerson, entrustMandate } from '#people/writes.ts';
import { lastEdition } from '../call/calls/queries.ts';
import { type Candidature, findCandidature } from '../candidature/candidatures/queries.ts';
import { freezeDeposit } from '../candidature/filing/actions.ts';
import { filingBasis, filingWords } from '../candidature/filing/messages.ts';
import { readFiling } from '../candidature/filing/queries.ts';
import { officePermissions } from '../core/office.permissions.ts';
import { signature } from '../core/permissions.ts';
import type { CallContent } from '../model/call-content.rules.ts';
import { depositOf } from '../model/deposit-content.rules.ts';
import type { CandidatureTables, LabelTables, SupportTables } from '../model/tables.ts';
import { waveWords } from './messages.ts';
import { type WaveFile, wave, waveFiles, waveSlug } from './rules.ts';

/**
 * Plays the first wave again (F1.20): fifteen candidatures of fictitious teams, filed in one act with what is known of those of 2014
 * (F1.21) and a reason for everything else, for the programme office to try its year on. Once: the teams' addresses are taken then.
 */
export async function rehearseWave(ctx: Ctx, viewer: Viewer): Promise<Result<null, 'ALREADY_REHEARSED'>> {
  const call = present(await lastEdition(ctx, wave.call), 'the example has the call of its wave');
  const grantedBy = present(viewer.acting, 'the office acts under a mandate').id;
  const filed: JournalEvent[] = [];
  return runAction<null, 'ALREADY_REHEARSED'>(ctx, {
    allowed: hidden(officePermissions, 'instruction.keep'),
    once: null,
    events: () => filed,
    work: async (tx) => {
      for (const [index, file] of waveFiles.entries()) {
        filed.push(await fileRehearsal(ctx, tx, { ...waveApplication(file, index + 1, call), grantedBy }));
      }
      return ok(null);
    },
    constraints: { organisation_slug_key: 'ALREADY_REHEARSED' },
  });
}

interface FictitiousApplication extends Pick<RehearsalDraft, 'slug' | 'title' | 'about' | 'basis'> {
  readonly call: Edition;
  readonly territory: string;
  readonly lead: string;
  /** The mandate that appoints the lead. */
  readonly grantedBy: string;
  /** In the order of the call's questions. */
  readonly answers: readonly string[];
  /** Given when the answers show blocks. */
  readonly syntax?: 2;
  /** Adds to the draft before it is filed. */
  readonly complete?: (tx: Tx, at: Date, lead: Viewer, candidature: Candidature) => Promise<void>;
  /** Why the rest is left blank. */
  readonly blank: string;
  /** For the journal. */
  readonly rehearses: string;
}

/** What a source reports answers the first question. */
function waveApplication(
  file: WaveFile,
  number: number,
  call: Edition,
): Omit<FictitiousApplication, 'grantedBy'> {
  const { title, about, opened, blank } = waveWords;
  return {
    call,
    slug: waveSlug(file.key),
    title: { fr: title.fr(file.name), en: title.en(file.name) },
    about,
    basis: opened,
    territory: waveWords.organisation(number, file.name),
    lead: waveWords.lead(number),
    answers: file.claim === null ? [] : [waveWords.claim(file.claim)],
    blank,
    rehearses: wave.key,
  };
}

/** A fictitious territory and who leads its team, whom « Entrer comme… » lists. */
async function foundTeam(
  tx: Tx,
  at: Date,
  { slug, territory, lead: name, grantedBy }: FictitiousApplication,
): Promise<Viewer> {
  const organisation = { slug, name: territory, kind: 'territory' as const };
  const organisationId = await enterOrganisation(tx, organisation, at);
  const email = `${slug}@exemple.invalid`;
  const personId = await enterPerson(tx, { name, email, standing: 'fictitious' }, at);
  const held = { personId, organisationId, role: 'territory_lead' as const };
  const id = await entrustMandate(tx, { ...held, startsOn: civilDay(at), grantedBy }, at);
  const acting = {
    ...{ id, role: held.role, organisationId },
    ...{ organisationSlug: organisation.slug, organisationName: organisation.name },
  };
  return { personId, name, acting, mandates: [acting] };
}

type Edition = { readonly id: string; readonly content: CallContent };

/** Creates the team, then opens its application, fills it in and files it, by the same rules as any team (LBL-07). */
export async function fileRehearsal(ctx: Ctx, tx: Tx, file: FictitiousApplication): Promise<JournalEvent> {
  const at = ctx.now();
  const lead = await foundTeam(tx, at, file);
  const id = newId(at);
  await storeRehearsalDraft(tx, at, lead, {
    ...file,
    id,
    editionId: file.call.id,
    carrier: file.territory,
    epci: null,
  });
  await fillIn(tx, at, lead, { id, file, content: file.call.content });
  const held: Ctx = { ...ctx, db: readOnly(tx) };
  const candidature = present(await findCandidature(held, file.slug), 'just opened');
  await file.complete?.(tx, at, lead, candidature);
  const content = depositOf((await readFiling(held, candidature)).toFreeze, 1, at, filingWords.attests.fr);
  const sha256 = await freezeDeposit(tx, at, lead, id, { content, basis: filingBasis(1) });
  return {
    event: 'candidature.filed',
    subject: `label/candidature/${id}`,
    data: { number: 1, sha256, from: 'draft', to: 'filed', rehearses: file.rehearses },
  };
}

export interface RehearsalDraft extends Pick<Candidature, 'id' | 'slug' | 'title' | 'about' | 'carrier'> {
  readonly editionId: string;
  readonly basis: Said;
  readonly epci: string | null;
}

/** Opens a rehearsal's draft in the name of a team's lead. Unlike a real one, it may answer a call that is closed. */
export async function storeRehearsalDraft(
  tx: Tx,
  at: Date,
  lead: Viewer,
  draft: RehearsalDraft,
): Promise<void> {
  const db = tx.withTables<LabelTables & Pick<CandidatureTables, 'label.candidature_territory'>>();
  const { id, slug, title, about, basis, carrier, epci } = draft;
  const { organisationId } = present(lead.acting, 'a team acts under a mandate');
  await db
    .insertInto('label.candidature')
    .values({
      ...{ id, slug, edition_id: draft.editionId, organisation_id: organisationId },
      ...{ carrier, title_fr: title.fr, title_en: title.en },
      ...{ about_fr: about.fr, about_en: about.en, standing: 'rehearsal', state: 'draft' },
      ...{ version: 0, added_at: at },
    })
    .execute();
  await db
    .insertInto('label.candidature_transition')
    .values({
      ...{ id: newId(at), candidature_id: id, number: 1, from_state: null, event: 'draft_opened' },
      ...{ to_state: 'draft', actor: 'carrier', known_date: null, date_fr: null, date_en: null },
      ...{ basis_fr: basis.fr, basis_en: basis.en, mark: null },
      ...{ sources: JSON.stringify([]), details: JSON.stringify({}), ...signature(lead, at) },
    })
    .execute();
  if (epci !== null)
    await db
      .insertInto('label.candidature_territory')
      .values({ candidature_id: id, kind: 'epci', code: epci })
      .execute();
}

/** What has no answer is blank, and says why. */
async function fillIn(
  tx: Tx,
  at: Date,
  lead: Viewer,
  { id, file, content }: { id: string; file: FictitiousApplication; content: CallContent },
): Promise<void> {
  const db = tx.withTables<LabelTables & SupportTables>();
  const signed = signature(lead, at);
  const edited = { candidature_id: id, version: 1, edited_by: signed.person_id, edited_at: at };
  const questions = content.criteria.flatMap((one) => one.questions);
  const answers = questions.map(({ key }, rank) => {
    const text = file.answers[rank] ?? '';
    const blank = text === '' ? file.blank : null;
    const written = { text, ...(file.syntax && { syntax: file.syntax }) };
    return { ...edited, ...written, question: key, blank_reason: blank, readiness: 'ready' as const };
  });
  await db.insertInto('label.answer').values(answers).execute();
  await db.insertInto('label.answer_revision').values(answers).execute();
  const unknown = { figure_id: null, blank_reason: file.blank };
  await db
    .insertInto('label.figure_choice')
    .values(content.indicators.map(({ key }) => ({ ...edited, ...unknown, indicator: key })))
    .execute();
  const missing = { candidature_id: id, reason: file.blank, ...signed };
  await db
    .insertInto('label.piece_blank')
    .values(content.pieces.map(({ slot }) => ({ ...missing, id: newId(at), slot })))
    .execute();
}
