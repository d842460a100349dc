import { type ActScreens, actScreens } from '#kit/http/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { setPerimeter } from '../actions/set-perimeter.ts';
import { editWords } from '../edit-words.ts';
import { inclusionWords } from '../inclusion-words.ts';
import { territoryPerimeter } from '../queries/territory-perimeter.ts';
import { perimeterText } from '../rules/parse-perimeter.ts';
import { perimeterHint, perimeterRefusals } from '../rules/perimeter-messages.ts';
import { settingsWords } from '../settings-words.ts';

/** /territoire/perimetre/modifier */
export const perimeterForm: ActScreens = actScreens({
  load: ({ ctx }) => territoryPerimeter(ctx, found(ctx.territory).id),
  page: ({ lang }, places) => ({
    title: settingsWords.editPerimeter[lang],
    lead: settingsWords.perimeterLead[lang],
    crumbs: [{ path: '/territoire/perimetre', label: inclusionWords.title[lang] }],
    questions: [
      {
        kind: 'long',
        name: 'perimeter',
        lines: 8,
        label: settingsWords.places[lang],
        hint: perimeterHint[lang],
        optional: true,
      },
    ],
    values: { perimeter: perimeterText(places) },
    button: editWords.save[lang],
  }),
  act: ({ ctx, viewer }, _places, { form }) => setPerimeter(ctx, viewer, form.text('perimeter')),
  refusals: perimeterRefusals,
});
