import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { moveEventsToZone } from '#events/writes.ts';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Area } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { defaultTimeZone, setTimeZone } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { findMandate, findOrganisation, mainOrganisation } from '#people/public.ts';
import { enterOrganisation, entrustMandate, renameOrganisation } from '#people/writes.ts';
import { requireEditor } from '../core/editor.actions.ts';
import type { Identity, Logo } from '../core/identity.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { dayIn, type NewOrganisation, type SiteSettings, settingsTopic } from '../core/settings.rules.ts';
import { identityOf, siteState } from '../core/site.queries.ts';
import type { SiteTables } from '../core/tables.ts';

export interface SettingsChange extends SiteSettings {
  /** What a newly run activity lacks. */
  readonly organisations: readonly NewOrganisation[];
  /** If the zone changes, an event at 18:00 stays at 18:00. */
  readonly keepsEventHours?: boolean;
}

type Refusal = Fault<'ZONE_TOO_EARLY' | 'ALREADY_DONE' | 'CHANGED_MEANWHILE'>;

/** Changes the time zone and what is run. Stopping an activity deletes nothing. */
export async function saveSettings(
  ctx: Ctx,
  viewer: Viewer,
  change: SettingsChange,
  once: string,
): Promise<Result<unknown, Refusal>> {
  await requireEditor(ctx, viewer, 'settings.edit');
  const at = ctx.now();
  const mandate = present(await findMandate(ctx, viewer.acting?.id ?? ''), 'an editor has a mandate');
  // Further west it may still be yesterday, when this administrator had no mandate: they would be locked out.
  if (dayIn(change.timeZone, at) < mandate.startsOn)
    return refuse({ field: 'timeZone', code: 'ZONE_TOO_EARLY' });
  const holder = { personId: present(viewer.personId, 'an editor is a person'), grantedBy: mandate.id };
  const done = await runAction<JournalEvent[], Refusal>(ctx, {
    allowed: those(sitePermissions, 'settings.edit'),
    once,
    events: (events) => events,
    work: async (tx) => {
      const moved = await moveEvents(tx, change, at);
      return ok([...moved, ...(await storeSettings(tx, change, holder, at))]);
    },
    constraints: {
      organisation_slug_key: { field: null, code: 'CHANGED_MEANWHILE' },
    },
  });
  if (done.ok) setTimeZone(change.timeZone);
  return done;
}

/** For an area that needs no new organisation. The other settings stay as they are. */
export async function switchOnArea(ctx: Ctx, area: Area): Promise<void> {
  await runAction(ctx, {
    allowed: those(sitePermissions, 'settings.edit'),
    once: null,
    events: { event: 'settings.saved', subject: settingsTopic, data: { switchedOn: area } },
    work: async (tx) => {
      await sql`update site.settings set areas_off = areas_off - ${area}::text`.execute(tx);
      return ok(null);
    },
  });
}

async function moveEvents(
  tx: Tx,
  { timeZone, keepsEventHours = false }: SettingsChange,
  at: Date,
): Promise<JournalEvent[]> {
  const { rows } = await sql<{
    zone: string;
  }>`select time_zone as zone from site.settings for update`.execute(tx);
  const zones = { from: rows[0]?.zone ?? defaultTimeZone, to: timeZone, keepsHours: keepsEventHours };
  const ids = await moveEventsToZone(tx, zones, at);
  return ids.map((id) => ({ event: 'event.saved', subject: `events/event/${id}` }));
}

/** Writes the settings and creates the organisations, each with a mandate for `holder`. */
export async function storeSettings(
  tx: Tx,
  { timeZone, runs, unticked, opensOnApplication = false, organisations }: SettingsChange,
  holder: { readonly personId: string; readonly grantedBy: string },
  at: Date,
): Promise<JournalEvent[]> {
  const row = {
    time_zone: timeZone,
    runs: JSON.stringify(runs),
    areas_off: unticked ? JSON.stringify(unticked) : null,
    opens_on_application: opensOnApplication,
  };
  await tx
    .withTables<SiteTables>()
    .insertInto('site.settings')
    .values({ single: true, ...row })
    .onConflict((conflict) => conflict.column('single').doUpdateSet(row))
    .execute();
  const events: JournalEvent[] = [
    {
      event: 'settings.saved',
      subject: settingsTopic,
      data: { timeZone, runs, opensOnApplication, ...(unticked && { areasOff: [...unticked] }) },
    },
  ];
  for (const { name, kind, role } of organisations) {
    const organisationId = await enterOrganisation(tx, { slug: await freeSlug(tx, name), name, kind }, at);
    events.push({
      event: 'organisation.added',
      subject: `people/organisation/${organisationId}`,
      data: { name, kind },
    });
    events.push(
      (await grant(tx, { ...holder, organisationId, role, startsOn: dayIn(timeZone, at) }, at)).event,
    );
  }
  return events;
}

