import { ask } from '#kit/fields/ask.ts';
import { fieldForm, fieldScreens, hiddenField } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { readNoteFacts } from '../council-note/facts.queries.ts';
import { councilNotes } from '../council-note/queries.ts';
import type { CouncilNote } from '../council-note/rules.ts';
import { managedCandidature } from '../dossier/pieces/forms.page.ts';
import { arrangeSlide, saveSlide } from './actions.ts';
import { readTalk } from './deck.component.ts';
import { slideRefusals, slideWords as w } from './messages.ts';
import { isOwn, noCouncil, type SlideWords, talkMinutes, talkPath, ways } from './plan.rules.ts';
import type { Talk, TalkPart } from './talk.rules.ts';

export interface TeamTalk extends Talk {
  readonly candidature: Candidature;
  readonly councils: readonly CouncilNote[];
  /** The id of the note of the council to which it is given, or `noCouncil`. */
  readonly council: string;
  /** Of the slide that a form is about. */
  readonly key: string;
}

export function ownColour({ site: { identity } }: Visit, { organisationId }: Candidature): string | null {
  return (identity.territoryId === organisationId && identity.colour) || null;
}

export async function loadTalk(visit: Visit): Promise<TeamTalk> {
  const { ctx, url } = visit;
  const candidature = await managedCandidature(visit);
  if (candidature.standing === 'historical') throw new Stop('NOT_FOUND');
  const councils = await councilNotes(ctx, candidature.id);
  const asked = url.searchParams.get('conseil') ?? councils[0]?.id ?? noCouncil;
  const note = asked === noCouncil ? null : found(councils.find(({ id }) => id === asked));
  const talk = await readTalk(
    ctx,
    note,
    await readNoteFacts(ctx, candidature),
    ownColour(visit, candidature),
  );
  return { ...talk, candidature, councils, council: asked, key: await hiddenField(visit, 'slide', 'cle') };
}

/** An address of the talk for the same audience. */
export function pathIn({ candidature, councils, council }: TeamTalk, rest = ''): string {
  return talkPath(candidature.slug, rest, council === (councils[0]?.id ?? noCouncil) ? undefined : council);
}

export const arrangeForm: DeclaredForm<TeamTalk> = fieldForm({
  load: loadTalk,
  fields: {
    way: ask
      .hidden()
      .parse((way) => ways.find((one) => one === way), 'REQUIRED')
      .askedIf(false),
  },
  form: (_, talk) => ({ path: pathIn(talk), hidden: { slide: talk.key }, button: [] }),
  act: ({ ctx }, { candidature, proposed, key }, sent) =>
    arrangeSlide(ctx, { candidatureId: candidature.id, proposed, once: sent.key }, key, sent.values.way),
  refusals: slideRefusals,
  back: (_, talk) => `${pathIn(talk)}#diapositive-${talk.key}`,
});

const timing = {
  minutes: ask.integer(w.minutes, { min: 1, max: talkMinutes }),
  notes: ask.long(w.ownNotes, { max: 5000, lines: 5, hint: w.notesHint }).or(''),
};
const figure = { value: ask.text(w.value, { max: 20 }), label: ask.text(w.label, { max: 80 }) };

const ownFields: FormField<SlideWords> = ask
  .group({
    title: ask.text(w.claim, { max: 140, hint: w.claimHint }),
    figures: ask.rows(w.figure, figure, { more: w.addFigure, most: 3 }).or([]),
    text: ask.long(w.text, { max: 300, lines: 3, hint: w.textHint }).or(''),
    source: ask.text(w.source, { max: 250, hint: w.sourceHint }).or(''),
    ...timing,
  })
  .check(
    ({ figures, source }) => figures.length > 0 && source === '' && { field: 'source', code: 'REQUIRED' },
  );

function fieldsOf(part: TalkPart | null): FormField<SlideWords> {
  if (!part || isOwn(part.key)) return ownFields;
  if (part.isFinding) return ask.group(timing);
  const title = ask.text(w.claim, { max: 140, hint: w.titleHint }).or('');
  if (!part.isExcerpt) return ask.group({ title, ...timing });
  const text = ask.long(w.text, { max: 500, lines: 4, hint: w.excerptHint }).or('');
  return ask.group({ title, text, ...timing });
}

function crumbsOf({ lang }: Visit, talk: TeamTalk): Crumb[] {
  return [...dossierFrame(lang, talk.candidature).crumbs, { path: pathIn(talk), label: w.title[lang] }];
}

/** The page of a slide, or of a new one. */
function slideScreens(partOf: (talk: TeamTalk) => TalkPart | null): ActScreens {
  return fieldScreens({
    load: async (visit) => {
      const talk = await loadTalk(visit);
      return { talk, part: partOf(talk) };
    },
    fields: (_, { part }) => fieldsOf(part),
    page: (visit, { talk, part }) => ({
      title: (part ? w.editSlide : w.add)[visit.lang],
      ...(part && {
        lead: part.title,
        hidden: { slide: part.key },
        saved: { ...part.planned, minutes: part.minutes },
      }),
      path: pathIn(talk, part ? '/modifier' : '/ajout'),
      crumbs: crumbsOf(visit, talk),
      intro: (part?.isFinding ? w.findingTitle : w.inFrench)[visit.lang],
      values: { minutes: 2 },
      button: w.save[visit.lang],
    }),
    act: ({ ctx }, { talk: { candidature, proposed }, part }, { values, key }) =>
      saveSlide(ctx, { candidatureId: candidature.id, proposed, once: key }, part?.key ?? null, values),
    refusals: slideRefusals,
  });
}

export const newSlideForm: ActScreens = slideScreens(() => null);
export const editSlideForm: ActScreens = slideScreens(({ parts, removed, key }) =>
  found([...parts, ...removed].find((one) => one.key === key)),
);
