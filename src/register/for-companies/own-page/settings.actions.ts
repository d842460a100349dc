import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { territoryOf } from '#register/actors/core/territory.queries.ts';
import type { CompanySettings } from '#register/community/companies/settings.rules.ts';

export function saveCompanySettings(ctx: Ctx, settings: CompanySettings): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once: null,
    events: { event: 'company_settings.saved', subject: 'register/company-settings' },
    work: async (tx) => {
      await sql`insert into register.company_settings as stored (territory_id, content)
        values (${territoryOf(ctx)}, ${JSON.stringify(settings)}::jsonb)
        on conflict (territory_id) do update set content = stored.content || excluded.content`.execute(tx);
      return ok(null);
    },
  });
}
