import type { Ctx } from '#kit/context/ctx.ts';
import { letterheadOf } from '#people/public.ts';
import type { NamedTerritory } from '../core/model.rules.ts';
import { readPressSettings } from '../press/queries.ts';

export async function letterheadAddress(ctx: Ctx, organisationId: string): Promise<string | null> {
  const { contact } = await letterheadOf(ctx, organisationId);
  return /[\p{L}\d._+-]+@[\p{L}\d-]+(\.[\p{L}\d-]+)+/u.exec(contact)?.[0] ?? null;
}

/** The address that a team has made public: its letterhead's, or else its press contact's. */
export async function publicAddressOf(ctx: Ctx, territory: NamedTerritory): Promise<string | null> {
  const address = await letterheadAddress(ctx, territory.id);
  return address ?? ((await readPressSettings({ db: ctx.db, territory })).email || null);
}
