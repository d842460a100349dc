import { findPiece, pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Sent } from '#kit/forms/declare-form.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import type { Fault } from '#kit/http/form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { listAssemblies } from '../assemblies/queries.ts';
import { readFields, refusalsIn } from '../core/form.rules.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { DraftFault } from './form.rules.ts';
import { itemForm } from './form.rules.ts';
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
import { itemQuestions } from './item-questions.component.ts';
import { saveDraftItem } from './items.actions.ts';
import { preparationWords } from './messages.ts';
import {
  type Dossiers,
  dossierChoices,
  draftCrumbs,
  draftOf,
  itemOf,
  preparationPath,
} from './request.page.ts';

const refusals = refusalsIn(preparationWords);

async function saveItem(
  { ctx, viewer, params }: Visit,
  { form, once }: Sent,
): Promise<Result<string, DraftFault | Fault<keyof typeof refusals>>> {
  const read = readFields(form, itemForm, refusals);
  if (!read.ok) return read;
  const { slug = '', id = null } = params;
  return await saveDraftItem(ctx, viewer, { slug, itemId: id, item: read.value, once });
}

/** …/preparation/points/nouveau: adds an item, then leads to its page. */
export function newItemForm(dossiers: Dossiers): ActScreens {
  return actScreens({
    load: async (visit) => ({ draft: await draftOf(visit), choices: await dossierChoices(visit, dossiers) }),
    page: (visit, { draft, choices }) => {
      const w = inLang(preparationWords, visit.lang);
      const { profile } = draft.assembly;
      const hint = profile === 'commune_under_3500' ? w.noteSmallCommune : w.noteLater;
      return {
        title: w.itemNew,
        lead: w.agendaEmptyHint,
        crumbs: draftCrumbs(visit, draft),
        questions: [
          ...itemQuestions(visit.lang, profile, choices),
          {
            kind: 'long',
            name: 'note',
            label: w.note,
            hint,
            optional: true,
            lines: 6,
            maxlength: 50_000,
            markdown: true,
          },
        ],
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
  const editForm = declareForm({
    load,
    form: ({ lang }, { draft, item, choices }) => {
      const { titleFr, titleEn, object, rapporteur, subject, matterCode, nature, budgetSentOn } = item;
      return {
        path: itemPath({ draft, item }),
        saved: {
          titleFr,
          titleEn,
          object,
          rapporteur,
          subject,
          matterCode,
          nature,
          budgetSentOn,
          kind: item.kind,
          post: item.post,
          posts: String(item.posts ?? 1),
        },
        questions: itemQuestions(lang, draft.assembly.profile, choices),
        button: preparationWords.saveItem[lang],
      };
    },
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
