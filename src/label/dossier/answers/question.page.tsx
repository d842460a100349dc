import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ErrorSummary, TextArea } from '#kit/forms/fields.tsx';
import { FormView } from '#kit/forms/form-view.tsx';
import { MarkdownToolbar } from '#kit/forms/markdown-toolbar.tsx';
import { json, redirect } from '#kit/http/answers.ts';
import { type FormState, readForm, untouched } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import type { Heading } from '#kit/ui/page-head.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { personName } from '#people/public.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import { listWaivers, type Waiver } from '../../candidatures/waivers.queries.ts';
import { savedAnswer } from '../../core/autosave.page.ts';
import { Cited } from '../../core/citation.component.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { findAnswer, type SavedAnswer } from '../draft.queries.ts';
import { saveAnswer } from './actions.ts';
import { EarlierPassages } from './earlier.component.tsx';
import { earlierAnswers } from './earlier.queries.ts';
import { answerForm, answerMax, type QuestionPlace, questionPlace, reasonMax } from './rules.ts';

/** What the writer was about to save. */
export interface MyAnswer {
  readonly act: string;
  readonly text: string;
  readonly reason: string;
  readonly ready: string;
}

type AnswerConflictProps = {
  readonly visit: Visit;
  readonly path: string;
  readonly mine: MyAnswer;
  readonly theirs: SavedAnswer | null;
  readonly theirName: string;
};

/** Both texts side by side, and three ways out: mine, theirs, or both merged by hand. Nothing is lost before a choice. */
export function AnswerConflict({ visit, path, mine, theirs, theirName }: AnswerConflictProps) {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const version = String(theirs?.version ?? 0);
  const blank = mine.act === 'blank';
  const savedAt = theirs ? formatInstant(theirs.editedAt, lang) : '';
  const theirText = theirs?.text ?? '';
  return (
    <section class="conflict" aria-labelledby="conflict">
      <h2 id="conflict">{w.conflict}</h2>
      <p role="alert">{w.conflictLead(theirName, savedAt)}</p>
      <div class="conflict-versions">
        <article class="conflict-version" data-whose="mine">
          <h3>{w.mine}</h3>
          <Text visit={visit} text={mine.text} reason={blank ? mine.reason : null} />
          <FormView
            visit={visit}
            declaration={AnswerConflict}
            upload={false}
            spec={{
              path,
              hidden: { version, text: mine.text, reason: mine.reason, ready: mine.ready },
              button: { label: w.keepMine, name: 'act', value: blank ? 'blank' : 'save' },
            }}
          />
        </article>
        <article class="conflict-version" data-whose="theirs">
          <h3>{w.theirs}</h3>
          <Text visit={visit} text={theirText} reason={theirs?.blankReason ?? null} />
          <p>
            <a class="button" data-kind="secondary" href={visit.href(path)}>
              {w.keepTheirs}
            </a>
          </p>
        </article>
      </div>
      <FormView
        visit={visit}
        declaration={AnswerConflict}
        upload={false}
        spec={{
          path,
          hidden: { version, ready: mine.ready },
          values: { text: [mine.text, theirText].filter((text) => text !== '').join('\n\n') },
          questions: [{ kind: 'long', name: 'text', label: w.merged, hint: w.mergedHint, lines: 14 }],
          button: { label: w.keepMerged, kind: 'secondary', name: 'act', value: 'save' },
        }}
      />
    </section>
  );
}

/** A text as it was typed, or the reason for leaving it blank. */
function Text({ visit, text, reason }: { visit: Visit; text: string; reason: string | null }) {
  const w = inLang(dossierWords, visit.lang);
  if (reason !== null) return <p>{w.leftBlank(reason)}</p>;
  if (text.trim() === '') return <p class="muted">{w.emptyText}</p>;
  return <TypedText text={text} />;
}

