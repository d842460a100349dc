import type { LetterKind, TemplateTables } from '#intake/public.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import type { Call } from '../model/call.rules.ts';
import { fundingPermissions } from '../model/rights.rules.ts';
import { readTemplate } from './rules.ts';

type Refusal = Objection<'UNKNOWN_FIELD' | 'TITLE_TAKEN' | FieldRefusal>;

const allowed = those(fundingPermissions, 'templates.edit');

/** Adds a template for the manager's organisation, or changes the one with this id, which the caller found among theirs. */
export function saveTemplate(
  { ctx, viewer }: ActionContext,
  kind: LetterKind,
  savedId: string | null,
  calls: readonly Call[],
  sent: Sent,
): Promise<Result<unknown, Refusal>> {
  const id = savedId ?? newId(ctx.now());
  const organisation_id = present(viewer.acting, 'a manager has a mandate').organisationId;
  return runAction<unknown, Refusal>(ctx, {
    allowed,
    once: keyWithContent(sent),
    work: async (tx) => {
      const read = new FormReader<'UNKNOWN_FIELD'>(sent.form);
      const typed = read.result(readTemplate(read, sent.form, kind, calls));
      if (!typed.ok) return typed;
      await tx
        .withTables<TemplateTables>()
        .insertInto('funding.letter_template')
        .values({ ...typed.value, id, organisation_id, kind })
        .onConflict((conflict) => conflict.column('id').doUpdateSet(typed.value))
        .execute();
      return typed;
    },
    events: () => [{ event: 'letter_template.saved', subject: `funding/template/${id}` }],
    constraints: { letter_template_title_once: { field: 'title', code: 'TITLE_TAKEN' } },
  });
}

/** Letters that were issued from it keep their text. */
export function deleteTemplate(
  { ctx }: ActionContext,
  id: string,
  sent: Sent,
): Promise<Result<unknown, Refusal>> {
  return runAction<unknown, Refusal>(ctx, {
    allowed,
    once: sent.once,
    work: async (tx) =>
      ok(
        await tx
          .withTables<TemplateTables>()
          .deleteFrom('funding.letter_template')
          .where('id', '=', id)
          .execute(),
      ),
    events: () => [{ event: 'letter_template.deleted', subject: `funding/template/${id}` }],
  });
}
