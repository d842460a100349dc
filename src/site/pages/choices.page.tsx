// The panels of the editor that are not the form of a section.
import { inLang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { isOffered } from '#kit/context/areas.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { addressFrom } from '../core/address.rules.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { editorWords, kindGroupNames, sectionNames } from '../core/editor.messages.ts';
import { plainSaid } from '../core/fields.component.ts';
import { placeOf, type SectionKind, sectionAreas } from '../core/page.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { createPage, placePage } from '../own-pages/actions.ts';
import { addressField, invalidAddress, placementField } from '../own-pages/forms.page.tsx';
import { ownPageRefusals, ownPageWords } from '../own-pages/messages.ts';
import { draftForm } from './draft.page.tsx';
import { loadPage } from './editing.page.ts';
import { kindGroups, kindLooks } from './kinds.rules.ts';
import { editorPage, formPage } from './outline.page.tsx';

/** GET …/ajouter: the kinds of section, as small pictures. */
export const showKinds: Screen = async (visit) => {
  const { lang } = visit;
  const edited = await loadPage(visit);
  const takesDocuments = edited.post && !edited.content.sections.some((one) => one.kind === 'documents');
  const kinds = (Object.keys(kindLooks) as SectionKind[]).filter(
    (kind) => isOffered(visit.ctx, { area: sectionAreas[kind] }) && (kind !== 'documents' || takesDocuments),
  );
  const groups = kindGroups.map((group) => (
    <div key={group}>
      <h3>{kindGroupNames[group][lang]}</h3>
      <ul class="section-kinds">
        {kinds
          .filter((kind) => kindLooks[kind].group === group)
          .map((kind) => (
            <li key={kind}>
              <a href={visit.href(`${placeOf(edited).editor}/ajouter/${kind}`)}>
                <svg viewBox="0 0 80 48" aria-hidden="true">
                  <path d={kindLooks[kind].sketch[1]} />
                  <path d={kindLooks[kind].sketch[0]} />
                </svg>
                {sectionNames[kind][lang]}
              </a>
            </li>
          ))}
      </ul>
    </div>
  ));
  const body = [groups, formPage(visit, edited).beside];
  return editorPage({ visit, edited, panel: { title: editorWords.addSection[lang], body } });
};

/** GET …/brouillon: asks before the draft is dropped. */
export const showDiscard: Screen = async (visit) => {
  const w = inLang(editorWords, visit.lang);
  const edited = await loadPage(visit);
  const body = (
    <draftForm.Form
      visit={visit}
      thing={edited}
      intro={w.discardLead}
      button={{ label: w.discardDraft, kind: 'danger', name: 'discard', value: 'yes' }}
      beside={formPage(visit, edited).beside}
    />
  );
  return editorPage({ visit, edited, panel: edited.draft && { title: w.discardDraft, body } });
};

const refusals = { ...siteRefusals, ...ownPageRefusals };

/** Adds an empty page, which is not public yet, and opens it. */
export const newPageScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    await requireEditor(visit.ctx, visit.viewer, 'post.write');
    return loadPage(visit);
  },
  fields: {
    title: plainSaid(editorWords.title),
    placement: placementField,
    ...ask.section(ownPageWords.chooseAddress, { address: addressField }, { folded: true }),
  },
  page: (visit, edited) => ({
    ...formPage(visit, edited),
    title: ownPageWords.add[visit.lang],
    lead: ownPageWords.addLead[visit.lang],
    button: editorWords.createPage[visit.lang],
    hidden: {},
    values: { placement: 'menu' as const },
  }),
  act: async ({ ctx, viewer }, _, { values: { title, placement, ...typed }, once }) => {
    const address = addressFrom(typed.address || title.fr);
    if (address === '') return refuse(invalidAddress);
    const texts = { titleFr: title.fr, titleEn: title.en };
    const created = await createPage(ctx, viewer, { ...texts, address, placement, once });
    if (!created.ok) return created;
    return ok(`${placeOf({ name: 'added', post: { id: created.value, path: '' } }).editor}/ajouter`);
  },
  refusals,
  next: (path) => path,
});

/** An added page's address and its link on the site, which are not part of its draft. */
export const addressScreens: ActScreens = fieldScreens({
  load: async (visit) => {
    const edited = await loadPage(visit);
    return { ...edited, post: found(edited.post) };
  },
  fields: { address: addressField, placement: placementField },
  page: (visit, edited) => ({
    ...formPage(visit, edited),
    title: editorWords.addressAndMenu[visit.lang],
    lead: editorWords.addressLead[visit.lang],
    hidden: {},
    saved: { address: edited.post.slug, placement: edited.post.placement },
  }),
  act: async ({ ctx, viewer }, { post, content }, { values, once }) => {
    const address = addressFrom(values.address || (content.heading.title ?? post.title).fr);
    return address === ''
      ? refuse(invalidAddress)
      : placePage(ctx, viewer, post, { ...values, address, once });
  },
  refusals,
});
