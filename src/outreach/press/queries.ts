import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

/** What a territory's team wrote for its press kit. A text that it left out is empty. */
export type PressSettings = Readonly<Record<'introFr' | 'introEn' | 'name' | 'email' | 'phone', string>>;

const blank: PressSettings = { introFr: '', introEn: '', name: '', email: '', phone: '' };

export async function readPressSettings({
  db,
  territory,
}: Pick<Ctx, 'db' | 'territory'>): Promise<PressSettings> {
  if (!territory) return blank;
  const { rows } = await sql<PressSettings>`
    select i.text_fr as "introFr", i.text_en as "introEn", coalesce(c.name, '') as name, coalesce(c.email, '') as email,
      coalesce(c.phone, '') as phone
    from outreach.press_introduction as i left join outreach.press_contact as c using (territory_id)
    where territory_id = ${territory.id}`.execute(db);
  return rows[0] ?? blank;
}

export async function isPressEnglishOutdated({
  db,
  territory,
}: Pick<Ctx, 'db' | 'territory'>): Promise<boolean> {
  const { rows } = await sql`select from outreach.press_introduction
    where territory_id = ${territory?.id ?? null}::uuid and is_english_outdated`.execute(db);
  return rows.length > 0;
}
