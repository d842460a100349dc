import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import type { LegalSettings } from '../core/legal.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { settingsTopic } from '../core/settings.rules.ts';

const savedEvents = {
  contacts: 'site_contacts.saved',
  statement: 'accessibility_statement.saved',
  audit: 'accessibility_audit.saved',
  processing: 'processing_record.saved',
} as const;

/** The journal gets none of the content: it may name a person, and could not be erased there. */
function store(
  ctx: Ctx,
  name: keyof LegalSettings,
  content: string | null,
  event: string,
): Promise<Result<null, never>> {
  const at = ctx.now();
  return runAction<null, never>(ctx, {
    allowed: those(sitePermissions, 'settings.edit'),
    once: null,
    events: { event, subject: settingsTopic },
    work: async (tx) => {
      await sql`
        insert into site.legal_setting (name, content, created_at, updated_at)
        values (${name}, ${content}::text::jsonb, ${at}, ${at})
        on conflict (name) do update set content = excluded.content, updated_at = excluded.updated_at`.execute(
        tx,
      );
      return ok(null);
    },
  });
}

export function saveLegalSetting<Name extends keyof LegalSettings>(
  ctx: Ctx,
  name: Name,
  content: NonNullable<LegalSettings[Name]>,
): Promise<Result<null, never>> {
  return store(ctx, name, JSON.stringify(content), savedEvents[name]);
}

export function removeAudit(ctx: Ctx): Promise<Result<null, never>> {
  return store(ctx, 'audit', null, 'accessibility_audit.removed');
}
