import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { textCeilings } from '#kit/forms/text-length.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { isMapOnline } from '../places/ground.queries.ts';
import { locateActors } from './addresses.actions.ts';
import { type GeocodedActor, lastGeocoded } from './addresses.queries.ts';
import { addressLinesMax } from './addresses.rules.ts';
import { addressRefusals, addressWords, mapSettingsWords } from './map.messages.ts';

/** /territoire/carte/adresses: places actors at their street address. */
export const addressesForm: ActScreens = actScreens<
  { online: boolean; done: readonly GeocodedActor[] },
  keyof typeof addressRefusals,
  null
>({
  load: async ({ ctx, site }) => ({
    online: site.onlineMaps !== undefined && (await isMapOnline(ctx)),
    done: await lastGeocoded(ctx, addressLinesMax),
  }),
  page: ({ lang, href }, { online, done }) => {
    const w = inLang(addressWords, lang);
    return {
      title: w.title,
      lead: w.lead,
      crumbs: [{ path: '/territoire/carte', label: mapSettingsWords.title[lang] }],
      closed: online ? null : addressRefusals.OFFLINE[lang],
      before: done.length > 0 && (
        <DataTable
          caption={w.done}
          dense
          rows={done}
          columns={[
            { head: w.actor, cell: ({ slug, name }) => <a href={href(`/acteurs/${slug}`)}>{name}</a> },
            { head: w.matched, cell: ({ matched }) => matched },
          ]}
        />
      ),
      questions: [
        {
          kind: 'long',
          name: 'addresses',
          lengthMax: textCeilings.pasted,
          lines: 10,
          label: w.addresses,
          hint: w.hint(addressLinesMax),
        },
      ],
      button: w.button,
    };
  },
  act: async ({ ctx, site }, { online }, { form }) => {
    if (!online || !site.onlineMaps) return refuse({ field: null, code: 'OFFLINE' });
    const text = form.values['addresses'] ?? '';
    if (text.trim() === '') return refuse({ field: 'addresses', code: 'REQUIRED' });
    const done = await locateActors(ctx, site.onlineMaps, text);
    return done.ok ? done : refuse(...done.refusals.map((one) => ({ ...one, field: 'addresses' })));
  },
  refusals: addressRefusals,
  next: () => '/territoire/carte/adresses',
});
