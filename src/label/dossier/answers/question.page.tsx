import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { photoBytesMax } from '#kit/files/photo-upload.ts';
import { mergeByChoice, mergeTexts, withBothEdits } from '#kit/formats/merge-texts.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import type { Autosaved } from '#kit/forms/autosave.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { Heading } from '#kit/ui/page-head.tsx';
import { personName } from '#people/public.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import { listWaivers, type Waiver } from '../../candidatures/waivers.queries.ts';
import { Cited } from '../../core/citation.component.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import { assetsOf } from '../../model/rich-answer.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { requestsAbout } from '../awaited-requests.component.tsx';
import { findAnswer, findAnswerText, findRevision, type SavedAnswer } from '../draft.queries.ts';
import { embedWords } from '../embeds/messages.ts';
import { blockChoices } from '../embeds/resolve.queries.ts';
import { teamworkSection } from '../writing/comments.page.tsx';
import { type AnswerSaved, type SaveAnswerRefusal, saveAnswer } from './actions.ts';
import { AnswerConflict, choiceName, choices, type MyAnswer } from './conflict.component.tsx';
import { EarlierPassages } from './earlier.component.tsx';
import { earlierAnswers } from './earlier.queries.ts';
import { limitRefusals, reasonBesideText } from './messages.ts';
import { questionOutline } from './outline.component.tsx';
import {
  answerMax,
  countedLimit,
  draftImages,
  editableText,
  embedsOf,
  type LimitFault,
  postedText,
  type QuestionPlace,
  questionPlace,
  reasonMax,
} from './rules.ts';

interface Answering {
  readonly candidature: Candidature;
  readonly place: QuestionPlace;
  readonly path: string;
  readonly saved: SavedAnswer | null;
  /** That of the text which the writer was shown. A refused form keeps it, and meets the conflict when it is sent again. */
  readonly version: string;
}

async function load(visit: Visit): Promise<Answering> {
  const candidature = await ownDossier(visit);
  const place = found(questionPlace(candidature.call.content, visit.params['key'] ?? ''));
  const saved = await findAnswer(visit.ctx, candidature.id, place.question.key);
  const version = (await hiddenField(visit, 'version')) || String(saved?.version ?? 0);
  return { candidature, place, path: questionPath(candidature, place.question.key), saved, version };
}

function questionPath({ slug }: Candidature, key: string): string {
  return `/candidatures/${slug}/dossier/questions/${key}`;
}

const words = dossierWords;
const { ACT_UNKNOWN, DRAFT_CLOSED, REASON_REQUIRED, REASON_TOO_LONG, VERSION_REQUIRED } = words;

const answerFields = ask
  .group({
    act: ask
      .hidden()
      .check(
        (act) => !['', 'save', 'next', 'blank', 'insert', 'arrange', 'choose'].includes(act) && 'ACT_UNKNOWN',
      ),
    // `limitFault` checks its length.
    text: ask.markdown(words.answer, { lines: 14, max: answerMax }).asText({ isUntrimmed: true }).ifBlank(''),
    ready: ask
      .tick(words.ready, { hint: words.readyHint })
      .asText()
      .map(
        (text) => text === 'yes',
        (isReady) => (isReady ? 'yes' : ''),
      ),
    ...ask.section(
      words.blankTitle,
      {
        reason: ask.long(words.blankReason, { max: reasonMax }).ifBlank(''),
      },
      { kind: 'group', hint: words.blankHint },
    ),
    version: ask.hidden().parse((text) => (/^\d{1,9}$/.test(text) ? Number(text) : null), 'VERSION_REQUIRED'),
  })
  .check(
    ({ act, reason }) => act === 'blank' && reason === '' && { field: 'reason', code: 'REASON_REQUIRED' },
  );

async function store(
  visit: Visit,
  { candidature, place, saved }: Answering,
  { text, reason, isBlank, isReady }: MyAnswer,
  version: number,
): Promise<Result<AnswerSaved, SaveAnswerRefusal>> {
  const { ctx, viewer } = visit;
  const earlier = (await hiddenField(visit, 'reused')) === '' ? null : await earlierAnswers(ctx, candidature);
  const reused = earlier?.answers.find((one) => one.question === place.question.key)?.rich;
  return saveAnswer(ctx, viewer, {
    slug: candidature.slug,
    question: place.question.key,
    ...postedText(text, saved),
    assets: reused && assetsOf(reused),
    blankReason: isBlank ? reason : null,
    readiness: isReady ? 'ready' : 'in_progress',
    version,
  });
}

