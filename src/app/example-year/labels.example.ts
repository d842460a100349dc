// Labels, commitments and awards for the territories of the fictitious network.
import { exampleId } from '#kit/base/ids.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import { addFictitiousLabel, type FictitiousCommitment } from '#label/example/fictitious-label.example.ts';
import { chooseTerritory } from '#network/awards/actions.ts';
import { readAttributedAwards } from '#network/awards/attribution.queries.ts';
import { linkLabel } from '#network/members/actions.ts';
import { activeMembers } from '#network/members/queries.ts';
import type { Label } from './content.ts';
import { saved, type Year } from './year.ts';

const termYears = 6;

function commitmentsOf({ jobsTarget, pledgedEuros }: Label, firstYear: number): FictitiousCommitment[] {
  const { value, afterYears, isKept } = jobsTarget;
  const due = `${firstYear + afterYears}-12-31`;
  return [
    {
      kind: 'cash',
      wording: { fr: 'Financer l’équipe d’animation (fictif)', en: 'Fund the local team (fictitious)' },
      amountCents: BigInt(pledgedEuros) * 100n,
      due: `${firstYear}-12-31`,
      keptOn: `${firstYear}-11-15`,
    },
    {
      kind: 'result',
      wording: { fr: `Atteindre ${value} emplois (fictif)`, en: `Reach ${value} jobs (fictitious)` },
      amountCents: null,
      target: { indicator: 'directory:territory_jobs', name: { fr: 'Emplois', en: 'Jobs' }, value },
      due,
      keptOn: isKept ? due : null,
    },
  ];
}

/** Answers how many territories were labelled. */
export async function addLabels({ ctx, content, lastYear }: Year): Promise<number> {
  const members = await activeMembers(ctx);
  const awards = await readAttributedAwards(ctx, { standing: 'rehearsal' });
  let added = 0;
  for (const label of content.labels) {
    const member = members.find((one) => one.kind === 'example' && one.name === label.territory);
    if (!member) continue;
    const slug = slugOf(member.name);
    const firstYear = lastYear - label.yearsBefore;
    await addFictitiousLabel(ctx, {
      slug,
      name: member.name,
      since: `${firstYear}-03-15`,
      until: `${firstYear + termYears}-03-14`,
      commitments: commitmentsOf(label, firstYear),
    });
    await saved(linkLabel(ctx, member, slug));
    const ids = label.awards.map((key) => exampleId(`application/${key}`));
    const own = awards.filter(({ award }) => ids.includes(award.id));
    if (own.length > 0) await saved(chooseTerritory(ctx, own, { labelSlug: slug }));
    added += 1;
  }
  return added;
}
