import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { those } from '#kit/http/route-line.ts';
import { outreachPermissions } from '../core/access.rules.ts';
import type { PressSettings } from './queries.ts';

export type PressEdit = PressSettings & { readonly isEnglishChecked?: boolean };

/** Without an address, the contact is deleted. */
export function savePressSettings(
  ctx: Ctx,
  territoryId: string,
  { values }: Submitted<PressEdit>,
): Promise<Result<null, Repeated>> {
  const { introFr, introEn, name, email, phone, isEnglishChecked = false } = values;
  return runAction<null, never>(ctx, {
    allowed: those(outreachPermissions, 'press.edit'),
    once: null,
    events: { event: 'press_kit.edited', subject: `outreach/press/${territoryId}` },
    work: async (tx) => {
      await sql`insert into outreach.press_introduction as held (territory_id, text_fr, text_en) values (${territoryId}, ${introFr}, ${introEn})
        on conflict (territory_id) do update set text_fr = excluded.text_fr, text_en = excluded.text_en,
          is_english_outdated = not ${isEnglishChecked}::boolean and held.text_en <> '' and held.text_en = excluded.text_en
            and (held.is_english_outdated is true or held.text_fr not in ('', excluded.text_fr))`.execute(tx);
      await sql`delete from outreach.press_contact where territory_id = ${territoryId}`.execute(tx);
      if (email !== '')
        await sql`insert into outreach.press_contact (id, territory_id, name, email, phone)
          values (${newId(ctx.now())}, ${territoryId}, ${name}, ${email}, ${phone})`.execute(tx);
      return ok(null);
    },
  });
}
