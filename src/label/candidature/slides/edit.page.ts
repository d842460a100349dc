// The form of one slide.
import type { Said } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { imageWords } from '#kit/fields/image.messages.ts';
import { photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { storePicture } from '../dossier/embeds/actions.ts';
import { pictureRefusals } from '../dossier/embeds/pictures.page.ts';
import { blockChoices } from '../dossier/embeds/resolve.queries.ts';
import { saveSlide } from './actions.ts';
import { loadTalk, pathIn, type TeamTalk } from './forms.page.ts';
import { ownContentNames, slideRefusals, slideWords as w } from './messages.ts';
import {
  coverKey,
  isOwn,
  ownPrefix,
  type SlideWords,
  tableColumnsMax,
  talkMinutes,
  wordsIn,
} from './plan.rules.ts';
import { readDataProposal } from './proposals.component.ts';
import { basisOf, partOf, pastedRows, sourceKey, type TalkPart } from './talk.rules.ts';
import { dataKey } from './territory.component.ts';

interface Editing {
  readonly talk: TeamTalk;
  /** Null for a new slide. */
  readonly part: TalkPart | null;
  /** By key, the names of the blocks that a slide of the team's own can show. */
  readonly blocks: Readonly<Record<string, string>>;
}

type Answers = SlideWords & { readonly files?: IncomingFile | null };

const figure = { value: ask.text(w.value, { max: 20 }), label: ask.text(w.label, { max: 80 }) };

function timing(part: TalkPart | null): { minutes: FormField<number>; notes: FormField<string> } {
  const range = part?.key === coverKey ? { min: 1 } : { min: 0, hint: w.minutesHint };
  return {
    minutes: ask.integer(w.minutes, { ...range, max: talkMinutes }),
    notes: ask.long(w.ownNotes, { max: 5000, lines: 5, hint: w.notesHint }).or(''),
  };
}

function ownFields({ part, blocks }: Editing): FormField<Answers> {
  const picture = ['own-picture'];
  return ask
    .group({
      title: ask.text(w.claim, { max: 140, hint: w.claimHint }),
      shows: ask.choice(w.shows, { ...ownContentNames, ...blocks }, { prompt: false }).ifBlank('own-figures'),
      figures: ask
        .rows(w.figure, figure, { more: w.addFigure, most: 3 })
        .or([])
        .shownWhen('shows', ['own-figures']),
      table: ask
        .long(w.table, { max: 3000, lines: 6, hint: w.tableHint })
        .asText({ isUntrimmed: true })
        .shownWhen('shows', ['own-table']),
      alt: ask.text(w.alt, { max: 300, hint: imageWords.altHint }).ifBlank('').shownWhen('shows', picture),
      text: ask.long(w.text, { max: 300, lines: 3, hint: w.textHint }).or(''),
      source: ask.text(w.source, { max: 250, hint: w.sourceHint }).or(''),
      ...timing(part),
      files: photoFileField(imageWords.image).ifBlank(null).shownWhen('shows', picture),
    })
    .check(
      ({ shows, figures, source }) =>
        shows === 'own-figures' &&
        figures.length > 0 &&
        source === '' && { field: 'source', code: 'REQUIRED' },
    )
    .check(
      ({ shows, table }) =>
        shows === 'own-table' && pastedRows(table).length < 2 && { field: 'table', code: 'TABLE_EMPTY' },
    )
    .check(
      ({ table }) =>
        pastedRows(table).some((cells) => cells.length > tableColumnsMax) && {
          field: 'table',
          code: 'TABLE_TOO_WIDE',
        },
    )
    .check(({ shows, alt }) => shows === 'own-picture' && alt === '' && { field: 'alt', code: 'REQUIRED' })
    .check(
      ({ shows, files }) =>
        shows === 'own-picture' && !files && !part?.planned.picture && { field: 'files', code: 'REQUIRED' },
    );
}

function fieldsOf(editing: Editing): FormField<Answers> {
  const { part } = editing;
  if (!part || isOwn(part.key)) return ownFields(editing);
  if (part.isFinding) return ask.group(timing(part));
  return ask.group({ title: ask.text(w.claim, { max: 140, hint: w.titleHint }).or(''), ...timing(part) });
}

async function blocksOf(
  { ctx, lang }: Visit,
  talk: TeamTalk,
  part: TalkPart | null,
): Promise<Editing['blocks']> {
  if (part && !isOwn(part.key)) return {};
  const gone = part?.isGone && sourceKey(part.planned);
  const choices = await blockChoices(ctx, talk.candidature, lang);
  return Object.fromEntries([
    ...talk.proposals.flatMap(({ key, slide }) => (slide.kind === 'block' ? [[key, slide.title]] : [])),
    ...choices.map(({ id, label }) => [dataKey(id), label]),
    ...(gone ? [[gone, w.gone[lang]]] : []),
  ]);
}

/** Notes that are left as Totem wrote them keep following the values. */
async function wordsOf({ ctx }: Visit, { talk, part }: Editing, typed: SlideWords): Promise<SlideWords> {
  const { candidature, proposals, lang } = talk;
  const planned = { key: ownPrefix, ...part?.planned, shows: typed.shows };
  const key = sourceKey(planned);
  const proposal =
    key === null
      ? undefined
      : (proposals.find((one) => one.key === key) ?? (await readDataProposal(ctx, candidature, key, lang)));
  const notes = typed.notes === proposal?.notes ? '' : typed.notes;
  // A new slide is stored as the French one.
  const isUnknown = !part && lang === 'en';
  return { ...typed, notes, basis: isUnknown ? undefined : basisOf(planned, proposal, lang) };
}

function introOf({ lang }: TeamTalk, part: TalkPart | null): Said {
  if (part?.isFinding && !isOwn(part.key)) return w.findingTitle;
  return lang === 'en' ? w.inEnglish : w.inFrench;
}

/** The page of a slide, or of a new one. */
function slideScreens(findPart: (talk: TeamTalk, visit: Visit) => TalkPart | null): ActScreens {
  return fieldScreens({
    load: async (visit): Promise<Editing> => {
      const talk = await loadTalk(visit);
      const part = findPart(talk, visit);
      return { talk, part, blocks: await blocksOf(visit, talk, part) };
    },
    files: photoLimits,
    takesPlainPost: true,
    fields: (_, editing) => fieldsOf(editing),
    page: ({ lang }, { talk, part }) => ({
      title: (part ? w.editSlide : w.add)[lang],
      ...(part && {
        lead: part.slide.title,
        hidden: { slide: part.key },
        saved: { ...wordsIn(part.planned, talk.lang), minutes: part.minutes, notes: part.notes },
        notice: part.isStale && { kind: 'warning', text: w.stale[lang] },
      }),
      path: pathIn(talk, part ? '/modifier' : '/ajout', part?.key),
      crumbs: [...dossierFrame(lang, talk.candidature).crumbs, { path: pathIn(talk), label: w.title[lang] }],
      intro: introOf(talk, part)[lang],
      values: { minutes: 2 },
      button: w.save[lang],
    }),
    act: async (visit, editing, { values: { files, ...typed }, key }) => {
      const { talk, part } = editing;
      const stored = files ? await storePicture(visit.ctx, files) : ok(part?.planned.picture);
      if (!stored.ok) return refuse(...stored.refusals.map((code) => ({ field: 'files', code })));
      const words = { ...(await wordsOf(visit, editing, typed)), picture: stored.value };
      const target = { candidatureId: talk.candidature.id, keys: talk.keys, once: key };
      return saveSlide(visit.ctx, target, part?.key ?? null, words, talk.lang);
    },
    refusals: { ...slideRefusals, ...pictureRefusals },
  });
}

export const newSlideForm: ActScreens = slideScreens(() => null);

/** A form that is sent after its slide has gone keeps what was typed. */
export const editSlideForm: ActScreens = slideScreens(({ parts, removed, key, lang }, { request }) => {
  const part = [...parts, ...removed].find((one) => one.key === key);
  return part || request.method !== 'POST' ? found(part) : partOf({ key }, [], lang);
});
