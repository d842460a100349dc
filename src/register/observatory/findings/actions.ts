// The journal is public and a key can tell what a private list says, so no entry names a finding.

import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned, territoryOf } from '#register/actors/core/territory.queries.ts';
import { figuresOf } from './kept.rules.ts';
import { type Finding, inBoth, sentenceOf } from './model/finding.rules.ts';
import { type Title, withTitle } from './title.rules.ts';

type Done = Promise<Result<null, Repeated>>;

function change(ctx: Ctx, event: string, once: string | null, work: (tx: Tx) => Promise<unknown>): Done {
  return runAction<null>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once,
    events: { event, subject: `register/kept_finding/${found(ctx.territory).id}` },
    work: async (tx) => {
      await work(tx);
      return ok(null);
    },
  });
}

function insertLast(
  tx: Tx,
  ctx: Ctx,
  finding: Finding,
  title: Title | null,
  isEdit: boolean,
): Promise<unknown> {
  const sentence = inBoth((lang) => sentenceOf(withTitle(finding, title), lang));
  const lastRead = { ...sentence, figures: figuresOf(finding) };
  return sql`insert into register.kept_finding (id, territory_id, key, position, last_read, rewording)
    select ${newId(ctx.now())}::uuid, ${territoryOf(ctx)}, ${finding.key}, coalesce(max(position), 0) + 1,
      ${JSON.stringify(lastRead)}::jsonb, ${title && JSON.stringify(title)}::jsonb
    from register.kept_finding where ${owned(ctx)}
    on conflict on constraint kept_finding_once
    do ${isEdit ? sql`update set last_read = excluded.last_read, rewording = excluded.rewording` : sql`nothing`}`.execute(
    tx,
  );
}

/** They come after those that are kept already. A strength becomes public. */
export function keepFindings(ctx: Ctx, findings: readonly Finding[], once: string | null): Done {
  return change(ctx, 'territory_finding.kept', once, async (tx) => {
    for (const finding of findings) await insertLast(tx, ctx, finding, null, false);
  });
}

/** Keeps a proposal under this title, or without one. */
export function saveTitle(ctx: Ctx, proposal: Finding, title: Title | null, once: string | null): Done {
  return change(ctx, 'territory_finding.edited', once, (tx) => insertLast(tx, ctx, proposal, title, true));
}

export function publishWeakness(ctx: Ctx, key: string, isPublished: boolean, once: string): Done {
  return change(ctx, `territory_finding.${isPublished ? 'published' : 'withdrawn'}`, once, (tx) =>
    sql`update register.kept_finding set is_published = ${isPublished}
      where ${owned(ctx)} and key = ${key}`.execute(tx),
  );
}

export function removeFinding(ctx: Ctx, key: string, once: string): Done {
  return change(ctx, 'territory_finding.removed', once, (tx) =>
    sql`delete from register.kept_finding where ${owned(ctx)} and key = ${key}`.execute(tx),
  );
}

/** It changes places with its neighbour. */
export function moveFinding(ctx: Ctx, key: string, neighbour: string, once: string): Done {
  return change(ctx, 'territory_finding.moved', once, (tx) =>
    sql`update register.kept_finding as one set position = other.position from register.kept_finding as other
      where ${owned(ctx, 'one')} and other.territory_id = one.territory_id
        and (one.key, other.key) in ((${key}, ${neighbour}), (${neighbour}, ${key}))`.execute(tx),
  );
}
