import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { ownerOf, toolCrumb } from '../core/layout.page.tsx';
import { refusals } from '../core/messages.ts';
import { publicationPath } from '../core/paths.rules.ts';
import { knownText } from '../metrics/messages.ts';
import { placesMax } from '../rule-sets/rule-set.rules.ts';
import { startFromRanking } from './actions.ts';
import { startWords } from './messages.ts';
import { rankingPreviews } from './queries.ts';
import { type RankingPreview, usualPlaces } from './rules.ts';

function choiceOf({ id, title, by, year, known, eligible, first }: RankingPreview, lang: Lang): Choice {
  const period = id === 'funds' ? '' : ` ${year}`;
  const names = first.map(({ name, measure }) =>
    measure.value === null && !measure.range ? name : `${name} (${knownText(by, measure, lang)})`,
  );
  return {
    value: id,
    label: `${title[lang]}${period}, ${startWords.coverage[lang](known, eligible)}`,
    hint: names.join(' · '),
  };
}

/** /champions/selections/classement and /champions/programme/classement */
export const rankingForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const { ctx, site } = visit;
    const owner = ownerOf(visit);
    const siteIds = (owner.kind === 'programme' && (await site.network?.siteIds(ctx))) || [];
    const all = await rankingPreviews(ctx, owner, civilDay(ctx.now()), siteIds);
    return {
      owner,
      offered: all.filter((one) => one.known > 0),
      empty: all.filter((one) => one.known === 0),
    };
  },
  fields: (_, { offered }) => ({
    ranking: ask.one(startWords.ranking, offered, choiceOf, { kind: 'radio' }),
    places: ask.integer(startWords.places, { min: 1, max: placesMax }),
  }),
  page: ({ lang, href }, { owner, offered, empty }) => {
    const w = inLang(startWords, lang);
    return {
      title: w.byRanking,
      crumbs: [toolCrumb(owner, lang)],
      closed: offered.length === 0 ? w.noRanking : null,
      values: { ranking: offered[0], places: usualPlaces },
      button: w.next,
      after: empty.length > 0 && (
        <p class="muted">
          {empty.map((one) => w.noFigure(one.title[lang])).join(' ')}{' '}
          {owner.kind === 'territory' && (
            <a href={href('/acteurs/faits-entreprises/import')}>{w.importFigures}</a>
          )}
        </p>
      ),
    };
  },
  act: ({ ctx }, { owner }, sent) => startFromRanking(ctx, owner, sent),
  next: publicationPath,
  refusals,
});
