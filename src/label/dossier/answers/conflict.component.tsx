import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { FormView } from '#kit/forms/form-view.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { dossierWords } from '../../core/dossier.messages.ts';
import type { SavedAnswer } from '../draft.queries.ts';
import { mergeWords } from './messages.ts';
import { editableText } from './rules.ts';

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
  /** Null where both changed the same line. */
  readonly merged: string | null;
};

/** Both texts side by side, and three ways out: mine, theirs, or both merged by hand. Nothing is lost before a choice. */
export function AnswerConflict({ visit, path, mine, theirs, theirName, merged }: AnswerConflictProps) {
  const { lang } = visit;
  const w = inLang(dossierWords, lang);
  const version = String(theirs?.version ?? 0);
  const [blank, ready] = [mine.isBlank, mine.isReady ? 'yes' : ''];
  const savedAt = theirs ? formatInstant(theirs.editedAt, lang) : '';
  const theirText = editableText(theirs);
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
              hidden: { version, syntax: '2', text: mine.text, reason: mine.reason, ready },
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
          data: { unsaved: '' },
          hidden: { version, syntax: '2', ready },
          values: { text: merged ?? [mine.text, theirText].filter((text) => text !== '').join('\n\n') },
          questions: [
            {
              kind: 'long',
              name: 'text',
              label: w.merged,
              hint: merged === null ? w.mergedHint : mergeWords.hint[lang],
              lines: 14,
            },
          ],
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
