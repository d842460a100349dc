import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listOrganisations } from '#people/public.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { commitmentsPath } from '../commitments/forms.page.ts';
import { commitmentRefusals } from '../commitments/messages.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { deleteNote, saveNote } from './actions.ts';
import { NoteChanges } from './changes.component.tsx';
import { noteFigures } from './documents.component.ts';
import { type NoteFacts, readNoteFacts } from './facts.queries.ts';
import { noteFields } from './fields.component.tsx';
import { noteRefusals, noteWords as w } from './messages.ts';
import { ownerAnswer } from './owners.rules.ts';
import { councilFunders, councilNotes, dossierPledges, hostedCouncils } from './queries.ts';
import { type CouncilNote, type NoteContent, notePath, type Pledge, rowOf } from './rules.ts';
import type { NoteAnswers } from './saving.rules.ts';

const handling = {
  refusals: { ...commitmentRefusals, ...noteRefusals },
  faultFields: { NOTE_EXISTS: 'council', PLEDGE_RESEMBLES: 'areDistinct' },
};

function save(
  { ctx, viewer }: Visit,
  facts: NoteFacts,
  noteId: string | null,
  sent: Submitted<NoteAnswers>,
): ReturnType<typeof saveNote> {
  const figures = noteFigures(facts);
  return saveNote(ctx, viewer, { candidatureId: facts.candidature.id, noteId, figures }, sent);
}

export interface DossierNote {
  readonly candidature: Candidature;
  readonly note: CouncilNote;
}

export async function loadNote(visit: Visit): Promise<DossierNote> {
  const candidature = await managedCandidature(visit);
  const notes = await councilNotes(visit.ctx, candidature.id);
  return { candidature, note: found(notes.find(({ id }) => id === visit.params['id'])) };
}

interface NoteList {
  readonly candidature: Candidature;
  readonly notes: readonly CouncilNote[];
  readonly hasCouncils: boolean;
  readonly proposed: Pick<NoteContent, 'council' | 'project'>;
  readonly recorded: readonly Pledge[];
}

async function loadList(visit: Visit): Promise<NoteList> {
  const { ctx } = visit;
  const candidature = await managedCandidature(visit);
  if (candidature.standing === 'historical') throw new Stop('NOT_FOUND');
  const notes = await councilNotes(ctx, candidature.id);
  const councils = await hostedCouncils(ctx);
  const recorded = await dossierPledges(ctx, candidature.id);
  const ofPlan = (await councilFunders(ctx, candidature.id, recorded)).find(
    (name) => !notes.some((note) => ['same', 'yes'].includes(ownerAnswer(note, name, []))),
  );
  const council = ofPlan ?? ((notes.length === 0 && councils.length === 1 && councils[0]?.name) || '');
  const proposed = { council, project: notes[0]?.project ?? '' };
  const hasCouncils = (await listOrganisations(ctx)).some(({ kind }) => kind === 'council');
  return { candidature, notes, hasCouncils, proposed, recorded };
}

function NoteLinks({ visit, list }: { readonly visit: Visit; readonly list: NoteList }): VNode {
  return (
    <ul>
      {list.notes.map(({ id, council }) => (
        <li key={id}>
          <a href={visit.href(notePath(list.candidature.slug, id))}>{w.noteFor[visit.lang](council)}</a>
        </li>
      ))}
    </ul>
  );
}

/** /candidatures/:slug/dossier/notes */
export const newNoteForm: ActScreens = fieldScreens({
  ...handling,
  load: loadList,
  fields: ({ lang, request }, { recorded }) =>
    noteFields(lang, { recorded, asksIfDistinct: request.method === 'POST' && recorded.length > 0 }),
  page: (visit, list) => {
    const words = inLang(w, visit.lang);
    const { candidature, notes, hasCouncils, proposed } = list;
    return {
      ...dossierFrame(visit.lang, candidature),
      title: words.title,
      lead: words.lead,
      before: notes.length > 0 && <NoteLinks visit={visit} list={list} />,
      folded: notes.length > 0 ? words.another : undefined,
      values: proposed,
      button: words.create,
      after: hasCouncils && may(visit.viewer, labelPermissions, 'candidature.lend') && (
        <p>
          <a href={visit.href(`/candidatures/${candidature.slug}/dossier/assemblee`)}>{words.titleOnly}</a>
        </p>
      ),
    };
  },
  act: async (visit, { candidature }, sent) =>
    save(visit, await readNoteFacts(visit.ctx, candidature), null, sent),
  next: (id, _, { candidature }) => notePath(candidature.slug, id),
});

const removal = fieldForm({
  load: loadNote,
  form: ({ lang }, { candidature, note }) => ({
    path: `${notePath(candidature.slug, note.id)}/suppression`,
    folded: w.remove[lang],
    intro: w.removeHint[lang],
    button: { label: w.remove[lang], kind: 'danger' },
  }),
  act: ({ ctx }, { candidature, note }) => deleteNote(ctx, candidature.id, note.id),
  refusals: {},
  back: (_, { candidature }) => notePath(candidature.slug),
});

/** /candidatures/:slug/dossier/notes/:id/modifier */
export const editNoteForm: ActScreens = fieldScreens({
  ...handling,
  load: async (visit) => {
    const { candidature, note } = await loadNote(visit);
    return { candidature, note, facts: await readNoteFacts(visit.ctx, candidature) };
  },
  fields: ({ lang, request }, { note }) =>
    noteFields(lang, { rowCount: note.pledges.length, asksIfDistinct: request.method === 'POST' }),
  page: (visit, { candidature, note, facts }) => ({
    title: w.editTitle[visit.lang],
    crumbs: [
      ...dossierFrame(visit.lang, candidature).crumbs,
      { path: notePath(candidature.slug, note.id), label: w.noteFor[visit.lang](note.council) },
    ],
    before: <NoteChanges lang={visit.lang} note={note} facts={facts} />,
    // Without an id, a request's row can be cleared.
    saved: {
      ...note,
      pledges: note.pledges.map((one) => rowOf(one.recorded ? one : { ...one, id: undefined })),
    },
    button: w.save[visit.lang],
    after: (
      <>
        {note.pledges.some((one) => one.recorded) && (
          <p>
            <a href={visit.href(commitmentsPath(candidature.slug))}>{w.withdrawPledge[visit.lang]}</a>
          </p>
        )}
        <removal.Form visit={visit} thing={{ candidature, note }} />
      </>
    ),
  }),
  act: (visit, { facts, note }, sent) => save(visit, facts, note.id, sent),
});

export const postRemoval: Screen = removal.postOn(editNoteForm.show);
