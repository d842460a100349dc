import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { found } from '#kit/http/stop.ts';
import { addressFaults } from '#register/public.ts';
import { outreachPermissions, pressPath } from '../core/access.rules.ts';
import { savePressSettings } from './actions.ts';
import { pressSettingsWords } from './messages.ts';
import { type PressSettings, readPressSettings } from './queries.ts';

const introMax = 3000;

/** /territoire/presse/modifier */
export const pressSettingsForm: ActScreens = actScreens<
  { id: string; saved: PressSettings },
  'ADDRESS_INVALID',
  null
>({
  load: async ({ ctx, viewer }) => {
    const { id } = found(ctx.territory);
    return found(
      may(viewer, outreachPermissions, 'press.edit', id) ? { id, saved: await readPressSettings(ctx) } : null,
    );
  },
  page: ({ lang }, { saved }) => {
    const w = inLang(pressSettingsWords, lang);
    return {
      title: w.edit,
      lead: w.lead,
      crumbs: [{ path: pressPath, label: w.title }],
      questions: [
        { kind: 'long', name: 'introFr', label: w.introFr, optional: true, maxlength: introMax },
        {
          kind: 'long',
          name: 'introEn',
          label: w.introEn,
          hint: w.introEnHint,
          optional: true,
          maxlength: introMax,
        },
        {
          kind: 'group',
          name: 'contact',
          label: w.contact,
          questions: [
            { kind: 'text', name: 'name', label: w.name, optional: true, autocomplete: 'off' },
            { kind: 'email', name: 'email', label: w.email, optional: true, autocomplete: 'off' },
            {
              kind: 'text',
              name: 'phone',
              label: w.phone,
              optional: true,
              autocomplete: 'off',
              width: 'medium',
            },
          ],
        },
      ],
      saved,
      button: w.save,
    };
  },
  act: async ({ ctx }, { id }, { form }) => {
    const read = new FormReader<'ADDRESS_INVALID'>(form);
    const text = (field: string, lengthMax?: number): string =>
      read.has(field) ? read.text(field, lengthMax) : '';
    const [name, email, phone] = [text('name'), text('email').toLowerCase(), text('phone', 40)];
    if (name + email + phone !== '' && (email === '' || addressFaults(email, null).length > 0))
      read.object('email', 'ADDRESS_INVALID');
    const settings = read.result({
      introFr: text('introFr', introMax),
      introEn: text('introEn', introMax),
      name,
      email,
      phone,
    });
    return settings.ok ? savePressSettings(ctx, id, settings.value) : settings;
  },
  refusals: { ADDRESS_INVALID: pressSettingsWords.ADDRESS_INVALID },
  next: () => `${pressPath}?enregistre`,
});
