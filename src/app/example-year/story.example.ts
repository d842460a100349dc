// What the example's story starts from. The rest is prepared by its steps, in `app/example-story/`.
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import { writeStoryDossier } from '#label/example/dossier.example.ts';
import { storySubject } from '#people/public.ts';
import {
  type FictitiousActor,
  storeFictitiousActors,
  storeOccupants,
} from '#register/directory/example/companies.example.ts';
import { buildingSlug } from '../example-story/rules.ts';
import { companyId, type Year } from './year.ts';

const building: FictitiousActor = {
  slug: buildingSlug,
  name: 'Halle des Cimes (fictive)',
  kind: 'place',
  commune: 'Grenoble',
  communeCode: '38185',
  layer: 'transversal',
  domain: 'industry',
  since: '2025',
  summary: {
    fr: 'Une halle de 1 500 m² près de la gare, avec des bureaux pour les start-up, un atelier et un café.',
    en: 'A hall of 1,500 m² near the station, with offices for startups, a workshop and a café.',
  },
};
const occupants = ['galerobo-fictive', 'nivosphere-fictive', 'sarclune-fictive'];

/** Answers the records added: 0 if the rehearsal is no longer a draft, and then there is no story. */
export async function addStory({ ctx, lead }: Year): Promise<number> {
  const answers = await writeStoryDossier(ctx, lead, buildingSlug);
  if (answers === 0) return 0;
  const events = [
    { event: 'actor.added', subject: `register/actor/${companyId(buildingSlug)}` },
    { event: 'example.loaded', subject: 'register/example-year/building' },
    { event: 'example.loaded', subject: storySubject },
  ];
  await record(ctx, events, async (tx) => {
    await storeFictitiousActors(tx, [building], ctx.now());
    await storeOccupants(tx, buildingSlug, occupants, ctx.now());
    return ok(null);
  });
  return answers + 1;
}
