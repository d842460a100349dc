import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { textCeilings } from '#kit/forms/text-length.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { isMapOnline } from '#register/actors/places/ground.queries.ts';
import { locateActors } from './addresses.actions.ts';
import { lastGeocoded } from './addresses.queries.ts';
import { addressLinesMax } from './addresses.rules.ts';
import { addressRefusals, addressWords, mapSettingsWords } from './map.messages.ts';

/** /territoire/carte/adresses: places actors at their street address. */
export const addressesForm: ActScreens = fieldScreens({
  load: async ({ ctx, site }) => ({
    online: site.onlineMaps !== undefined && (await isMapOnline(ctx)),
    done: await lastGeocoded(ctx, addressLinesMax),
  }),
  fields: ({ lang }) => ({
    addresses: ask.long(addressWords.addresses, {
      max: textCeilings.pasted,
      lines: 10,
      hint: addressWords.hint[lang](addressLinesMax),
      isUntrimmed: true,
    }),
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
      button: w.button,
    };
  },
  act: async ({ ctx, site }, { online }, { values }) => {
    if (!online || !site.onlineMaps) return refuse({ field: null, code: 'OFFLINE' });
    const done = await locateActors(ctx, site.onlineMaps, values.addresses);
    return done.ok ? done : refuse(...done.refusals.map((one) => ({ ...one, field: 'addresses' })));
  },
  refusals: addressRefusals,
  next: () => '/territoire/carte/adresses',
});
