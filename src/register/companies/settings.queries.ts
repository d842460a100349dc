import { sql } from 'kysely';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { type CompanySettings, defaultCompanySettings } from './settings.rules.ts';

export async function readCompanySettings(ctx: Reader): Promise<CompanySettings> {
  const { rows } = await sql<{ content: Partial<CompanySettings> }>`
    select content from register.company_settings where ${owned(ctx)}`.execute(ctx.db);
  return { ...defaultCompanySettings, ...rows[0]?.content };
}

/** Whether the public form « Devenir adhérent » is offered. */
export const isJoiningPublic: (ctx: Reader) => Promise<boolean> = keptDuringEdits(
  async (ctx: Reader) => (await readCompanySettings(ctx)).joining === 'everybody',
);
