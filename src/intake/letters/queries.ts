import { isId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { type MessageTemplate, personName } from '#people/public.ts';
import { type LetterKind, type LetterTemplate, letterKinds, standardTemplates } from './rules.ts';
import type { MessageTemplateTables, TemplateTables } from './tables.ts';

type Db = Pick<Ctx, 'db'>;
type Who = Pick<ActionContext, 'viewer'>;

/** Who signs when nobody else is named: the person who decides, with their organisation. */
export async function actingSignatory(ctx: Db, { viewer }: Who): Promise<string | null> {
  const { personId, acting } = viewer;
  const name = personId && (await personName(ctx, [personId])).get(personId);
  return name && acting ? `${name}, ${acting.organisationName}` : null;
}

/** Those that the acting mandate's organisation saved. */
export async function savedTemplates({ db }: Db, { viewer }: Who): Promise<LetterTemplate[]> {
  if (!viewer.acting) return [];
  return db
    .withTables<TemplateTables>()
    .selectFrom('funding.letter_template')
    .select(['id', 'kind', 'lang', 'title', 'body'])
    .where('organisation_id', '=', viewer.acting.organisationId)
    .where('kind', 'in', letterKinds)
    .orderBy('kind')
    .orderBy('title')
    .execute();
}

/** The same for its messages to a selection. */
export async function savedMessageTemplates({ db }: Db, { viewer }: Who): Promise<MessageTemplate[]> {
  if (!viewer.acting) return [];
  const rows = await db
    .withTables<MessageTemplateTables>()
    .selectFrom('funding.letter_template')
    .selectAll()
    .where('organisation_id', '=', viewer.acting.organisationId)
    .where('kind', '=', 'message')
    .orderBy('title')
    .execute();
  return rows.map(({ id, title, lang, subject, body, other_subject, other_body, is_markdown }) => {
    const syntax = is_markdown ? undefined : 'plain';
    const other =
      other_subject !== null && other_body !== null
        ? { subject: other_subject, body: asMarkdown(other_body, syntax) }
        : null;
    return { id, title, lang, main: { subject, body: asMarkdown(body, syntax) }, other };
  });
}

export async function offeredTemplates(ctx: Db, who: Who): Promise<LetterTemplate[]> {
  return [...standardTemplates, ...(await savedTemplates(ctx, who))];
}

/** The standard French letter when no id is given. Null for a template that was deleted or is somebody else's. */
export async function findTemplate(
  ctx: Db,
  who: Who,
  kind: LetterKind,
  id: string,
): Promise<LetterTemplate | null> {
  const templates = isId(id) ? await savedTemplates(ctx, who) : standardTemplates;
  return templates.find((one) => one.kind === kind && one.id === (id || 'fr')) ?? null;
}
