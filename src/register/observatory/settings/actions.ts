import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Description } from '#register/actors/core/description.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { type PerimeterRefusal, parsePerimeter } from '#register/actors/places/perimeter.rules.ts';
import { storePerimeter, storeTerritoryAbroad } from '../../writes.ts';
import { readTerritoryAbroad } from './abroad.rules.ts';

/** Replaces the description of the register of `ctx.territory`. */
export function describeRegister(ctx: Ctx, given: Description): Promise<Result<null, never>> {
  const { id } = found(ctx.territory);
  return runAction<null, never>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: { event: 'register.described', subject: `register/description/${id}` },
    work: async (tx) => {
      await sql`insert into register.description (territory_id, lead_fr, lead_en, notes_fr, notes_en, beside, heading_fr, heading_en)
      values (${id}::uuid, ${given.leadFr}, ${given.leadEn}, ${given.notesFr}, ${given.notesEn}, ${given.beside || null},
        ${given.headingFr}, ${given.headingEn})
      on conflict (territory_id) do update set lead_fr = excluded.lead_fr, lead_en = excluded.lead_en,
        notes_fr = excluded.notes_fr, notes_en = excluded.notes_en, beside = excluded.beside,
        heading_fr = excluded.heading_fr, heading_en = excluded.heading_en`.execute(tx);
      return ok(null);
    },
  });
}

/** Replaces the territory's perimeter with the places typed, and its city and country if they were sent. */
export async function setPerimeter(
  ctx: Ctx,
  viewer: Viewer,
  text: string,
  abroad?: { readonly city: string; readonly country: string },
): Promise<Result<JournalEvent, Objection<PerimeterRefusal | 'COUNTRY_UNKNOWN' | 'CITY_TOO_LONG'>>> {
  const { id } = found(ctx.territory);
  if (!may(viewer, registerPermissions, 'register.configure', id)) throw new Stop('NOT_FOUND');
  const places = parsePerimeter(text);
  if (!places.ok) return places;
  const place = readTerritoryAbroad(abroad ?? { city: '', country: '' });
  if (!place.ok) return place;
  return runAction<JournalEvent, never>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: (event) => event,
    work: async (tx) => {
      if (abroad) await storeTerritoryAbroad(tx, id, place.value);
      return ok(await storePerimeter(tx, ctx, id, places.value));
    },
  });
}
