import type { VNode } from 'preact';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { photoBytesMax } from '#kit/files/photo-upload.ts';
import { mergeByChoice, mergeTexts, withBothEdits } from '#kit/formats/merge-texts.ts';
import { autosaveWords } from '#kit/forms/autosave.messages.ts';
import type { Autosaved } from '#kit/forms/autosave.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { fieldIdPrefix } from '#kit/forms/page-forms.tsx';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { TurboFrame } from '#kit/ui/turbo-frame.tsx';
import { personName } from '#people/public.ts';
import type { BlockChoice } from '#register/public.ts';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import { assetsOf } from '../../../model/rich-answer.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { findAnswer, findAnswerText, findRevision, readDraft, type SavedAnswer } from '../draft.queries.ts';
import { embedWords } from '../embeds/messages.ts';
import { OfferedBlocks } from '../embeds/offers.component.tsx';
import { blockEmbed, blocksFor, withEmbed } from '../embeds/offers.rules.ts';
import { blockChoices } from '../embeds/resolve.queries.ts';
import { missingFrom } from '../tasks.rules.ts';
import { visibleTeamwork } from '../writing/access.page.ts';
import { TeamworkSection } from '../writing/comments.page.tsx';
import { questionAddress, type Teamwork } from '../writing/rules.ts';
import { type AnswerSaved, type SaveAnswerRefusal, saveAnswer } from './actions.ts';
import { AnswerConflict, choiceName, choices, type MyAnswer } from './conflict.component.tsx';
import { answerFormId, dossierDocument, questionFrame } from './document.component.tsx';
import { EarlierPassages } from './earlier.component.tsx';
import { earlierAnswers } from './earlier.queries.ts';
import { documentWords, limitRefusals, reasonBesideText } from './messages.ts';
import {
  answerMax,
  countedLimit,
  draftImages,
  editableText,
  embedsOf,
  type LimitFault,
  postedText,
  type QuestionPlace,
  questionAnchor,
  questionPlace,
  reasonMax,
  resumeParameter,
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
  return { candidature, place, path: questionAddress(candidature.slug, place.question.key), saved, version };
}

const words = dossierWords;
const { ACT_UNKNOWN, DRAFT_CLOSED, REASON_REQUIRED, REASON_TOO_LONG, VERSION_REQUIRED } = words;

/** After saving, `open:` leads to another question, and `block:` adds a data block to the text first. */
const acts = /^(|save|next|blank|insert|arrange|choose|figures|open:.+|block:[\w-]{1,100})$/;

const answerFields = ask
  .group({
    act: ask.hidden().check((act) => !acts.test(act) && 'ACT_UNKNOWN'),
    // `limitFault` checks its length.
    text: ask.markdown(words.answer, { lines: 10, max: answerMax }).asText({ isUntrimmed: true }).ifBlank(''),
    ...ask.section(
      documentWords.options,
      {
        ready: ask
          .tick(words.ready, { hint: words.readyHint })
          .asText()
          .map(
            (text) => text === 'yes',
            (isReady) => (isReady ? 'yes' : ''),
          ),
        reason: ask.long(words.blankReason, { max: reasonMax, hint: words.blankHint }).ifBlank(''),
      },
      { kind: 'group', folded: true },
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
  }),
  act: async (
    visit,
    answering,
    { values },
  ): Promise<Result<string | Response, FormRefusal<'DRAFT_CLOSED' | LimitFault['code']>>> => {
    const { act, reason, ready, version } = values;
    const text = act.startsWith('block:')
      ? await withBlock(visit, answering.candidature, values.text, act.slice('block:'.length))
      : values.text;
    const isUntouched = version === 0 && text.trim() === '' && reason === '' && !ready;
    if (isUntouched && /^(open:|figures)/.test(act)) return ok(addressAfter(act, answering));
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
    return ok(addressAfter(act, answering, done.value.isMerged));
  },
  next: (answer) => answer,
  back: (_, { path }) => path,
});

function addressAfter(act: string, { candidature, place, path }: Answering, isMerged = false): string {
  const { slug, call } = candidature;
  const open = (key: string): string => `${questionAddress(slug, key)}#${questionAnchor(key)}`;
  if (act === 'insert') return `${path}/ajout`;
  if (act === 'arrange') return `${path}/disposition`;
  if (act === 'next' && place.next) return open(place.next.key);
  if (act === 'next' || act === 'figures')
    return `/candidatures/${slug}/dossier${call.content.indicators.length > 0 ? '/chiffres' : ''}`;
  const other = act.startsWith('open:') && questionPlace(call.content, act.slice('open:'.length));
  if (other) return open(other.question.key);
  return `${path}${isMerged ? '?fusion' : ''}#${questionAnchor(place.question.key)}`;
}

async function withBlock(
  { ctx, lang }: Visit,
  dossier: Candidature,
  text: string,
  id: string,
): Promise<string> {
  const choice = (await blockChoices(ctx, dossier, lang)).find((one) => one.id === id);
  return choice ? withEmbed(text, blockEmbed(choice)) : text;
}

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
  const blocks = await blockChoices(visit.ctx, candidature, visit.lang);
  return drawAlone(
    visit,
    answering,
    <div {...editorSettings(visit, answering, blocks)}>
      <AnswerConflict visit={visit} {...conflict} />
    </div>,
    422,
  );
}