type QuestionFormProps = {
  readonly visit: Visit;
  readonly action: string;
  readonly saved: SavedAnswer | null;
  readonly savedHint: string;
  readonly state: FormState;
};

/**
 * The form of one question: the text, whether it is ready, or a blank with its reason. The hidden version says which
 * text the writer was shown. `data-autosave` is read by the island; without scripts the buttons do the same work.
 */
export function QuestionForm({ visit, action, saved, savedHint, state }: QuestionFormProps) {
  const w = inLang(dossierWords, visit.lang);
  const shared = { state, sentences: w };
  const ready = state.faults.length > 0 ? state.values['ready'] === 'yes' : saved?.readiness === 'ready';
  return (
    <form class="form question" method="post" action={action} data-autosave="">
      <ErrorSummary lang={visit.lang} state={state} sentences={w} />
      <input type="hidden" name="version" value={state.values['version'] ?? String(saved?.version ?? 0)} />
      <TextArea
        {...shared}
        name="text"
        label={w.answer}
        hint={w.answerHint}
        rows={14}
        toolbar={<MarkdownToolbar lang={visit.lang} field="f-text" />}
        maxlength={answerMax}
        value={saved?.text ?? ''}
      />
      <div class="choice">
        <input
          type="checkbox"
          id="f-ready"
          name="ready"
          value="yes"
          checked={ready}
          aria-describedby="ready-hint"
        />
        <label for="f-ready">{w.ready}</label>
        <p class="field-hint" id="ready-hint">
          {w.readyHint}
        </p>
      </div>
      <div class="form-actions">
        <button type="submit" class="button" name="act" value="next">
          {w.saveNext}
        </button>{' '}
        <button type="submit" class="button" data-kind="secondary" name="act" value="save">
          {w.save}
        </button>
        <p
          class="saved"
          data-state={saved ? 'saved' : 'unsaved'}
          role="status"
          data-saving={w.savingNow}
          data-saved={w.savedAt}
          data-unsaved={w.unsaved}
          data-failed={w.saveFailed}
          data-conflict={w.conflictNow}
          data-refused={w.refusedNow}
        >
          {savedHint}
        </p>
      </div>
      <fieldset class="field">
        <legend>{w.blankTitle}</legend>
        <p class="field-hint">{w.blankHint}</p>
        <TextArea
          {...shared}
          name="reason"
          label={w.blankReason}
          rows={3}
          maxlength={reasonMax}
          value={saved?.blankReason ?? ''}
        />
        <button type="submit" class="button" data-kind="secondary" name="act" value="blank">
          {w.blankButton}
        </button>
      </fieldset>
    </form>
  );
}

