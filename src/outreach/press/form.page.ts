import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import { addressFaults } from '#register/public.ts';
import { outreachPermissions, pressPath } from '../core/access.rules.ts';
import { englishCheckField } from '../core/forms.page.ts';
import { type PressEdit, savePressSettings } from './actions.ts';
import { pressSettingsWords as w } from './messages.ts';
import { isPressEnglishOutdated, readPressSettings } from './queries.ts';

const introMax = 3000;

/** Read as a text, because `ask.email` refuses an address with accents, and this form accepts one. */
const emailField = ask
  .text(w.email)
  .map((email) => email.toLowerCase(), String)
  .askedAs(ask.email(w.email, { autocomplete: 'off' }));

const contactFields = {
  name: ask.text(w.name, { autocomplete: 'off' }).or(''),
  email: emailField.or(''),
  phone: ask.text(w.phone, { autocomplete: 'off', width: 'medium', max: 40 }).or(''),
};

const fields = (isOutdated: boolean): FormField<PressEdit> =>
  ask
    .group<PressEdit>({
      introFr: ask.long(w.introFr, { max: introMax }).or(''),
      introEn: ask.long(w.introEn, { hint: w.introEnHint, max: introMax }).or(''),
      isEnglishChecked: englishCheckField(isOutdated),
      ...ask.section(w.contact, contactFields, { kind: 'group' }),
    })
    .check(
      ({ name, email, phone }) =>
        name + email + phone !== '' &&
        addressFaults(email, null).length > 0 && { field: 'email', code: 'ADDRESS_INVALID' },
    );

/** /territoire/presse/modifier */
export const pressSettingsForm: ActScreens = fieldScreens({
  load: async ({ ctx, viewer }) => {
    const { id } = found(ctx.territory);
    return found(
      may(viewer, outreachPermissions, 'press.edit', id)
        ? { id, saved: await readPressSettings(ctx), isOutdated: await isPressEnglishOutdated(ctx) }
        : null,
    );
  },
  fields: (_, { isOutdated }) => fields(isOutdated),
  page: ({ lang }, { saved }) => ({
    title: w.edit[lang],
    lead: w.lead[lang],
    crumbs: [{ path: pressPath, label: w.title[lang] }],
    saved,
    button: w.save[lang],
  }),
  act: ({ ctx }, { id }, sent) => savePressSettings(ctx, id, sent),
  refusals: { ADDRESS_INVALID: w.ADDRESS_INVALID },
  next: () => `${pressPath}?enregistre`,
});
