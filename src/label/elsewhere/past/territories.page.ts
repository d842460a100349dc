import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { namesake, territoryMatcher } from '../../candidature/territories/names.rules.ts';
import { readTerritories } from '../../candidature/territories/queries.ts';
import { labelsWords } from '../../held/network/messages.ts';
import { labelsWithoutTerritory } from './queries.ts';
import { linkTerritories } from './territories.actions.ts';
import { territoryLinkWords } from './territories.messages.ts';

/** /labels/territoires: the past labels that the office recorded without a territory, each with a proposed one. */
export const territoriesForm: ActScreens = fieldScreens({
  load: async ({ ctx }) => ({
    labels: await labelsWithoutTerritory(ctx),
    territories: (await readTerritories(ctx)).all,
  }),
  fields: (_, { labels }) =>
    ask.group<Record<string, string | null>>(
      Object.fromEntries(
        labels.map(({ id, title, year }) => {
          const name = year && !title.includes(year) ? `${title}, ${year}` : title;
          return [id, ask.text({ fr: name, en: name }, { max: 150 }).optional()];
        }),
      ),
    ),
  page: ({ lang }, { labels, territories }) => {
    const w = inLang(territoryLinkWords, lang);
    const propose = territoryMatcher(
      territories,
      (name, matches) =>
        namesake(name, matches) ?? (matches.likely.length === 1 ? matches.likely[0] : undefined),
    );
    return {
      title: w.title,
      lead: w.lead,
      button: w.save,
      crumbs: [{ path: '/labels', label: labelsWords.title[lang] }],
      values: Object.fromEntries(labels.map(({ id, title }) => [id, propose(title).name])),
      closed: labels.length === 0 ? w.none : null,
    };
  },
  act: ({ ctx, viewer }, _, sent) => linkTerritories(ctx, viewer, sent),
  refusals: {},
});
