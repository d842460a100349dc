import type { Lang } from '#kit/base/i18n.ts';
import { newSecret, sha256 } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { extendedHours, type SignInMethod, sessionEnd } from '../core/session.rules.ts';
import type { PeopleTables } from '../core/tables.ts';

export interface NewSession {
  readonly personId: string;
  readonly mandateId: string | null;
  readonly demo?: boolean;
  readonly method?: SignInMethod;
  readonly device?: string | null;
  readonly passkeyId?: string;
  /** It lasts 30 days. */
  readonly extended?: boolean;
  /** Of the page on which they signed in. Their mail is written in it, unless they chose a language. */
  readonly lang?: Lang | undefined;
}

/** Opens a session for a person whom the caller has identified. Answers its token. */
export async function openSession(tx: Tx, session: NewSession, at: Date): Promise<string> {
  const token = newSecret();
  await tx
    .withTables<PeopleTables>()
    .insertInto('people.session')
    .values({
      token_hash: sha256(token),
      person_id: session.personId,
      mandate_id: session.mandateId,
      demo: session.demo ?? false,
      method: session.method ?? null,
      device: session.device ?? null,
      passkey_id: session.passkeyId ?? null,
      created_at: at,
      extended: session.extended ?? false,
      expires_at: sessionEnd(at, session.extended ? extendedHours : undefined),
    })
    .execute();
  if (session.lang)
    await tx
      .withTables<PeopleTables>()
      .updateTable('people.person')
      .set({ sign_in_lang: session.lang })
      .where('id', '=', session.personId)
      .execute();
  return token;
}
