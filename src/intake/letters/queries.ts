import { isId } from '#kit/base/ids.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { personName } from '#people/public.ts';
import { type LetterKind, type LetterTemplate, standardTemplates } from './rules.ts';
import type { TemplateTables } from './tables.ts';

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
    .orderBy('kind')
    .orderBy('title')
    .execute();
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