/** If a colleague saved meanwhile and changed other passages, both edits are stored. */
async function storeOrMerge(
  visit: Visit,
  answering: Answering,
  mine: MyAnswer,
  version: number,
): Promise<Result<AnswerSaved & { readonly isMerged?: true }, SaveAnswerRefusal>> {
  const done = await store(visit, answering, mine, version);
  const theirs = done.ok ? null : done.refusals.find((one) => one.code === 'STALE')?.theirs;
  if (!theirs || mine.isBlank || theirs.blankReason !== null) return done;
  const { candidature, place } = answering;
  const base = await findRevision(visit.ctx, candidature.id, place.question.key, String(version));
  if (!base && version > 0) return done;
  const text = mergeTexts(editableText(base), mine.text, editableText(theirs));
  if (text === null) return done;
  const isReady =
    mine.isReady === (base?.readiness === 'ready') ? theirs.readiness === 'ready' : mine.isReady;
  const merged = await store(
    visit,
    { ...answering, saved: theirs },
    { ...mine, text, isReady },
    theirs.version,
  );
  return merged.ok ? ok({ ...merged.value, isMerged: true }) : merged;
}

/** A reason without a text is a blank, whichever button sent it. */
function hasOnlyReason(text: string, reason: string): boolean {
  return text.trim() === '' && reason !== '';
}

async function autosave(
  visit: Visit,
  answering: Answering,
  { text = '', reason: typedReason = '', ready = '', version = '' }: Readonly<Record<string, string>>,
): Promise<Result<Autosaved, FormRefusal<string>>> {
  const reason = typedReason.trim();
  if (!/^\d{1,9}$/.test(version)) return refuse('VERSION_REQUIRED');
  if (reason.length > reasonMax) return refuse('REASON_TOO_LONG');
  const mine = { text, reason, isBlank: hasOnlyReason(text, reason), isReady: ready === 'yes' };
  const done = await store(visit, answering, mine, Number(version));
  if (!done.ok) return refuse(...done.refusals);
  const stored = { text, ready, reason: mine.isBlank ? reason : '' };
  const warning = stored.reason === reason ? undefined : reasonBesideText[visit.lang];
  return ok({ stored, warning, hidden: { version: String(done.value.version) } });
}

const answerForm = fieldForm({
  load,
  fields: answerFields,
  refusals: {
    ACT_UNKNOWN,
    DRAFT_CLOSED,
    REASON_REQUIRED,
    REASON_TOO_LONG,
    VERSION_REQUIRED,
    ...limitRefusals,
  },
  autosave: {
    save: autosave,
    merges: true,
    versions: ({ saved }: Answering) => ({ version: String(saved?.version ?? 0) }),
  },
  form: ({ lang }, { path, saved, version }) => ({
    path,
    hidden: { version },
    values: { text: editableText(saved), ready: saved?.readiness === 'ready', reason: saved?.blankReason },
    button: [
      { label: words.saveNext[lang], name: 'act', value: 'next' },
      { label: words.save[lang], kind: 'secondary', name: 'act', value: 'save' },
      { label: words.blankButton[lang], kind: 'secondary', name: 'act', value: 'blank' },
    ],
    intro: <p class="field-hint without-editor">{embedWords.tableHint[lang]}</p>,
    beside: (
      <>
        <button type="submit" class="button without-editor" data-kind="secondary" name="act" value="insert">
          {embedWords.saveAndInsert[lang]}
        </button>
        {saved && embedsOf(saved).some(({ kind }) => kind === 'image') && (
          <button
            type="submit"
            class="button without-editor"
            data-kind="secondary"
            name="act"
            value="arrange"
          >
            {embedWords.saveAndArrange[lang]}
          </button>
        )}
      </>
    ),
  }),
  act: async (
    visit,
    answering,
    { values },
  ): Promise<Result<string | Response, FormRefusal<'DRAFT_CLOSED' | LimitFault['code']>>> => {
    const { act, text, reason, ready, version } = values;
    const { candidature, place, path } = answering;
    const typed = { text, reason, isBlank: act === 'blank' || hasOnlyReason(text, reason), isReady: ready };
    const mine = act === 'choose' ? await withChoices(visit, answering, typed) : typed;
    if (mine instanceof Response) return ok(mine);
    const done = await storeOrMerge(visit, answering, mine, version);
    if (!done.ok) {
      const fault = done.refusals.find((one) => 'text' in one);
      if (fault) return refuse({ ...fault, field: 'text' });
      const stale = done.refusals.find((one) => one.code === 'STALE');
      return stale ? ok(await answerConflict(visit, answering, mine, stale.theirs)) : refuse('DRAFT_CLOSED');
    }
    if (act === 'insert') return ok(`${path}/ajout`);
    if (act === 'arrange') return ok(`${path}/disposition`);
    if (act !== 'next') return ok(done.value.isMerged ? `${path}?fusion` : path);
    return ok(
      place.next ? questionPath(candidature, place.next.key) : `/candidatures/${candidature.slug}/dossier`,
    );
  },
  next: (answer) => answer,
  back: (_, { path }) => path,
});

