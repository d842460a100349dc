import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';

const missionTexts = ['name', 'intro'] as const;
export type MissionText = (typeof missionTexts)[number];

type Version = Readonly<Record<MissionText, Said | null>> & { readonly checked: MissionText | null };

function isOutdated(versions: readonly Version[], text: MissionText): boolean {
  const now = versions.at(-1)?.[text];
  const translated = versions.findLast(
    (one, rank) => one.checked === text || one[text]?.en !== versions[rank - 1]?.[text]?.en,
  );
  return !!now && now.en !== now.fr && translated?.[text]?.fr !== now.fr;
}

/** The texts of a mission whose French changed after their English was written or checked. */
export async function outdatedEnglish({ db }: Pick<Ctx, 'db'>, slug: string): Promise<MissionText[]> {
  const { rows } = await sql<Version>`select name, intro, checked_english as checked
    from outreach.mission_plan where mission = ${slug} order by seq`.execute(db);
  return missionTexts.filter((text) => isOutdated(rows, text));
}
