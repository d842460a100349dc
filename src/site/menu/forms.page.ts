import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { plainSaid, plainText, withScheme } from '../core/fields.component.ts';
import { menuPaths } from '../core/menu.rules.ts';
import {
  type ArrangedEntry,
  arranged,
  type MenuChoice,
  type MenuName,
  readMenuAddress,
  typedLabel,
} from '../core/menu-choices.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { identityOf, offeredEntries, siteState } from '../core/site.queries.ts';
import { changeMenu } from './actions.ts';
import { emptyPaths } from './empty-pages.queries.ts';
import { menuRefusals, menuWords as w } from './messages.ts';

export interface EditedMenu {
  readonly menu: MenuName;
  readonly entries: readonly ArrangedEntry[];
  /** The entry that a form is about. */
  readonly choice: MenuChoice;
}

export async function loadMenu(visit: Visit): Promise<EditedMenu> {
  const { ctx, viewer, path } = visit;
  await requireEditor(ctx, viewer, 'page.edit');
  const menu = path === menuPaths.footer ? 'footer' : 'header';
  const state = await siteState(ctx);
  const offered = offeredEntries(state, ctx.territory, menu, await emptyPaths(state, visit));
  const entries = arranged(offered, identityOf(state, ctx.territory).menus?.[menu]);
  const key = await hiddenField(visit, 'entry');
  return { menu, entries, choice: entries.find((one) => one.key === key)?.choice ?? { key } };
}

const shared = {
  load: loadMenu,
  refusals: { ...siteRefusals, ...menuRefusals },
  back: (_: Visit, { menu }: EditedMenu): string => menuPaths[menu],
};

const labelMax = 40;

const addressField: FormField<string> = ask
  .text(w.address, { hint: w.addressHint, max: 1000, autocomplete: 'off' })
  .parse((text) => readMenuAddress(text) ?? readMenuAddress(withScheme(text)), 'MENU_ADDRESS', String);

const nameFields: FormField<Said | undefined> = ask
  .group({
    fr: plainText(w.labelFr, { max: labelMax, hint: w.labelHint }).named('labelFr').or(''),
    en: plainText(w.labelEn, { max: labelMax, hint: w.labelHint }).named('labelEn').or(''),
  })
  .map<Said | undefined>((label) => (label.fr || label.en ? label : undefined), typedLabel);

const moves = ['up', 'down', 'show', 'hide', 'remove'] as const;

/** The buttons of an entry. The page gives those that apply. */
export const moveForm: DeclaredForm<EditedMenu> = fieldForm({
  ...shared,
  fields: {
    way: ask
      .hidden()
      .parse((way) => moves.find((one) => one === way), 'REQUIRED')
      .askedIf(false),
  },
  form: (_, { menu, choice }) => ({
    path: menuPaths[menu],
    hidden: { act: 'move', entry: choice.key },
    button: [],
  }),
  act: ({ ctx, viewer }, { menu, choice }, { values, key }) =>
    changeMenu(ctx, viewer, { menu, change: { act: values.way, key: choice.key } }, key),
});

export const editForm: DeclaredForm<EditedMenu> = fieldForm({
  ...shared,
  fields: (_, { choice }) =>
    ask.group<Pick<MenuChoice, 'label' | 'address'>>(
      choice.address
        ? { label: plainSaid(w.label, { max: labelMax }), address: addressField }
        : { label: nameFields },
    ),
  form: ({ lang }, { menu, choice }) => ({
    path: menuPaths[menu],
    hidden: { act: 'edit', entry: choice.key },
    saved: choice,
    button: w.save[lang],
  }),
  act: ({ ctx, viewer }, { menu, choice }, { values, key }) =>
    changeMenu(ctx, viewer, { menu, change: { act: 'edit', key: choice.key, ...values } }, key),
});

export const linkForm: DeclaredForm<EditedMenu> = fieldForm({
  ...shared,
  fields: { label: plainSaid(w.label, { max: labelMax }), address: addressField },
  form: ({ lang }, { menu }) => ({
    path: menuPaths[menu],
    hidden: { act: 'add' },
    folded: w.addLink[lang],
    button: w.add[lang],
  }),
  act: ({ ctx, viewer }, { menu }, { values, key }) =>
    changeMenu(ctx, viewer, { menu, change: { act: 'add', key: newId(ctx.now()), ...values } }, key),
});
