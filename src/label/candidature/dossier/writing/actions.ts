// The journal is public: it learns neither a comment's text, nor its question, nor an owner.
import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { hidden } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { labelPermissions, ownCandidature, signature } from '../../../core/permissions.ts';
import { type CommentChange, mayChangeComment, type QuestionComment, type Writer } from './rules.ts';

type Done = Promise<Result<null, Repeated>>;

interface OnDraft {
  readonly slug: string;
  readonly once: string | null;
}

async function write(
  ctx: Ctx,
  viewer: Viewer,
  { slug, once, event }: OnDraft & { readonly event: string },
  statement: (candidatureId: string) => RawBuilder<unknown>,
): Done {
  const { id } = await ownCandidature(ctx, viewer, slug);
  return runAction<null>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once,
    events: { event, subject: `label/draft/${id}` },
    work: async (tx) => {
      await statement(id).execute(tx);
      return ok(null);
    },
  });
}

/** A null owner leaves these questions to nobody. */
export function assignQuestions(
  ctx: Ctx,
  viewer: Viewer,
  {
    questions,
    owner,
    ...draft
  }: OnDraft & { readonly questions: readonly string[]; readonly owner: Writer | null },
): Done {
  return write(ctx, viewer, { ...draft, event: 'question_owners.changed' }, (id) =>
    owner === null
      ? sql`delete from label.question_owner where candidature_id = ${id} and question = any(${questions}::text[])`
      : sql`insert into label.question_owner (candidature_id, question, person_id)
          select ${id}::uuid, question, ${owner.id}::uuid from unnest(${questions}::text[]) as question order by question
          on conflict on constraint question_owner_once do update set person_id = excluded.person_id`,
  );
}

export function addComment(
  ctx: Ctx,
  viewer: Viewer,
  { question, said, ...draft }: OnDraft & Pick<QuestionComment, 'question' | 'said'>,
): Done {
  const { at, person_id, mandate_id } = signature(viewer, ctx.now());
  return write(
    ctx,
    viewer,
    { ...draft, event: 'question_comment.added' },
    (id) =>
      sql`insert into label.question_comment (id, candidature_id, question, said, at, person_id, mandate_id)
      values (${newId(at)}, ${id}, ${question}, ${said}, ${at}, ${person_id}, ${mandate_id})`,
  );
}

/** For a correction, `comment` holds the new text. */
export function changeComment(
  ctx: Ctx,
  viewer: Viewer,
  {
    comment,
    change,
    ...draft
  }: OnDraft & { readonly comment: QuestionComment; readonly change: CommentChange },
): Done {
  if (!mayChangeComment(viewer, comment, change)) throw new Stop('FORBIDDEN');
  const statements: Readonly<Record<CommentChange, RawBuilder<unknown>>> = {
    resolved: sql`update label.question_comment set resolved_at = ${ctx.now()}`,
    reopened: sql`update label.question_comment set resolved_at = null`,
    corrected: sql`update label.question_comment set said = ${comment.said}, corrected_at = ${ctx.now()}`,
    removed: sql`delete from label.question_comment`,
  };
  return write(
    ctx,
    viewer,
    { ...draft, event: `question_comment.${change}` },
    (id) => sql`${statements[change]} where id = ${comment.id} and candidature_id = ${id}`,
  );
}
