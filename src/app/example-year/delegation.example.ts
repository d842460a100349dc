import { readFile } from 'node:fs/promises';
import { present } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { submitted } from '#kit/fields/submitted.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import { joinMission, planMission, presentMission } from '#outreach/missions/actions.ts';
import { actorNow, findMission } from '#outreach/missions/queries.ts';
import { savePressSettings } from '#outreach/press/actions.ts';
import { readPressSettings } from '#outreach/press/queries.ts';
import { saved, type Year } from './year.ts';

const once = 'example/year/delegation';
const name = { fr: 'Salon deeptech de Tokyo (fictif)', en: 'Tokyo Deep Tech Show (fictitious)' };
const intro = {
  fr: 'Photonique, santé, énergie : rencontrez nos entreprises sur le pavillon français. Ce salon et ses participants sont fictifs.',
  en: 'Photonics, health and energy from the French Alps: meet our companies at the French pavilion. This show and its participants are fictitious.',
};
const stands = {
  'cablelune-fictive': 'F11',
  'cryptorelle-fictive': 'F12',
  'lumivane-fictive': 'F14',
  'sonaclair-fictive': 'F17',
  'voltalpage-fictive': 'F18',
};

/** The territory takes five of its six champions to a show in two months. The story adds the last one. */
export async function addDelegation({ ctx, lead, today }: Year): Promise<number> {
  const team = present(lead.acting, 'the lead has a mandate');
  const plan = {
    name,
    place: { city: 'Tokyo', country: 'JP' },
    startsOn: addDays(today, 60),
    endsOn: addDays(today, 62),
    tie: {
      id: null,
      title: null,
      standing: 'real',
      owner: { id: team.organisationId, name: team.organisationName },
    },
  } as const;
  const { slug } = await saved(planMission(ctx, null, submitted(plan, once)));
  const mission = present(await findMission(ctx, slug), 'the mission was just planned');
  for (const company of Object.keys(stands)) {
    const actor = await actorNow(ctx, company);
    if (actor)
      await saved(joinMission(ctx, mission, submitted({ actor, name: actor.name, siren: null }, once)));
  }
  const bytes = await readFile(new URL('../../../example/delegation.jpg', import.meta.url));
  const image = await saved(storeImage(ctx.files, bytes, { width: 1200, height: 800, format: 'jpeg' }));
  await saved(
    presentMission(ctx, mission, { intro, stands, picture: { ...image, alt: null, credit: null } }, once),
  );
  return 1;
}

/** A team that wrote its own press kit keeps it. */
export async function addPressContact({ ctx }: Year): Promise<number> {
  if (Object.values(await readPressSettings(ctx)).some(Boolean)) return 0;
  const settings = {
    introFr:
      'Digital Grenoble réunit les entreprises, les laboratoires et les financeurs du numérique de la région grenobloise. Les champions et le contact de cet exemple sont fictifs.',
    introEn:
      'Digital Grenoble brings together the technology companies, laboratories and funders of the Grenoble area. The champions and the contact in this example are fictitious.',
    name: 'Service de presse (fictif)',
    email: 'presse@exemple.invalid',
    phone: '',
  };
  await saved(
    savePressSettings(
      ctx,
      present(ctx.territory, 'the year has its territory').id,
      submitted(settings, once),
    ),
  );
  return 1;
}
