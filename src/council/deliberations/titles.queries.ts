import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { InsideReader } from '../assemblies/closed-doors.rules.ts';
import type { OpenTo } from '../law/profile.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import { readHeads } from './queries.ts';

export interface DeliberationTitle extends Pick<Deliberation, 'slug' | 'standing' | 'object' | 'date'> {
  readonly title: Said;
  readonly number: string | null;
  readonly assemblyName: string;
  readonly organisationId: string;
  readonly openTo: OpenTo;
}

/** What names each deliberation that this reader may open, in every assembly, without its votes. */
export async function deliberationTitles(
  ctx: Pick<Ctx, 'db'>,
  reader: InsideReader | null,
): Promise<DeliberationTitle[]> {
  const db = ctx.db.withTables<DeliberationTables>();
  const heads = new Map((await readHeads(db, null, reader)).map((head) => [head.id, head]));
  const versions = await db
    .selectFrom('council.deliberation_version')
    .select(['deliberation_id', 'title_fr', 'title_en', 'object', 'decided_on'])
    .where(among('deliberation_id', [...heads.keys()]))
    .distinctOn('deliberation_id')
    .orderBy('deliberation_id')
    .orderBy('version', 'desc')
    .execute();
  return versions.flatMap(({ deliberation_id, title_fr: fr, title_en: en, object, decided_on: date }) => {
    const head = heads.get(deliberation_id);
    if (!head) return [];
    const {
      slug,
      standing,
      number,
      assembly_name: assemblyName,
      open_to: openTo,
      organisation_id: organisationId,
    } = head;
    return [
      { slug, standing, number, assemblyName, organisationId, openTo, title: { fr, en }, object, date },
    ];
  });
}