/** The attributes that give syntax 2 to the editor inside their element. */
function editorSettings(
  { lang, href }: Visit,
  { candidature, place: { question } }: Answering,
  blocks: readonly BlockChoice[],
): Record<string, string | number> {
  return {
    'data-rich-text': '',
    'data-limit': countedLimit(`${question.ask[lang]} ${question.why[lang]}`),
    'data-images': href(draftImages(candidature.slug)),
    'data-image-bytes': photoBytesMax,
    'data-blocks': JSON.stringify(blocks),
    'data-block-previews': href(`/candidatures/${candidature.slug}/dossier/blocs`),
  };
}

async function writerOf({ ctx, lang }: Visit, answer: SavedAnswer | null): Promise<string> {
  const name = answer && (await personName(ctx, [answer.editedBy])).get(answer.editedBy);
  return name ?? words.colleague[lang];
}

/** A question's editor, with its comments and its earlier answer. `prefix` is put in its ids. */
async function questionEditor(
  visit: Visit,
  answering: Answering,
  work: Teamwork,
  prefix = '',
): Promise<VNode> {
  const { ctx, lang } = visit;
  const { candidature, place, path, saved } = answering;
  const { question } = place;
  const savedNote =
    saved && words.saved[lang](formatInstant(saved.editedAt, lang), await writerOf(visit, saved));
  // Filed versions are closed to an outside writer.
  const isWriter = visit.viewer.acting?.role === 'territory_writer';
  const earlier = isWriter ? null : await earlierAnswers(ctx, candidature);
  const blocks = await blockChoices(ctx, candidature, lang);
  const hasPicture = saved !== null && embedsOf(saved).some(({ kind }) => kind === 'image');
  const beside = (
    <>
      <button type="submit" class="button without-editor" data-kind="secondary" name="act" value="insert">
        {embedWords.saveAndInsert[lang]}
      </button>
      {hasPicture && (
        <button type="submit" class="button without-editor" data-kind="secondary" name="act" value="arrange">
          {embedWords.saveAndArrange[lang]}
        </button>
      )}
      <OfferedBlocks lang={lang} blocks={blocksFor(question, blocks, saved)} />
    </>
  );
  return (
    <fieldIdPrefix.Provider value={prefix}>
      {visit.url.searchParams.has('fusion') && (
        <Notice kind="info" role="status" text={autosaveWords.merged[lang]} />
      )}
      <div class="answer-editor" {...editorSettings(visit, answering, blocks)}>
        <answerForm.Form
          visit={visit}
          thing={answering}
          id={prefix + answerFormId}
          savedNote={savedNote ?? undefined}
          beside={beside}
        />
      </div>
      <TeamworkSection
        visit={visit}
        discussion={{ candidature, question, path, work, from: 'question' }}
        prefix={prefix}
      />
      <EarlierPassages visit={visit} path={path} saved={saved} question={question.key} earlier={earlier} />
    </fieldIdPrefix.Provider>
  );
}

async function drawDocument(visit: Visit, answering: Answering): Promise<Response> {
  const { lang } = visit;
  const { candidature, place } = answering;
  if (!mayStillChange(candidature.state))
    return drawAlone(visit, answering, <Notice kind="info" text={words.closed[lang]} />);
  const work = await visibleTeamwork(visit, candidature);
  const { key } = place.question;
  const frame = questionFrame(key);
  if (visit.request.headers.get('turbo-frame') === frame) {
    const editor = await questionEditor(visit, answering, work, `${frame}-`);
    return page(visit, {
      title: place.question.ask[lang],
      body: <TurboFrame id={frame}>{editor}</TurboFrame>,
    });
  }
  const editor = await questionEditor(visit, answering, work);
  return page(visit, {
    title: dossierNavWords.write[lang],
    ...dossierFrame(lang, candidature),
    ...(await dossierDocument(visit, { candidature, work, openKey: key, editor })),
  });
}

/** A page about this question only. */
function drawAlone(visit: Visit, { candidature, place }: Answering, body: VNode, status = 200): Response {
  const { lang } = visit;
  return page(visit, {
    title: place.question.ask[lang],
    status,
    ...dossierFrame(lang, candidature),
    heading: { kicker: words.groupOf[lang](place.criterion.key, place.criterion.name[lang]) },
    body,
  });
}

/** GET /candidatures/:slug/dossier/questions/:key: the whole document, open at this question. Its frame gets the editor alone. */
export const showQuestion: Screen = async (visit) => {
  const answering = await load(visit);
  const { id, slug, call } = answering.candidature;
  if (!answering.saved || !visit.url.searchParams.has(resumeParameter)) return drawDocument(visit, answering);
  const missing = missingFrom(call.content, await readDraft(visit.ctx, id));
  const next = missing.find(({ kind }) => kind === 'question');
  return next ? redirect(visit, questionAddress(slug, next.key)) : drawDocument(visit, answering);
};

export const postQuestion: Screen = answerForm.postOn(drawDocument);
