// What an import asks, and the plan as it will be.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { valueText } from '#kit/blocks/value.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { choiceWords, previewWords } from '#kit/imports/messages.ts';
import { QuestionField } from '#kit/imports/question-fields.tsx';
import type { AskedQuestion } from '#kit/imports/questions.ts';
import { BlockView } from '#kit/ui/block.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { Plan } from '../../../model/plan.rules.ts';
import { planBlock, targetText } from '../blocks.rules.ts';
import { type PlanChange, type PlanDraft, withChanges } from '../draft.rules.ts';
import { planFaultWords } from '../faults.messages.ts';
import { fundingStateNames } from '../state-names.rules.ts';
import { totalOf } from '../sums.rules.ts';
import { previewedPlan } from './changes.rules.ts';
import { leftOutWords, spreadsheetWords } from './messages.ts';
import { placeText, type Reading, shortened } from './questions.component.ts';
import { cellWords } from './questions.messages.ts';

/** The others are asked once these are answered. */
const openMax = 40;

interface Props {
  readonly lang: Lang;
  readonly reading: Reading;
  readonly before: PlanDraft;
  readonly plan: Plan;
}

/** A record's name, and the rest of it in a few words. */
function described(plan: Plan, id: string | null, lang: Lang): { name: string; detail: string } | undefined {
  const action = plan.actions.find((one) => one.id === id);
  const line = plan.funding.find((one) => one.id === id);
  const target = plan.targets.find((one) => one.id === id);
  const amount = action?.cost ?? line?.amount;
  const dates = [action?.start, action?.end, target?.due].flatMap((date) =>
    date ? formatPartialDate(date, lang) : [],
  );
  const details = [
    amount && valueText(totalOf([amount]), lang, 'full'),
    line?.kind === 'in_kind' && cellWords.in_kind[lang],
    line && fundingStateNames[line.state][lang],
    action?.priority,
    action?.lead,
    dates.join(' – '),
    plan.actions.find((one) => one.id === (line ?? target)?.actionId)?.title,
  ];
  const name = action?.title ?? line?.funder ?? (target && targetText(target, lang));
  return name === undefined ? undefined : { name, detail: details.filter(Boolean).join(' · ') };
}

function idOf(change: PlanChange): string | null {
  if (change.kind === 'remove') return change.id;
  if (change.kind === 'action') return change.action.id;
  if (change.kind === 'funding') return change.line.id;
  return change.kind === 'target' ? change.target.id : null;
}

function Changes({ lang, reading, plan, after }: Props & { readonly after: Plan }): VNode {
  const w = inLang(spreadsheetWords, lang);
  const rows = reading.changes.map(idOf).map((id) => {
    const was = described(plan, id, lang);
    const will = described(after, id, lang);
    const outcome = id === null ? null : was && will ? w.updated : will ? w.added : w.removed;
    const detail =
      id === null ? after.ambition : [...new Set([was?.detail, will?.detail])].filter(Boolean).join(' → ');
    return { name: (will ?? was)?.name ?? w.head, outcome, detail };
  });
  const count = (outcome: string): number => rows.filter((row) => row.outcome === outcome).length;
  return (
    <details open={count(w.updated) + count(w.removed) > 0}>
      <summary>{w.counts(count(w.added), count(w.updated), count(w.removed))}</summary>
      <DataTable
        caption={w.changes}
        rows={rows}
        columns={[
          { head: previewWords.name[lang], cell: (row) => row.name, text: true },
          { head: w.change, cell: (row) => row.outcome ?? w.updated },
          { head: previewWords.detail[lang], cell: (row) => row.detail, text: true },
        ]}
      />
    </details>
  );
}

export function ImportPreview(props: Props): VNode {
  const { lang, reading, before, plan } = props;
  const { asked, unread, isAnswered, changes, faults, leftOut } = reading;
  const w = inLang(spreadsheetWords, lang);
  const after = previewedPlan(plan, withChanges(before, changes));
  const open = asked.filter(({ name, answer }) => answer === undefined || unread.has(name));
  const shown = [...open.slice(0, openMax), ...asked.filter((one) => one.isSuggested)];
  const settled = asked.filter((one) => !open.includes(one) && !one.isSuggested);
  const state = { values: {}, faults: [...unread].map((field) => ({ field, code: w.retype })) };
  const field = (question: AskedQuestion): VNode => (
    <QuestionField key={question.name} lang={lang} state={state} question={question} />
  );
  const sentences = faults
    .filter(({ id }) => isAnswered || id === null)
    .map(({ id, code }) =>
      [described(after, id, lang)?.name, planFaultWords[code][lang]].filter(Boolean).join(' — '),
    );
  const isShown = isAnswered && faults.length === 0;
  const blocks = isShown
    ? [
        planBlock('summary', after, lang),
        planBlock('budget', after, lang) ?? planBlock('timeline', after, lang),
      ]
    : [];
  return (
    <>
      {[...new Set(sentences)].slice(0, openMax).map((text) => (
        <Notice key={text} kind="error" text={text} />
      ))}
      {shown.length > 0 && (
        <section class="stack" aria-labelledby="questions">
          <h2 id="questions">{choiceWords.questions[lang]}</h2>
          {shown.map(field)}
        </section>
      )}
      {isShown &&
        (changes.length > 0 ? <Changes {...props} after={after} /> : <p>{previewWords.nothing[lang]}</p>)}
      {blocks.map((block) => block && <BlockView key={block.title} block={block} lang={lang} level={2} />)}
      {isShown && leftOut.length > 0 && (
        <details
          open={leftOut.some(
            ({ reason }) => reason !== 'total' && reason !== 'title' && reason !== 'balance',
          )}
        >
          <summary>{w.leftOut(leftOut.length)}</summary>
          <DataTable
            caption={w.leftOut(leftOut.length)}
            hideCaption
            rows={leftOut}
            columns={[
              { head: w.where, cell: ({ place }) => placeText(place, lang) },
              { head: previewWords.name[lang], cell: ({ text }) => shortened(text), text: true },
              { head: w.why, cell: ({ reason }) => leftOutWords[reason][lang], text: true },
            ]}
          />
        </details>
      )}
      <details>
        <summary>{w.reading}</summary>
        <div class="stack">{settled.map(field)}</div>
      </details>
    </>
  );
}
