// All the questions of a dossier with their answers. One is open in its editor, and a script opens the others in place.
// Without scripts, each way to another question sends the open one's form, so nothing that was typed is lost.
import type { VNode } from 'preact';
import type { AskedRequest } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Heading } from '#kit/ui/page-head.tsx';
import { TurboFrame } from '#kit/ui/turbo-frame.tsx';
import { Cited } from '../../../core/citation.component.tsx';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import type { CallCriterion, CallQuestion } from '../../../model/call-content.rules.ts';
import type { Candidature } from '../../candidatures/queries.ts';
import { WaiverNote } from '../../candidatures/waiver.component.tsx';
import type { Waiver } from '../../candidatures/waivers.queries.ts';
import { AwaitedRequests, awaitedRequests } from '../awaited-requests.component.tsx';
import { readDraft, type SavedAnswer } from '../draft.queries.ts';
import { withEmbeds } from '../embeds/resolve.queries.ts';
import { progressOf, tasksOf } from '../tasks.rules.ts';
import { writingWords } from '../writing/messages.ts';
import { questionAddress, type Teamwork } from '../writing/rules.ts';
import { documentWords } from './messages.ts';
import { Outline } from './outline.component.tsx';
import { draftImages, questionAnchor } from './rules.ts';
import { AnswerText, type ShownText } from './text.component.tsx';

export const answerFormId = 'answer';

/** The id of the frame into which a question's editor is loaded. */
export function questionFrame(key: string): string {
  return `editor-${key}`;
}

interface OpenDossier {
  readonly candidature: Candidature;
  readonly work: Teamwork;
  readonly openKey: string;
  readonly editor: VNode;
}

/** What is read once for all the questions. */
interface Shared extends OpenDossier {
  readonly visit: Visit;
  readonly answers: readonly (SavedAnswer & ShownText)[];
  readonly waivers: readonly Waiver[];
  readonly requests: readonly AskedRequest[];
}

export async function dossierDocument(
  visit: Visit,
  open: OpenDossier,
): Promise<{ readonly body: VNode; readonly side: VNode; readonly heading: Heading }> {
  const { ctx, lang } = visit;
  const w = inLang(dossierWords, lang);
  const { candidature, openKey } = open;
  const { content } = candidature.call;
  const draft = await readDraft(ctx, candidature.id);
  const closed = draft.answers.filter((one) => one.question !== openKey);
  const shared: Shared = {
    ...open,
    visit,
    answers: await withEmbeds(ctx, candidature, closed),
    waivers: draft.waivers,
    requests: await awaitedRequests(visit, candidature),
  };
  const groups = tasksOf(content, draft);
  const tasks = groups.flatMap((group) => group.tasks);
  const figures = progressOf(tasks.filter(({ kind }) => kind === 'indicator'));
  const { done, blank, all } = progressOf(tasks.filter(({ kind }) => kind === 'question'));
  const heading = { kicker: candidature.title[lang], lead: documentWords.written[lang](done + blank, all) };
  const body = (
    <div class="panel dossier-document">
      {/* Enter presses a form's first button, which would otherwise be an earlier question's. */}
      <input type="submit" form={answerFormId} hidden />
      {content.criteria
        .filter(({ questions }) => questions.length > 0)
        .map((criterion) => (
          <div key={criterion.key}>
            <h2>{w.groupOf(criterion.key, criterion.name[lang])}</h2>
            {criterion.questions.map((question) => (
              <QuestionPart key={question.key} {...shared} criterion={criterion} question={question} />
            ))}
          </div>
        ))}
      {content.indicators.length > 0 && (
        <div>
          <h2 id="chiffres">{dossierNavWords.figures[lang]}</h2>
          <p>{w.progressText(figures.done, figures.blank, figures.all)}</p>
          <button
            type="submit"
            class="button"
            data-kind="secondary"
            form={answerFormId}
            name="act"
            value="figures"
          >
            {documentWords.fillFigures[lang]}
          </button>
        </div>
      )}
    </div>
  );
  return { heading, body, side: <Outline visit={visit} groups={groups} current={openKey} /> };
}

interface PartProps extends Shared {
  readonly criterion: CallCriterion;
  readonly question: CallQuestion;
}

function QuestionPart(props: PartProps): VNode {
  const { visit, candidature, criterion, question, openKey, editor, waivers, requests } = props;
  const { lang } = visit;
  const { key } = question;
  const isAbout = ({ item }: { readonly item: string | null }): boolean =>
    item === key || item === criterion.key;
  const waiver = waivers.find(isAbout);
  const isFirst = candidature.call.content.criteria[0]?.questions[0] === question;
  return (
    <fieldset
      class="dossier-question"
      aria-labelledby={questionAnchor(key)}
      data-address={visit.href(questionAddress(candidature.slug, key))}
      data-keep-focus
    >
      <h3 id={questionAnchor(key)} tabindex={-1} autofocus={key === openKey && !isFirst}>
        {question.ask[lang]}
      </h3>
      {(question.why[lang] !== '' || criterion.looksAt[lang] !== '') && (
        <details class="question-help">
          <summary>{dossierWords.whyAsked[lang]}</summary>
          <p>{question.why[lang]}</p>
          <p>{criterion.looksAt[lang]}</p>
          <Cited visit={visit} sources={question.sources} />
        </details>
      )}
      {waiver && <WaiverNote visit={visit} waiver={waiver} />}
      <AwaitedRequests visit={visit} candidature={candidature} requests={requests.filter(isAbout)} />
      <TurboFrame id={questionFrame(key)}>
        {key === openKey ? editor : <ClosedAnswer {...props} />}
      </TurboFrame>
    </fieldset>
  );
}

function ClosedAnswer({ visit, candidature, question, answers, work }: PartProps): VNode {
  const { lang } = visit;
  const { key } = question;
  const answer = answers.find((one) => one.question === key);
  const isWritten = Boolean(answer?.text.trim() || answer?.blankReason);
  const owner = work.owners.get(key);
  const comments = work.comments.get(key)?.filter((one) => !one.isResolved).length ?? 0;
  return (
    <div class="closed-answer" data-empty={isWritten ? undefined : ''}>
      {answer?.blankReason && <p class="muted">{dossierWords.leftBlank[lang](answer.blankReason)}</p>}
      {answer?.text.trim() && (
        <AnswerText visit={visit} answer={answer} images={draftImages(candidature.slug)} topHeading={4} />
      )}
      <p class="teamwork-line no-print">
        <button
          type="submit"
          class="button"
          data-kind="quiet"
          form={answerFormId}
          name="act"
          value={`open:${key}`}
        >
          {documentWords[isWritten ? 'edit' : 'write'][lang]}
          <span class="visually-hidden">, {question.ask[lang]}</span>
        </button>
        {answer && isWritten && (
          <span class="muted">{documentWords.savedOn[lang](formatInstant(answer.editedAt, lang))}</span>
        )}
        {owner && <span class="muted">{writingWords.ownedBy[lang](owner.name)}</span>}
        {comments > 0 && <strong>{writingWords.openCount[lang](comments)}</strong>}
      </p>
    </div>
  );
}
