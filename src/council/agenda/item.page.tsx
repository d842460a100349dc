import { findPiece, pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { listAssemblies } from '../assemblies/queries.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { DraftFault, ItemTyped } from './form.rules.ts';
import { itemFields } from './item-fields.component.ts';
import {
  type DraftedItem,
  DraftNote,
  DraftPieces,
  itemNoteForm,
  itemPath,
  loadItem,
  pieceForm,
  pieceRemovalForm,
} from './item-forms.page.tsx';
import { saveDraftItem } from './items.actions.ts';
import { preparationWords } from './messages.ts';
import { itemPapersWords } from './papers.messages.ts';
import { findSlides } from './papers.queries.ts';
import {
  type Dossiers,
  dossierChoices,
  draftCrumbs,
  draftOf,
  itemOf,
  preparationPath,
} from './request.page.ts';

const refusals = refusalsIn(preparationWords);

function saveItem(
  { ctx, viewer, params: { slug = '', id } }: Visit,
  { values: item, once }: Submitted<ItemTyped>,
): Promise<Result<string, DraftFault>> {
  return saveDraftItem(ctx, viewer, { slug, itemId: id ?? null, item, once });
}

/** …/preparation/points/nouveau: adds an item, then leads to its page. */
export function newItemForm(dossiers: Dossiers): ActScreens {
  return fieldScreens({
    load: async (visit) => ({ draft: await draftOf(visit), choices: await dossierChoices(visit, dossiers) }),
    fields: (_, { draft, choices }) => itemFields(draft.assembly.profile, choices, { isNew: true }),
    page: (visit, { draft }) => {
      const w = inLang(preparationWords, visit.lang);
      return {
        title: w.itemNew,
        lead: w.agendaEmptyHint,
        crumbs: draftCrumbs(visit, draft),
        button: w.saveItem,
      };
    },
    act: (visit, _thing, sent) => saveItem(visit, sent),
    refusals,
    next: (id, _visit, { draft }) => preparationPath(draft.slug, `/points/${id}`),
  });
}

type ItemScreens = Readonly<Record<'show' | 'save' | 'saveNote' | 'attach' | 'detach', Screen>>;

/** …/preparation/points/:id: the item, its note and its attachments. */
export function itemScreens(dossiers: Dossiers): ItemScreens {
  const load = async (visit: Visit): Promise<DraftedItem & { readonly choices: readonly Choice[] }> => {
    const drafted = await loadItem(visit);
    return { ...drafted, choices: await dossierChoices(visit, dossiers, drafted.item.subject) };
  };
  const editForm = fieldForm({
    load,
    fields: (_, { draft, choices }) => itemFields(draft.assembly.profile, choices, { isNew: false }),
    form: ({ lang }, { draft, item }) => ({
      path: itemPath({ draft, item }),
      saved: { ...item, posts: item.posts ?? 1 },
      button: preparationWords.saveItem[lang],
    }),
    act: (visit, _thing, sent) => saveItem(visit, sent),
    refusals,
    back: (_visit, drafted) => itemPath(drafted),
  });
  const show = async (from: Visit): Promise<Response> => {
    const w = inLang(preparationWords, from.lang);
    const thing = await load(from);
    const { draft, item } = thing;
    const visit = { ...from, path: itemPath(thing) };
    const drafted = draft.state === 'drafted';
    const own = (await listAssemblies(visit.ctx)).find((one) => one.id === draft.assembly.organisationId);
    return page(visit, {
      title: titleSaid(item.titleFr, item.titleEn)[visit.lang],
      heading: { kicker: w.itemTitle(item.rank), lead: !drafted && w.frozen },
      crumbs: draftCrumbs(visit, draft),
      actions: [
        own?.openTo === 'everybody' && {
          path: `/conseil/seances/${draft.slug}/textes/${item.id}`,
          label: w.resolutionText,
        },
      ],
      body: (
        <>
          {item.carriedFrom === null ? (
            drafted && <editForm.Form visit={visit} thing={thing} />
          ) : (
            <Notice kind="info" text={w.carriedNote}>
              <p>{item.object}</p>
            </Notice>
          )}
          <DraftNote visit={visit} draft={draft} item={item} refused={from.path.endsWith('/note')} />
          {(await findSlides(visit.ctx.db, item.id)) && (
            <p>
              <a
                href={visit.href(`/conseil/seances/${draft.slug}/textes/${item.id}/diapositives.pdf`)}
                data-turbo="false"
              >
                {itemPapersWords.slidesPdf[visit.lang]}
              </a>
            </p>
          )}
          <DraftPieces visit={visit} draft={draft} item={item} />
        </>
      ),
    });
  };
  return {
    show,
    save: editForm.postOn(show),
    saveNote: itemNoteForm.postOn(show),
    attach: pieceForm.postOn(show),
    detach: pieceRemovalForm.postOn(show),
  };
}

/** GET …/preparation/points/:id/pieces/:piece: the bytes, for whoever prepares the sitting. */
export const downloadDraftPiece: Screen = async (visit) => {
  const item = itemOf(visit, await draftOf(visit));
  const { id } = found(item.pieces.find((one) => one.id === visit.params['piece']));
  return found(await pieceStream(visit.ctx, found(await findPiece(visit.ctx, id))));
};
