import type { VNode } from 'preact';
import { commitmentsOf } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listOrganisations } from '#people/public.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { commitmentRefusals } from '../commitments/messages.ts';
import { labelPermissions } from '../core/permissions.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { deleteNote, saveNote } from './actions.ts';
import { readDraftContent } from './facts.queries.ts';
import { noteRefusals, pledgeKindNames, noteWords as w } from './messages.ts';
import { councilNotes, hostedCouncils } from './queries.ts';
import {
  type CouncilNote,
  commitmentsBy,
  type NoteContent,
  notePath,
  type Pledge,
  pledgeKey,
  pledgeKinds,
  pledgeOf,
} from './rules.ts';
import { proposedSummary } from './summary.rules.ts';

const pledgeField: FormField<Pledge> = ask
  .group<Pledge>({
    wording: ask.text(w.wording, { hint: w.wordingHint, max: 1000 }),
    kind: ask.choice(w.kind, pledgeKindNames, { among: pledgeKinds }),
    amountCents: ask.amount(w.amount, { min: 0 }).map<string>(String, BigInt).optional().named('amount'),
    due: ask.date(w.due).optional(),
  })
  .check(
    ({ kind, amountCents }) =>
      kind === 'result' && amountCents !== null && { field: 'amountCents', code: 'AMOUNT_NOT_FOR_KIND' },
  );

const noteFields: FormField<NoteContent> = ask.group<NoteContent>({
  council: ask.text(w.council, { hint: w.councilHint, max: 200 }),
  project: ask.markdown(w.project, { hint: w.projectHint, max: 8000, lines: 10 }),
  pledges: ask
    .rows(w.pledge, pledgeField, { more: w.morePledges, hint: w.pledgeHint })
    .check((all) => new Set(all.map(pledgeKey)).size < all.length && 'PLEDGE_TWICE')
    .or([]),
});

const handling = {
  fields: noteFields,
  refusals: { ...commitmentRefusals, ...noteRefusals },
  faultFields: { NOTE_EXISTS: 'council' },
};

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
  readonly proposed: NoteContent;
}

async function loadList(visit: Visit): Promise<NoteList> {
  const { ctx } = visit;
  const candidature = await managedCandidature(visit);
  if (candidature.standing === 'historical') throw new Stop('NOT_FOUND');
  const notes = await councilNotes(ctx, candidature.id);
  const councils = await hostedCouncils(ctx);
  const council = (notes.length === 0 && councils.length === 1 && councils[0]?.name) || '';
  const commitments = council ? await commitmentsOf(ctx, `label/candidature/${candidature.id}`) : [];
  const proposed = {
    council,
    project: notes[0]?.project ?? proposedSummary((await readDraftContent(ctx, candidature)).answers),
    pledges: commitmentsBy(council, commitments).map(pledgeOf),
  };
  const hasCouncils = (await listOrganisations(ctx)).some(({ kind }) => kind === 'council');
  return { candidature, notes, hasCouncils, proposed };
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
  act: ({ ctx }, { candidature }, sent) => saveNote(ctx, candidature.id, null, sent),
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
  load: loadNote,
  page: (visit, { candidature, note }) => ({
    title: w.editTitle[visit.lang],
    crumbs: [
      ...dossierFrame(visit.lang, candidature).crumbs,
      { path: notePath(candidature.slug, note.id), label: w.noteFor[visit.lang](note.council) },
    ],
    saved: note,
    button: w.save[visit.lang],
    after: <removal.Form visit={visit} thing={{ candidature, note }} />,
  }),
  act: ({ ctx }, { candidature, note }, sent) => saveNote(ctx, candidature.id, note, sent),
});

export const postRemoval: Screen = removal.postOn(editNoteForm.show);
