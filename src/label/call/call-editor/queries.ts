import { readFile } from 'node:fs/promises';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { JsonObject } from '../../model/draft-field.rules.ts';
import type { CallsTables } from '../../model/tables.ts';

/** An edition being prepared, as it was last saved. */
export interface EditionDraft {
  readonly id: string;
  readonly slug: string;
  readonly fromEditionId: string | null;
  readonly version: number;
  readonly file: JsonObject;
  readonly editedAt: Date;
  readonly editedBy: string;
}

/** Every draft still open, the last touched first. */
export async function listEditionDrafts(ctx: Pick<Ctx, 'db'>): Promise<EditionDraft[]> {
  const rows = await ctx.db
    .withTables<CallsTables>()
    .selectFrom('label.edition_draft as draft')
    .innerJoin('label.edition_draft_text as text', (join) =>
      join.onRef('text.draft_id', '=', 'draft.id').onRef('text.version', '=', 'draft.version'),
    )
    .select([
      'draft.id',
      'draft.slug',
      'draft.from_edition_id as fromEditionId',
      'draft.version',
      'text.file',
      'text.edited_at as editedAt',
      'text.edited_by as editedBy',
    ])
    .where('draft.ended_at', 'is', null)
    .orderBy('text.edited_at', 'desc')
    .execute();
  return rows;
}

/** The open draft at this address, or null. */
export async function findEditionDraft(ctx: Pick<Ctx, 'db'>, slug: string): Promise<EditionDraft | null> {
  const drafts = await listEditionDrafts(ctx);
  return drafts.find((one) => one.slug === slug) ?? null;
}

const names = ['scored', 'short', 'ecosystems', 'networks', 'governance', 'communities'];
const folder = new URL('../../../../templates/calls/', import.meta.url);

/** The year of the French Tech call that a template follows. */
const followedCalls: Readonly<Record<string, number>> = {
  ecosystems: 2014,
  networks: 2016,
  governance: 2019,
  communities: 2023,
};

function templateLabel({ fr, en }: Said, year: number | undefined): Said {
  if (year === undefined) return { fr, en };
  return {
    fr: `${fr} (d’après l’appel French Tech de ${year})`,
    en: `${en} (based on the ${year} French Tech call)`,
  };
}

interface CallTemplate {
  /** Holds a colon, so it is never the slug of a published call. */
  readonly key: string;
  readonly label: Said;
  readonly file: JsonObject & { readonly name: Said };
}

/** The shipped templates: call files without an address, dates or history, whose items cite the new call's own regulation. */
export function callTemplates(): Promise<CallTemplate[]> {
  return Promise.all(
    names.map(async (name) => {
      const file = JSON.parse(
        await readFile(new URL(`${name}.json`, folder), 'utf8'),
      ) as CallTemplate['file'];
      return { key: `template:${name}`, label: templateLabel(file.name, followedCalls[name]), file };
    }),
  );
}