/** What is asked, why, where that was read, and the waiver if the Mission dispensed from it (LBL-09). */
function questionHeading(visit: Visit, place: QuestionPlace, waivers: readonly Waiver[]): Heading {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const { question, criterion } = place;
  const waiver = waivers.find((one) => one.item === question.key || one.item === criterion.key);
  const details = (
    <>
      <p class="question-number">{w.questionNumber(place.rank, place.all)}</p>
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
  return { kicker: `${criterion.key}. ${criterion.name[lang]}`, details };
}

type NavProps = { readonly visit: Visit; readonly slug: string; readonly place: QuestionPlace };

export function QuestionNav({ visit, slug, place }: NavProps) {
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

interface Shown {
  readonly candidature: Candidature;
  readonly place: QuestionPlace;
}

/** GET /candidatures/:slug/dossier/questions/:key: one question, what is asked, why, and the answer as saved. */
export const showQuestion: Screen = async (visit) => draw(visit, await shown(visit), untouched, 200);

/**
 * POST of the same: saves, or shows the same page with every fault and nothing lost. A fetch that asks for JSON (the
 * autosave island) gets `{version, savedAt, hour}`, 409 `{theirs}` or 422 `{faults}` instead of a page.
 */
export const postQuestion: Screen = async (visit) => {
  const at = await shown(visit);
  const { slug } = at.candidature;
  const posted = await visit.form();
  const read = readForm(posted, answerForm);
  const byFetch = visit.request.headers.get('accept')?.startsWith('application/json') ?? false;
  if (!read.ok) {
    if (byFetch) return json({ faults: read.refusals }, 422);
    return draw(visit, at, { values: posted.values, faults: read.refusals }, 422);
  }
  const { act, text, reason, ready, version } = read.value;
  // A reason without a text is a blank, whichever button sent it.
  const isBlank = act === 'blank' || (text.trim() === '' && reason !== '');
  const done = await saveAnswer(visit.ctx, visit.viewer, {
    slug,
    question: at.place.question.key,
    text,
    blankReason: isBlank ? reason : null,
    readiness: ready === 'yes' ? 'ready' : 'in_progress',
    version,
  });
  if (done.ok) {
    if (byFetch) return savedAnswer(visit.lang, done.value);
    const next = act === 'next' ? at.place.next : at.place.question;
    return redirect(visit, next ? questionPath(slug, next.key) : `/candidatures/${slug}/dossier`);
  }
  const stale = done.refusals.find((one) => one.code === 'STALE');
  if (!stale) {
    const faults = [{ field: null, code: 'DRAFT_CLOSED' }];
    return byFetch ? json({ faults }, 422) : draw(visit, at, { values: posted.values, faults }, 422);
  }
  if (byFetch)
    return json({ theirs: { text: stale.theirs?.text ?? '', version: stale.theirs?.version ?? 0 } }, 409);
  const mine = { act: isBlank ? ('blank' as const) : act, text, reason, ready };
  return draw(visit, at, untouched, 422, { mine, theirs: stale.theirs });
};

async function shown(visit: Visit): Promise<Shown> {
  const candidature = await ownDossier(visit);
  const place = found(questionPlace(candidature.call.content, visit.params['key'] ?? ''));
  return { candidature, place };
}

function questionPath(slug: string, key: string): string {
  return `/candidatures/${slug}/dossier/questions/${key}`;
}

type Conflict = { readonly mine: MyAnswer; readonly theirs: SavedAnswer | null };

async function draw(
  visit: Visit,
  { candidature, place }: Shown,
  state: FormState,
  status: number,
  conflict?: Conflict,
): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const { slug } = candidature;
  const { question } = place;
  const saved = await findAnswer(ctx, candidature.id, question.key);
  const waivers = await listWaivers(ctx, candidature.id);
  const theirs = conflict?.theirs ?? null;
  const writers = [saved, theirs].flatMap((one) => (one === null ? [] : [one.editedBy]));
  const names = await personName(ctx, writers);
  const nameOf = (one: SavedAnswer) => names.get(one.editedBy) ?? w.colleague;
  const savedHint = saved ? w.saved(formatInstant(saved.editedAt, lang), nameOf(saved)) : w.notSaved;
  const path = questionPath(slug, question.key);
  return page(visit, {
    title: question.ask[lang],
    status,
    ...dossierFrame(lang, candidature),
    heading: questionHeading(visit, place, waivers),
    body: (
      <>
        {conflict ? (
          <AnswerConflict
            visit={visit}
            path={path}
            mine={conflict.mine}
            theirs={theirs}
            theirName={theirs ? nameOf(theirs) : w.colleague}
          />
        ) : mayStillChange(candidature.state) ? (
          <>
            <QuestionForm
              visit={visit}
              action={visit.href(path)}
              saved={saved}
              savedHint={savedHint}
              state={state}
            />
            <EarlierPassages
              visit={visit}
              path={path}
              saved={saved}
              question={question.key}
              earlier={await earlierAnswers(ctx, candidature)}
            />
          </>
        ) : (
          <Notice kind="info" text={w.closed} />
        )}
        <QuestionNav visit={visit} slug={slug} place={place} />
      </>
    ),
  });
}
