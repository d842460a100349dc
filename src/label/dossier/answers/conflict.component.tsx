import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { mergeTexts, withBothEdits } from '#kit/formats/merge-texts.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { SavedAnswer } from '../draft.queries.ts';
import { mergeWords } from './messages.ts';
import { editableText } from './rules.ts';
import { AnswerText, type ShownText } from './text.component.tsx';

/** What the writer was about to save. */
export interface MyAnswer {
  readonly isBlank: boolean;
  readonly text: string;
  readonly reason: string;
  readonly isReady: boolean;
}

type AnswerConflictProps = {
  readonly visit: Visit;
  readonly path: string;
  readonly mine: MyAnswer;
  readonly theirs: SavedAnswer | null;
  readonly theirName: string;
  /** The text from which the writer started. */
  readonly base: string;
  /** Mine, then theirs. */
  readonly shown: readonly ShownText[];
  readonly images: string;
};

/** Both texts side by side, and three ways out: mine, theirs, or both merged by hand. Nothing is lost before a choice. */
export function AnswerConflict(props: AnswerConflictProps) {
  const { visit, path, mine, theirs, theirName, base, shown, images } = props;
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const version = String(theirs?.version ?? 0);
  const [blank, ready] = [mine.isBlank, mine.isReady ? 'yes' : ''];
  const savedAt = theirs ? formatInstant(theirs.editedAt, lang) : '';
  const theirText = editableText(theirs);
  const merged = mergeTexts(base, mine.text, theirText);
  const mergeForm = (
    <FormView
      visit={visit}
      declaration={AnswerConflict}
      upload={false}
      spec={{
        path,
        data: { unsaved: '' },
        hidden: { version, syntax: '2', ready },
        values: { text: merged ?? withBothEdits(base, mine.text, theirText) },
        questions: [
          {
            kind: 'long',
            markdown: true,
            name: 'text',
            label: w.merged,
            hint: merged === null ? w.mergedHint : mergeWords.hint[lang],
            lines: 14,
          },
        ],
        button: { label: w.keepMerged, name: 'act', value: 'save' },
      }}
    />
  );
  return (
    <section class="conflict" aria-labelledby="conflict">
      <h2 id="conflict">{w.conflict}</h2>
      <p role="alert">{w.conflictLead(theirName, savedAt)}</p>
      {merged !== null && mergeForm}
      <div class="conflict-versions">
        <article class="conflict-version" data-whose="mine">
          <h3>{w.mine}</h3>
          <Text visit={visit} images={images} answer={shown[0]} reason={blank ? mine.reason : null} />
          <FormView
            visit={visit}
            declaration={AnswerConflict}
            upload={false}
            spec={{
              path,
              hidden: { version, syntax: '2', text: mine.text, reason: mine.reason, ready },
              button: { label: w.keepMine, kind: 'secondary', name: 'act', value: blank ? 'blank' : 'save' },
            }}
          />
        </article>
        <article class="conflict-version" data-whose="theirs">
          <h3>{w.theirs}</h3>
          <Text visit={visit} images={images} answer={shown[1]} reason={theirs?.blankReason ?? null} />
          <p>
            <a class="button" data-kind="secondary" href={visit.href(path)}>
              {w.keepTheirs}
            </a>
          </p>
        </article>
      </div>
      {merged === null && mergeForm}
    </section>
  );
}

interface TextProps extends Pick<AnswerConflictProps, 'visit' | 'images'> {
  readonly answer: ShownText | undefined;
  readonly reason: string | null;
}

/** A text, or the reason for leaving it blank. */
function Text({ visit, images, answer, reason }: TextProps): VNode {
  const w = inLang(dossierWords, visit.lang);
  if (reason !== null) return <p>{w.leftBlank(reason)}</p>;
  if (!answer?.text.trim()) return <p class="muted">{w.emptyText}</p>;
  return <AnswerText visit={visit} answer={answer} images={images} topHeading={4} />;
}