export async function grant(
  tx: Tx,
  mandate: Parameters<typeof entrustMandate>[1],
  at: Date,
): Promise<{ id: string; event: JournalEvent }> {
  const id = await entrustMandate(tx, mandate, at);
  const data = {
    organisation: mandate.organisationId,
    role: mandate.role,
    starts_on: mandate.startsOn,
    ends_on: null,
  };
  return { id, event: { event: 'mandate.granted', subject: `people/mandate/${id}`, data } };
}

/** One body may be both the territory and the council under one name: the second slug gets a number. */
async function freeSlug(tx: Tx, name: string): Promise<string> {
  let slug = slugOf(name);
  for (let rank = 2; await findOrganisation({ db: readOnly(tx) }, slug); rank += 1)
    slug = `${slugOf(name)}-${rank}`;
  return slug;
}

/** Replaces the identity of a site. A territory that bore the site's name is renamed with it. */
export async function saveIdentity(
  ctx: Ctx,
  viewer: Viewer,
  identity: Identity,
): Promise<Result<unknown, never>> {
  await requireEditor(ctx, viewer, 'identity.edit');
  const state = await siteState(ctx);
  const territory = state.territories.find((one) => one.id === ctx.territory?.id);
  const { name } = identity;
  return runAction<JournalEvent[], never>(ctx, {
    allowed: those(sitePermissions, 'identity.edit'),
    once: null,
    events: (events) => events,
    work: async (tx) => {
      const events = [await storeIdentity(tx, territory?.id ?? null, identity)];
      // The instance keeps this identity if it stops running the territory.
      if (territory && territory.id === state.root?.id) events.push(await storeIdentity(tx, null, identity));
      if (territory?.name === identityOf(state, territory).name && territory.name !== name) {
        await renameOrganisation(tx, territory.id, name, ctx.now());
        events.push({
          event: 'organisation.renamed',
          subject: `people/organisation/${territory.id}`,
          data: { name },
        });
      }
      return ok(events);
    },
  });
}

/** The reverse: a site that bore its territory's name takes the new one. */
export async function renameSite(
  tx: Tx,
  { id, before, name }: { readonly id: string; readonly before: string; readonly name: string },
): Promise<JournalEvent[]> {
  const isMain = (await mainOrganisation({ db: readOnly(tx) }, 'territory'))?.id === id;
  const { rows } = await sql<{ owner: string | null; content: Identity }>`
    select territory_id as owner, content from site.identity
    where content ->> 'name' = ${before} and (territory_id = ${id} or (territory_id is null and ${isMain})) for update`.execute(
    tx,
  );
  const events: JournalEvent[] = [];
  for (const { owner, content } of rows) events.push(await storeIdentity(tx, owner, { ...content, name }));
  return events;
}

export async function storeIdentity(
  tx: Tx,
  territoryId: string | null,
  identity: Identity,
): Promise<JournalEvent> {
  const content = JSON.stringify(identity);
  // The menus have their own page, and may have changed since this identity was read.
  await sql`insert into site.identity as stored (territory_id, content) values (${territoryId}, ${content}::jsonb)
    on conflict on constraint identity_once do update
    set content = (excluded.content - 'menus') || jsonb_strip_nulls(jsonb_build_object('menus', stored.content -> 'menus'))`.execute(
    tx,
  );
  return {
    event: 'identity.saved',
    subject: `site/identity/${territoryId ?? 'instance'}`,
    data: JSON.parse(JSON.stringify({ ...identity, menus: undefined })),
    topic: settingsTopic,
  };
}

/** Stores a logo that its form has checked. */
export async function storeLogo(ctx: Ctx, file: IncomingFile): Promise<Logo> {
  await ctx.files.put(file.sha256, await readFile(file.path), mediaTypes[file.type]);
  return { sha256: file.sha256, mediaType: mediaTypes[file.type] };
}
