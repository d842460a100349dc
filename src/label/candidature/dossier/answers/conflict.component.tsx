import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { type Choice, type Dispute, withBothEdits } from '#kit/formats/merge-texts.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { dossierWords } from '../../../core/dossier.messages.ts';
import {
  type DifferenceBudget,
  differenceBudget,
  textDifference,
} from '../../../core/text-difference.rules.ts';
import { WordDifference } from '../../../core/word-difference.component.tsx';
import type { SavedAnswer } from '../draft.queries.ts';
import { mergeWords } from './messages.ts';
import { answerMax, editableText, embedsOf } from './rules.ts';

/** What the writer was about to save. */
export interface MyAnswer {
  readonly isBlank: boolean;
  readonly text: string;
  readonly reason: string;
  readonly isReady: boolean;
}

export const choices: readonly Choice[] = ['mine', 'theirs', 'both'];

export function choiceName(rank: number): string {
  return `passage-${rank + 1}`;
}

type AnswerConflictProps = {
  readonly visit: Visit;
  readonly path: string;
  readonly mine: MyAnswer;
  readonly theirs: SavedAnswer | null;
  readonly theirName: string;
  /** The text from which the writer started, and its version. */
  readonly base: { readonly text: string; readonly version: string };
  readonly images: string;
  /** The choices of a form that was sent without some of them. */
  readonly chosen?: Readonly<Record<string, string>> | undefined;
};

const contextMax = 120;

/** Proposes the merged text, or asks about each passage that both changed. Nothing is lost before a choice. */
export function AnswerConflict(props: AnswerConflictProps): VNode {
  const { visit, path, mine, theirs, theirName, base, chosen } = props;
  const { lang } = visit;
  const [w, m] = [inLang(dossierWords, lang), inLang(mergeWords, lang)];
  const hidden = {
    version: String(theirs?.version ?? 0),
    ready: mine.isReady ? 'yes' : '',
  };
  const texts = { base: base.text, mine: mine.text, theirs: editableText(theirs) };
  const { text, disputes } = withBothEdits(texts);
  const isDisputed = disputes.length > 0;
  const disputedLength = disputes.reduce((sum, one) => sum + one.mine.length + one.theirs.length, 0);
  const isShort = text.length < 1000 && 2 * disputedLength > text.length;
  const form = { visit, declaration: AnswerConflict, upload: false };
  const hint = isDisputed ? w.mergedHint : m.hint;
  return (
    <section class="conflict" aria-labelledby="conflict">
      <h2 id="conflict">{w.conflict}</h2>
      <Notice
        kind="error"
        text={w.conflictLead(theirName, theirs ? formatInstant(theirs.editedAt, lang) : '')}
      >
        {chosen && <p>{m.choiceMissing}</p>}
      </Notice>
      <Blank title={w.mine} text={mine.isBlank && w.leftBlank(mine.reason)} />
      <Blank title={w.theirs} text={theirs?.blankReason && w.leftBlank(theirs.blankReason)} />
      {isDisputed && (
        <FormView
          {...form}
          spec={{
            path,
            hidden: { ...hidden, base: base.version, text: mine.text },
            intro: m.othersKept,
            values: chosen,
            questions: passageQuestions(props, disputes),
            button: { label: m.saveChoices, name: 'act', value: 'choose' },
          }}
        />
      )}
      <FormView
        {...form}
        spec={{
          path,
          data: { unsaved: '' },
          hidden,
          ...(isDisputed && !isShort && { folded: m.editWhole }),
          values: { text },
          questions: [
            {
              kind: 'long',
              markdown: true,
              name: 'text',
              lengthMax: answerMax,
              label: w.merged,
              hint,
              lines: 14,
            },
          ],
          button: { label: w.keepMerged, name: 'act', value: 'save' },
        }}
      />
      <p>{m.oneVersion}</p>
      <FormView
        {...form}
        spec={{
          path,
          hidden: { ...hidden, text: mine.text, reason: mine.reason },
          button: {
            label: w.keepMine,
            kind: 'secondary',
            name: 'act',
            value: mine.isBlank ? 'blank' : 'save',
          },
          beside: (
            <a class="button" data-kind="secondary" href={visit.href(path)}>
              {w.keepTheirs}
            </a>
          ),
        }}
      />
    </section>
  );
}

function Blank({
  title,
  text,
}: {
  readonly title: string;
  readonly text: string | false | null | undefined;
}): VNode | null {
  if (!text) return null;
  return (
    <article class="conflict-version">
      <h3>{title}</h3>
      <p>{text}</p>
    </article>
  );
}

function passageQuestions({ visit, images }: AnswerConflictProps, disputes: readonly Dispute[]): Question[] {
  const m = inLang(mergeWords, visit.lang);
  const budget = differenceBudget();
  return disputes.map((dispute, rank): Question => {
    const { context } = dispute;
    const name = choiceName(rank);
    const line = context.length > contextMax ? `${context.slice(0, contextMax).toWellFormed()}…` : context;
    const content = (
      <div class="conflict-versions">
        {(['mine', 'theirs'] as const).map((whose) => (
          <Passage key={whose} {...{ visit, images, dispute, whose, budget }} />
        ))}
      </div>
    );
    return {
      kind: 'section',
      name: `${name}-part`,
      label: m.passage(rank + 1, disputes.length),
      hint: line && m.below(line),
      questions: [
        { kind: 'note', name: `${name}-versions`, label: '', content },
        {
          kind: 'radio',
          name,
          label: m.keep,
          choices: choices.map((value) => ({ value, label: m[value] })),
        },
      ],
    };
  });
}

interface PassageProps extends Pick<AnswerConflictProps, 'visit' | 'images'> {
  readonly dispute: Dispute;
  readonly whose: 'mine' | 'theirs';
  readonly budget: DifferenceBudget;
}

/** What one writer made of the passage, with the pictures that it names. */
function Passage({ visit, images, dispute, whose, budget }: PassageProps): VNode {
  const text = dispute[whose];
  const parts = textDifference(dispute.base, text, budget);
  const pictures = embedsOf({ text, syntax: 2 }).filter(({ kind, id }) => kind === 'image' && id !== '');
  return (
    <article class="conflict-version" data-whose={whose}>
      <h3>{dossierWords[whose][visit.lang]}</h3>
      {parts.every(({ kind }) => kind === 'same') ? (
        <p>{text}</p>
      ) : (
        <WordDifference visit={visit} parts={parts} />
      )}
      {pictures.map(({ id, label }) => (
        <img key={id} class="answer-thumbnail" src={visit.href(`${images}/${id}`)} alt={label} />
      ))}
    </article>
  );
}
