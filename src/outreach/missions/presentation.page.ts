import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { photoRefusals } from '#kit/fields/image.messages.ts';
import { altField, creditField, photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { missionPath } from '../core/access.rules.ts';
import { englishCheckField } from '../core/forms.page.ts';
import { refusals } from '../core/messages.ts';
import { delegatesOf, type Mission, standOf } from '../core/model.rules.ts';
import { crumbsTo, ownMission } from './access.page.ts';
import { presentMission } from './actions.ts';
import { delegationWords as w } from './delegation.messages.ts';
import { outdatedEnglish } from './english.queries.ts';
import { isComing, mailedToConcerned, tellCompaniesField, tellerOf } from './news.component.ts';
import { newsWords } from './news.messages.ts';

/** JPEG, for link previews and the booklet's cover. */
const storedSize = { width: 1600, height: 1600, format: 'jpeg' } as const;

function hasStands(visit: Visit, mission: Mission): boolean {
  return isComing(visit, mission) && delegatesOf(mission).length > 0;
}

/** /international/missions/:slug/modification?saisie=page */
export const presentationForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const mission = await ownMission(visit);
    return { ...mission, outdated: await outdatedEnglish(visit.ctx, mission.slug) };
  },
  fields: (visit, mission) => ({
    intro: ask.said(w.intro, { hint: w.introHint, max: 400 }).optional(),
    isEnglishChecked: englishCheckField(mission.outdated.includes('intro')),
    files: photoFileField(mission.picture ? w.otherPicture : w.picture).optional(),
    alt: altField().optional(),
    credit: creditField.optional(),
    remove: ask.tick(w.removePicture).askedIf(mission.picture !== null),
    ...ask.section(
      w.stands,
      {
        stands: ask.each(delegatesOf(mission), ({ key, name }) =>
          ask
            .text(name, { max: 40, width: 'medium' })
            .named(`stand-${key.replace(':', '_')}`)
            .optional(),
        ),
      },
      { hint: w.standsHint },
    ),
    tell: tellCompaniesField(visit, hasStands(visit, mission)),
  }),
  page: ({ lang }, mission) => ({
    title: w.present[lang],
    path: `${missionPath(mission)}/presentation`,
    crumbs: crumbsTo(mission, lang),
    saved: {
      intro: mission.intro,
      alt: mission.picture?.alt,
      credit: mission.picture?.credit,
      stands: delegatesOf(mission).map((one) => standOf(mission, one)),
    },
    values: { tell: true },
    button: w.save[lang],
  }),
  mails: (visit, mission) => mailedToConcerned(hasStands(visit, mission), newsWords.ifStandChanges),
  act: async (visit, mission, { values, key }) => {
    const { ctx } = visit;
    const { intro, isEnglishChecked, files, alt, credit, remove, stands } = values;
    const image = files
      ? await storeImage(ctx.files, files, storedSize)
      : ok(remove ? null : mission.picture);
    if (!image.ok) return refuse(...image.refusals.map((code) => ({ field: 'files', code })));
    // The page writes the word itself.
    const numbers = stands.map((stand) => stand?.replace(/^stand\s+/i, ''));
    const given = delegatesOf(mission).flatMap((one, rank) =>
      numbers[rank] ? [[one.key, numbers[rank]]] : [],
    );
    const picture = image.value && { ...image.value, alt, credit };
    return presentMission(
      ctx,
      mission,
      { intro, isEnglishChecked, picture, stands: Object.fromEntries(given) },
      key,
      tellerOf(visit, values.tell),
    );
  },
  refusals: { ...refusals, ...imageRefusals, ...photoRefusals },
  files: photoLimits,
});
