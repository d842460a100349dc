import { sql } from 'kysely';
import { predates, skippedFormat5 } from '#kit/context/releases.ts';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { type CompanySettings, defaultCompanySettings } from './settings.rules.ts';

/** An upgrade starts no new mail: an instance that never mailed its members waits for its team to turn that on. */
export async function readCompanySettings(ctx: Reader): Promise<CompanySettings> {
  const { rows } = await sql<{
    content: Partial<CompanySettings> | null;
    isUpgraded: boolean;
    neverReminded: boolean;
  }>`
    select (select content from register.company_settings where ${owned(ctx)}), ${skippedFormat5} as "isUpgraded",
      ${predates('1512')} as "neverReminded"`.execute(ctx.db);
  return {
    ...defaultCompanySettings,
    mailsMembers: !rows[0]?.isUpgraded,
    remindsIntroductions: !rows[0]?.neverReminded,
    ...rows[0]?.content,
  };
}

/** Whether the public form « Devenir adhérent » is offered. */
export const isJoiningPublic: (ctx: Reader) => Promise<boolean> = keptDuringEdits(
  async (ctx: Reader) => (await readCompanySettings(ctx)).joining === 'everybody',
);
