import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { settingsWords } from '#register/actors/core/settings.messages.ts';
import { isMapOnline, registerGround } from '#register/actors/places/ground.queries.ts';
import { fetchContours, switchOnlineMaps } from './map.actions.ts';
import { addressWords, contourFetchRefusals, mapSettingsWords } from './map.messages.ts';

/** /territoire/carte: the switch of the online services. Saving it on also fetches the missing contours. */
export const mapSettingsForm: ActScreens = actScreens({
  load: async ({ ctx }) => ({ online: await isMapOnline(ctx), ...(await registerGround(ctx)) }),
  page: ({ lang, href, site: { onlineMaps } }, { online, communes }) => {
    const w = inLang(mapSettingsWords, lang);
    const count = (test: (one: (typeof communes)[number]) => boolean): number => communes.filter(test).length;
    const hint = onlineMaps
      ? w.onlineHint(new URL(onlineMaps.geoApi).host, new URL(onlineMaps.geoplateforme).host)
      : w.unavailable;
    return {
      title: w.title,
      lead: w.lead,
      crumbs: directoryCrumbs(lang),
      before: (
        <Notice kind="info" role="status">
          <p>
            {online ? w.on : w.off}{' '}
            {w.state(
              communes.length,
              count((one) => one.shape !== null),
              count((one) => one.approximate),
            )}
          </p>
          <ul>
            <li>
              <a href={href('/acteurs/carte')}>{settingsWords.seeMap[lang]}</a>
            </li>
            <li>
              <a href={href('/territoire/contours')}>{w.upload}</a>
            </li>
            {online && (
              <li>
                <a href={href('/territoire/carte/adresses')}>{addressWords.title[lang]}</a>
              </li>
            )}
          </ul>
        </Notice>
      ),
      questions: [{ kind: 'tick', name: 'online', label: w.online, hint, optional: true }],
      saved: { online: online ? 'yes' : '' },
      button: editWords.save[lang],
    };
  },
  act: async ({ ctx, site: { onlineMaps } }, _state, { form }) => {
    const online = form.text('online') !== '';
    const saved = await switchOnlineMaps(ctx, online);
    if (!online || !onlineMaps) return saved;
    const fetched = await fetchContours(ctx, onlineMaps);
    return fetched.ok ? fetched : refuse(...fetched.refusals.map((one) => ({ ...one, field: null })));
  },
  refusals: contourFetchRefusals,
  next: () => '/territoire/carte',
});