/** The writer's text merged with the version that the conflict page showed, or that page again if a choice is missing. */
async function withChoices(visit: Visit, answering: Answering, mine: MyAnswer): Promise<MyAnswer | Response> {
  const baseVersion = await hiddenField(visit, 'base');
  const texts = {
    base: await textOfVersion(visit, answering, baseVersion),
    mine: mine.text,
    theirs: await textOfVersion(visit, answering, answering.version),
  };
  const sent = await Promise.all(
    withBothEdits(texts).disputes.map((_, rank) => hiddenField(visit, choiceName(rank))),
  );
  const made = sent.flatMap((value) => choices.filter((one) => one === value));
  if (made.length === sent.length)
    return { ...mine, text: mergeByChoice(texts, () => made.shift() ?? 'both') };
  const chosen = Object.fromEntries(sent.map((value, rank) => [choiceName(rank), value]));
  // After another save the passages may be others.
  const kept = String(answering.saved?.version) === answering.version ? chosen : {};
  return answerConflict(visit, { ...answering, version: baseVersion }, mine, answering.saved, kept);
}

async function textOfVersion(
  { ctx }: Visit,
  { candidature, place }: Answering,
  version: string,
): Promise<string> {
  if (!/^\d{1,9}$/.test(version)) return '';
  return editableText(await findAnswerText(ctx, candidature.id, place.question.key, Number(version)));
}

async function answerConflict(
  visit: Visit,
  answering: Answering,
  mine: MyAnswer,
  theirs: SavedAnswer | null,
  chosen?: Readonly<Record<string, string>>,
): Promise<Response> {
  const { candidature, path, version } = answering;
  const text = mine.text;
  const conflict = {
    path,
    mine: { ...mine, text },
    base: { text: await textOfVersion(visit, answering, version), version },
    chosen,
    images: draftImages(candidature.slug),
    theirs,
    theirName: await writerOf(visit, theirs),
  };
  return drawPage(
    visit,
    answering,
    <div {...(await editorSettings(visit, answering))}>
      <AnswerConflict visit={visit} {...conflict} />
    </div>,
    { status: 422 },
  );
}

/** The attributes that give syntax 2 to the editor inside their element. */
async function editorSettings(
  { ctx, lang, href }: Visit,
  { candidature, place: { question } }: Answering,
): Promise<Record<string, string | number>> {
  return {
    'data-rich-text': '',
    'data-limit': countedLimit(`${question.ask[lang]} ${question.why[lang]}`),
    'data-images': href(draftImages(candidature.slug)),
    'data-image-bytes': photoBytesMax,
    'data-blocks': JSON.stringify(await blockChoices(ctx, candidature, lang)),
    'data-block-previews': href(`/candidatures/${candidature.slug}/dossier/blocs`),
  };
}

