import { type Repeated, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { addressIn, inLang, type Lang, languages, type Said } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { translatedMail } from '#kit/base/mail-text.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { roleNames, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { defaultIdentity } from '#kit/http/visit.ts';
import { roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { mailWords } from '../core/messages.ts';
import { mayKeepMandate, peoplePermissions } from '../core/permissions.ts';
import { roleFits } from '../core/roles.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { addMessage, enterPerson, entrustMandate } from '../writes.ts';
import { aboutRole } from './mail-topic.queries.ts';
import { isLastAdministrator } from './mandates.queries.ts';
import { type EndCode, type Grant, judgeEnd } from './rules.ts';

export type GrantRefusal = 'ALREADY_HELD' | 'ROLE_DOES_NOT_FIT' | Repeated;

const allowed = those(peoplePermissions, 'mandates.list');

/** How the person learns of it: in their language if it is known, else in that of the one who grants, with the address where to sign in. */
export interface Notice {
  readonly lang: Lang;
  readonly publicUrl: string;
  readonly siteName: string;
  /** Kept as the language of their mail, unless their account has one. */
  readonly mailLang?: Lang | undefined;
}

/** After this long, the news of a mandate is no longer news. */
const noticeDays = 30;

export interface NewGrant extends Grant {
  /** For the example: the holder is fictitious, and the ids are the same on every instance. */
  readonly fictitious?: { readonly personId: string; readonly mandateId: string };
}

export interface Granted extends Grant {
  readonly id: string;
}

/** What the journal says of a grant. */
export type GrantedRole = Omit<Granted, 'name' | 'email'>;

/**
 * Gives one person these mandates, all or none. Outside what the viewer keeps, the organisation does not exist for them
 * (NOT_FOUND).
 */
export function grantMandates(
  ctx: Ctx,
  viewer: Viewer,
  { grants, once }: { readonly grants: readonly NewGrant[]; readonly once: string },
  notice: Notice | null,
): Promise<Result<Granted[], GrantRefusal>> {
  return runAction<Granted[], GrantRefusal>(ctx, {
    allowed,
    once,
    events: (granted) => granted.map(grantEvent),
    work: (tx) => storeGrants(tx, viewer, { grants, notice }, ctx.now()),
    constraints: { mandate_held_once: 'ALREADY_HELD', mandate_same_start: 'ALREADY_HELD' },
  });
}

/** Stores the mandates of one person, who is created when unknown, and with a `notice` one message that lists them. */
export async function storeGrants(
  tx: Tx,
  viewer: Viewer,
  { grants, notice }: { readonly grants: readonly NewGrant[]; readonly notice: Notice | null },
  at: Date,
): Promise<Result<Granted[], 'ROLE_DOES_NOT_FIT'>> {
  const [first] = grants;
  if (!first) return ok([]);
  const standing = first.fictitious ? 'fictitious' : 'user';
  const personId = await enterPerson(
    tx,
    { name: first.name, email: first.email, standing },
    at,
    first.fictitious?.personId,
  );
  const granted: Granted[] = [];
  const titles: Record<Lang, string[]> = { fr: [], en: [] };
  for (const grant of grants) {
    if (!mayKeepMandate(viewer, grant.role, grant.organisationId)) throw new Stop('NOT_FOUND');
    const organisation = await organisationOf(tx, grant.organisationId);
    if (!roleFits(grant.role, organisation.kind)) return refuse('ROLE_DOES_NOT_FIT');
    const id = await entrustMandate(
      tx,
      { ...grant, personId, grantedBy: viewer.acting?.id ?? '' },
      at,
      grant.fictitious?.mandateId,
    );
    granted.push({ ...grant, id });
    for (const lang of languages)
      titles[lang].push(roleWithOrganisation(roleNames[grant.role][lang], organisation.name));
  }
  if (notice?.mailLang) await setFirstMailLang(tx, personId, notice.mailLang);
  const inviter = viewer.name ?? viewer.acting?.organisationName ?? '';
  if (notice)
    await addMessage(
      tx,
      { ...message(first, titles, { ...notice, inviter }, at), about: grants.map(aboutRole) },
      at,
    );
  return ok(granted);
}

async function setFirstMailLang(tx: Tx, personId: string, lang: Lang): Promise<void> {
  await tx
    .withTables<PeopleTables>()
    .updateTable('people.person')
    .set({ mail_lang: lang })
    .where('id', '=', personId)
    .where('mail_lang', 'is', null)
    .where('sign_in_lang', 'is', null)
    .execute();
}

export function grantEvent({ id, organisationId, role, startsOn, endsOn }: GrantedRole): JournalEvent {
  return {
    event: 'mandate.granted',
    subject: `people/mandate/${id}`,
    data: { organisation: organisationId, role, starts_on: startsOn, ends_on: endsOn },
  };
}

async function organisationOf(tx: Tx, id: string) {
  const organisation = await tx
    .withTables<PeopleTables>()
    .selectFrom('people.organisation')
    .select(['name', 'kind'])
    .where('id', '=', id)
    // Waits for a correction of its type.
    .forKeyShare()
    .executeTakeFirst();
  if (!organisation) throw new Stop('NOT_FOUND');
  return organisation;
}

function message(
  grant: Grant,
  titles: Said<readonly string[]>,
  notice: Notice & { readonly inviter: string },
  at: Date,
) {
  const mail = translatedMail((lang) => {
    const w = inLang(mailWords, lang);
    const signIn = notice.publicUrl + addressIn(lang, '/connexion');
    const { host } = new URL(notice.publicUrl);
    const site = notice.siteName === defaultIdentity.name ? host : `${notice.siteName} (${host})`;
    const invitation = w.invitedBy(notice.inviter, site);
    return {
      subject: w.mandateSubject,
      body: w.mandateBody(invitation, titles[lang], formatPartialDate(grant.startsOn, lang), signIn),
    };
  }, notice.lang);
  return {
    recipient: grant.email,
    namesSite: true,
    ...mail,
    usefulUntil: new Date(at.getTime() + noticeDays * 86_400_000),
  };
}

export type EndRefusal = EndCode | 'LAST_ADMINISTRATOR';

/**
 * Ends a mandate on `day`, the first day it no longer holds. Nothing is deleted: what was done under it stays explained.
 * A mandate that the viewer does not keep does not exist for them (NOT_FOUND).
 */
export async function endMandate(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly mandateId: string; readonly day: string },
): Promise<Result<null, EndRefusal>> {
  const { mandateId, day } = input;
  if (!isId(mandateId)) throw new Stop('NOT_FOUND');
  const today = civilDay(ctx.now());
  const event = { event: 'mandate.ended', subject: `people/mandate/${mandateId}`, data: { ends_on: day } };
  return runAction<null, EndRefusal>(ctx, {
    allowed,
    once: null,
    // A cancelled role cannot be given a later end once another has replaced it.
    constraints: { mandate_same_start: 'ALREADY_ENDED' },
    events: event,
    work: async (tx) => {
      const mandate = found(await lockMandate(tx, mandateId));
      if (!mayKeepMandate(viewer, mandate.role, mandate.organisation_id)) throw new Stop('NOT_FOUND');
      const codes: EndRefusal[] = judgeEnd(
        { startsOn: mandate.starts_on, endsOn: mandate.ends_on },
        day,
        today,
      );
      if (mandate.role === 'administrator') {
        await lockAdministrators(tx);
        if (await isLastAdministrator({ db: readOnly(tx), now: ctx.now }, mandateId))
          codes.push('LAST_ADMINISTRATOR');
      }
      if (codes.length > 0) return refuse(...codes);
      await tx
        .withTables<PeopleTables>()
        .updateTable('people.mandate')
        .set({ ends_on: day })
        .where('id', '=', mandateId)
        .execute();
      return ok(null);
    },
  });
}

function lockMandate(tx: Tx, id: string) {
  return tx
    .withTables<PeopleTables>()
    .selectFrom('people.mandate')
    .select(['role', 'organisation_id', 'starts_on', 'ends_on'])
    .where('id', '=', id)
    .forUpdate()
    .executeTakeFirst();
}

/** Locked in one order, so that two administrators who end each other's mandate at once do not both succeed. */
async function lockAdministrators(tx: Tx): Promise<void> {
  await tx
    .withTables<PeopleTables>()
    .selectFrom('people.mandate')
    .select('id')
    .where('role', '=', 'administrator')
    .orderBy('id')
    .forUpdate()
    .execute();
}
