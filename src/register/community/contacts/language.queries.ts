import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { languagesOf } from '#people/public.ts';

/** By address: the language of its account, else that of its last request to be listed. Absent when neither is known. */
export async function contactLanguages(db: ReadDb, addresses: readonly string[]): Promise<Map<string, Lang>> {
  const { rows } = await sql<{ email: string; lang: Lang }>`select email, lang from register.submission
    where email = any(${addresses}::text[]) and state <> 'refused' order by at`.execute(db);
  return new Map([
    ...rows.map(({ email, lang }) => [email, lang] as const),
    ...(await languagesOf({ db }, addresses)),
  ]);
}
