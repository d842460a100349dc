import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { setTimeZone } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { hasAdministrator, mainOrganisation } from '#people/public.ts';
import { enterOrganisation, enterPerson, newLink, openSession, useLink } from '#people/writes.ts';
import type { NamedTerritory, PlaceAbroad } from '#register/public.ts';
import { storePerimeter, storeTerritoryAbroad } from '#register/writes.ts';
import type { Identity } from '../core/identity.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { dayIn } from '../core/settings.rules.ts';
import type { SiteTables } from '../core/tables.ts';
import { setUpLinkKind } from './link-kind.rules.ts';
import { grant, type SettingsChange, storeIdentity, storeSettings } from './settings.actions.ts';

/** The path of a new set-up link, which replaces the previous one; null once the instance has an administrator. */
export async function issueSetUpLink(ctx: Ctx): Promise<string | null> {
  if (await hasAdministrator(ctx)) return null;
  const { secret, hash } = newLink(setUpLinkKind, ctx.now());
  const link = { token_hash: hash, created_at: ctx.now() };
  await runAction(ctx, {
    allowed: those(sitePermissions, 'settings.edit'),
    once: null,
    events: { event: 'set_up_link.issued', subject: 'site/set-up' },
    work: async (tx) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.set_up_link')
        .values({ single: true, ...link })
        .onConflict((conflict) => conflict.column('single').doUpdateSet(link))
        .execute();
      return ok(null);
    },
  });
  return `/installation/${secret}`;
}

export interface SetUp extends SettingsChange {
  readonly person: { readonly name: string; readonly email: string };
  /** Of the page: the administrator's mail is written in it. */
  readonly lang?: Lang;
  readonly identity: Identity;
  readonly perimeter: readonly NamedTerritory[];
  readonly abroad?: PlaceAbroad | null;
}

const tooLate: Fault<'ALREADY_SET_UP'> = { field: null, code: 'ALREADY_SET_UP' };

/** Sets an empty instance up in one transaction and signs its first administrator in. */
export async function setUp(
  ctx: Ctx,
  token: string,
  given: SetUp,
): Promise<Result<{ session: string }, typeof tooLate>> {
  const at = ctx.now();
  // The author is created by the transaction itself; the journal reads it when the work is done.
  const signed = { ...ctx };
  const done = await runAction<{ session: string; events: JournalEvent[] }, typeof tooLate>(signed, {
    allowed: everybody(),
    once: null,
    events: ({ events }) => events,
    work: async (tx) => {
      if (!(await useLink(tx, setUpLinkKind, token, at))) return refuse(tooLate);
      const personId = await enterPerson(tx, { ...given.person, standing: 'user' }, at);
      const organisationId = await enterOrganisation(
        tx,
        { slug: 'instance', name: 'Cette instance de Totem', kind: 'instance' },
        at,
      );
      const startsOn = dayIn(given.timeZone, at);
      const mandate = await grant(
        tx,
        { personId, organisationId, role: 'administrator', startsOn, grantedBy: 'set-up' },
        at,
      );
      signed.author = { kind: 'person', id: personId, mandateId: mandate.id };
      const events: JournalEvent[] = [
        { event: 'instance.set_up', subject: 'site/set-up' },
        mandate.event,
        ...(await storeSettings(tx, given, { personId, grantedBy: mandate.id }, at)),
        await storeIdentity(tx, null, given.identity),
        { event: 'session.opened', subject: `people/person/${personId}`, data: { by: 'set-up' } },
      ];
      const territory = await mainOrganisation({ db: readOnly(tx) }, 'territory');
      if (territory && given.abroad) await storeTerritoryAbroad(tx, territory.id, given.abroad);
      if (territory && (given.perimeter.length > 0 || given.abroad))
        events.push(await storePerimeter(tx, ctx, territory.id, given.perimeter));
      return ok({
        events,
        session: await openSession(tx, { personId, mandateId: mandate.id, lang: given.lang }, at),
      });
    },
    // `--administrator` created the instance's organisation first.
    constraints: { organisation_slug_key: tooLate },
  });
  if (done.ok) setTimeZone(given.timeZone);
  return done;
}