async function writerOf({ ctx, lang }: Visit, answer: SavedAnswer | null): Promise<string> {
  const name = answer && (await personName(ctx, [answer.editedBy])).get(answer.editedBy);
  return name ?? words.colleague[lang];
}

async function drawQuestion(visit: Visit, answering: Answering): Promise<Response> {
  const { ctx, lang } = visit;
  const { candidature, place, path, saved } = answering;
  if (!mayStillChange(candidature.state))
    return drawPage(visit, answering, <Notice kind="info" text={words.closed[lang]} />);
  const savedNote =
    saved && words.saved[lang](formatInstant(saved.editedAt, lang), await writerOf(visit, saved));
  // Filed versions are closed to an outside writer.
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  const earlier = isWriter ? null : await earlierAnswers(ctx, candidature);
  return drawPage(
    visit,
    answering,
    <>
      {visit.url.searchParams.has('fusion') && (
        <Notice kind="info" role="status" text={autosaveWords.merged[lang]} />
      )}
      <div class="panel answer-editor" {...(await editorSettings(visit, answering))}>
        <answerForm.Form visit={visit} thing={answering} savedNote={savedNote ?? undefined} />
      </div>
      <EarlierPassages
        visit={visit}
        path={path}
        saved={saved}
        question={place.question.key}
        earlier={earlier}
      />
    </>,
    { comments: await teamworkSection(visit, { candidature, question: place.question, path }) },
  );
}

async function drawPage(
  visit: Visit,
  { candidature, place }: Answering,
  content: VNode,
  { status = 200, comments }: { readonly status?: number; readonly comments?: VNode } = {},
): Promise<Response> {
  return page(visit, {
    title: place.question.ask[visit.lang],
    status,
    ...dossierFrame(visit.lang, candidature),
    heading: questionHeading(visit, place, await listWaivers(visit.ctx, candidature.id)),
    side: (
      <>
        {await questionOutline(visit, candidature, place.question.key)}
        {comments}
      </>
    ),
    body: (
      <>
        {await requestsAbout(visit, candidature, [place.question.key, place.criterion.key])}
        {content}
        <QuestionNav visit={visit} slug={candidature.slug} place={place} />
      </>
    ),
  });
}

/** What is asked, why, where that was read, and the waiver if the Mission dispensed from it (LBL-09). */
function questionHeading(visit: Visit, place: QuestionPlace, waivers: readonly Waiver[]): Heading {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const { question, criterion } = place;
  const waiver = waivers.find((one) => one.item === question.key || one.item === criterion.key);
  const details = (
    <>
      {(question.why[lang] !== '' || criterion.looksAt[lang] !== '') && (
        <details class="question-help">
          <summary>{w.whyAsked}</summary>
          <p>{question.why[lang]}</p>
          <p>{criterion.looksAt[lang]}</p>
          <Cited visit={visit} sources={question.sources} />
        </details>
      )}
      {waiver && <WaiverNote visit={visit} waiver={waiver} />}
    </>
  );
  const state = <span class="muted">{w.questionNumber(place.rank, place.all)}</span>;
  return { kicker: `${criterion.key}. ${criterion.name[lang]}`, state, details };
}

type NavProps = { readonly visit: Visit; readonly slug: string; readonly place: QuestionPlace };

function QuestionNav({ visit, slug, place }: NavProps) {
  const w = inLang(dossierWords, visit.lang);
  const href = (key: string) => visit.href(`/candidatures/${slug}/dossier/questions/${key}`);
  return (
    <nav class="question-nav" aria-label={w.questionNumber(place.rank, place.all)}>
      {place.previous && (
        <a href={href(place.previous.key)} rel="prev">
          ← {w.previous}
        </a>
      )}
      <a href={visit.href(`/candidatures/${slug}/dossier`)}>{w.backToTasks}</a>
      {place.next && (
        <a href={href(place.next.key)} rel="next">
          {w.next} →
        </a>
      )}
    </nav>
  );
}

/** GET /candidatures/:slug/dossier/questions/:key: one question, what is asked, why, and the answer as saved. */
export const showQuestion: Screen = async (visit) => drawQuestion(visit, await load(visit));

export const postQuestion: Screen = answerForm.postOn(drawQuestion);
