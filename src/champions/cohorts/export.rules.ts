// Published cohorts for programs: the API's answer and the open-data table.
import { z } from 'zod';
import { csvChunks } from '#kit/formats/csv-stream.ts';
import { type CohortWithMembers, cohortPath, memberStatuses } from '../core/cohort.rules.ts';

const said = z.object({ fr: z.string(), en: z.string() });

export const cohortsShape = z.object({
  cohorts: z.array(
    z.object({
      slug: z.string(),
      url: z.string(),
      title: said,
      publisher: z.string(),
      asOf: z.iso.date(),
      financialYear: z.int(),
      publishedAt: z.iso.datetime(),
      ruleVersion: z.int(),
      hash: z.string(),
      selected: z.int(),
      undecided: z.int(),
      examined: z.int(),
      handPicked: z.int().optional().describe('How many of the selected were picked by hand. Absent if none'),
      setAside: z
        .int()
        .optional()
        .describe('How many of the examined were set aside by hand. Absent if none'),
      members: z.array(
        z.object({
          slug: z.string(),
          name: z.string(),
          status: z.enum(memberStatuses),
          url: z
            .string()
            .optional()
            .describe('Set for a company that another site of the network lists: its page there'),
          track: z.object({ id: z.string(), title: said }),
          handPick: z
            .object({ reason: z.string().nullable() })
            .optional()
            .describe(
              'Set for a company picked by hand, whose track is `hand-picked`. An unnamed one has no reason',
            ),
        }),
      ),
    }),
  ),
});

export function cohortsJson(
  cohorts: readonly CohortWithMembers[],
  publicUrl: string,
): z.infer<typeof cohortsShape> {
  return {
    cohorts: cohorts.map((cohort) => {
      const { slug, title, asOf, ruleVersion, hash, selected, undecided, examined, handPicked, setAside } =
        cohort;
      return {
        slug,
        url: publicUrl + cohortPath(cohort),
        title,
        publisher: cohort.owner.name,
        asOf,
        financialYear: cohort.year,
        publishedAt: cohort.publishedAt.toISOString(),
        ruleVersion,
        hash,
        selected,
        undecided,
        examined,
        ...(handPicked > 0 && { handPicked }),
        ...(setAside > 0 && { setAside }),
        members: cohort.members.map(({ slug, name, status, track, handPick, elsewhere }) => ({
          slug,
          name,
          status,
          track,
          ...(handPick && { handPick }),
          ...(elsewhere && { url: elsewhere.url }),
        })),
      };
    }),
  };
}

const columns = [
  'promotion',
  'titre',
  'publiee_par',
  'date_reference',
  'version_regles',
  'empreinte',
  'acteur',
  'nom',
  'siren',
  'voie',
  'statut',
  'choix_equipe',
  'motif_choix',
];

export interface CohortWithSirens extends CohortWithMembers {
  /** By member's slug. */
  readonly sirens: ReadonlyMap<string, string>;
}

/** One row for each member of each cohort. */
export function cohortsCsv(cohorts: AsyncIterable<CohortWithSirens>): AsyncGenerator<string> {
  async function* rows(): AsyncGenerator<(string | number | null)[][]> {
    for await (const { slug, title, owner, asOf, ruleVersion, hash, members, sirens } of cohorts)
      yield members.map((one) => [
        slug,
        title.fr,
        owner.name,
        asOf,
        ruleVersion,
        hash,
        one.slug,
        one.name,
        sirens.get(one.slug) ?? one.elsewhere?.siren ?? null,
        one.track.title.fr,
        one.status,
        String(one.handPick !== undefined),
        one.handPick?.reason ?? null,
      ]);
  }
  return csvChunks(columns, rows(), (cells) => cells);
}
