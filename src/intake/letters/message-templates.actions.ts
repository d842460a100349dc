// The templates of messages to a selection, which belong to an organisation as those of its letters do.
import { runAction } from '#journal/action.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { TemplateRefusal, TemplateStore } from '#people/public.ts';
import { savedMessageTemplates } from './queries.ts';
import type { MessageTemplateTables } from './tables.ts';

function ownerOf({ acting }: Viewer): string {
  return present(acting, 'the author of a mailing has a mandate').organisationId;
}

export const messageTemplates: TemplateStore = {
  read: (who) => savedMessageTemplates(who.ctx, who),

  save: ({ ctx, viewer }, { id, title, lang, main, other }, write) =>
    runAction<null, TemplateRefusal>(ctx, {
      ...write,
      events: { event: 'letter_template.saved', subject: `funding/template/${id}` },
      constraints: { letter_template_title_once: 'TITLE_TAKEN' },
      work: async (tx) => {
        const texts = {
          title,
          lang,
          ...main,
          is_markdown: true,
          other_subject: other?.subject ?? null,
          other_body: other?.body ?? null,
        };
        await tx
          .withTables<MessageTemplateTables>()
          .insertInto('funding.letter_template')
          .values({ ...texts, id, organisation_id: ownerOf(viewer), kind: 'message' })
          .onConflict((conflict) =>
            conflict
              .column('id')
              .doUpdateSet(texts)
              .where('funding.letter_template.organisation_id', '=', ownerOf(viewer)),
          )
          .execute();
        return ok(null);
      },
    }),

  remove: ({ ctx, viewer }, id, write) =>
    runAction<null, TemplateRefusal>(ctx, {
      ...write,
      events: { event: 'letter_template.deleted', subject: `funding/template/${id}` },
      work: async (tx) => {
        await tx
          .withTables<MessageTemplateTables>()
          .deleteFrom('funding.letter_template')
          .where('id', '=', id)
          .where('organisation_id', '=', ownerOf(viewer))
          .execute();
        return ok(null);
      },
    }),
};
