import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '../../base/i18n.ts';
import { markdownHtml } from '../../formats/markdown.ts';
import { DataTable } from '../../ui/data-table.tsx';
import { Fact } from '../../ui/fact.tsx';
import { TypedText } from '../../ui/typed-text.tsx';
import type { Answers } from '../answers.ts';
import { type Item, isFile, type QuestionItem, type Questionnaire } from '../definition.ts';
import { answeredItems, answerTables, answerText, distinct } from './shown.ts';

interface Props {
  readonly lang: Lang;
  /** The version under which the answers were filed. */
  readonly questionnaire: Questionnaire;
  readonly answers: Answers;
  /** The links to the files of a file question; null if it has none. */
  readonly files?: (key: string) => ComponentChildren;
}

/** The answers that were given. Sections are h3 headings, so put it under an h2. */
export function AnswersView(props: Props): VNode {
  const { lang, questionnaire, answers, files } = props;
  const fileKeys = new Set(questionnaire.items.filter(isFile).map((one) => one.key));
  const items = answeredItems(questionnaire, answers, (key) => fileKeys.has(key) && Boolean(files?.(key)));
  const tables = items.flatMap((item) =>
    answerTables(item, answers, lang, 'page').map((table) => ({ item, table })),
  );
  const captions = distinct(tables.map((one) => one.table.caption));
  const draw = (run: readonly Item[]): ComponentChildren => {
    const [first] = run;
    if (first?.kind === 'section') return <h3 key={first.key}>{first.label[lang]}</h3>;
    if (first?.kind === 'question')
      return (
        <dl key={first.key} class="facts">
          {run.map(
            (item) => item.kind === 'question' && <QuestionFact key={item.key} {...props} item={item} />,
          )}
        </dl>
      );
    return tables.map(
      ({ item, table: { head, numeric, rows, total } }, rank) =>
        item === first && (
          <DataTable
            key={captions[rank]}
            caption={captions[rank] ?? ''}
            rows={rows}
            total={total}
            columns={head.map((name, at) => ({
              head: name,
              num: numeric[at],
              cell: (row: readonly string[]) => row[at],
            }))}
          />
        ),
    );
  };
  return <div class="stack answers">{runsOf(items).map(draw)}</div>;
}

/** Questions that follow each other share a list; any other item stands alone. */
function runsOf(items: readonly Item[]): Item[][] {
  const runs: Item[][] = [];
  for (const item of items) {
    const last = runs.at(-1);
    if (item.kind === 'question' && last?.[0]?.kind === 'question') last.push(item);
    else runs.push([item]);
  }
  return runs;
}

function QuestionFact({ item, answers, lang, files }: Props & { readonly item: QuestionItem }): VNode {
  const text = answerText(item, answers, lang, 'page');
  const content = (): ComponentChildren => {
    if (item.type === 'file') return files?.(item.key);
    if (item.type === 'markdown')
      return <div class="prose" dangerouslySetInnerHTML={{ __html: markdownHtml(text) }} />;
    if (item.type !== 'link') return <TypedText text={text} />;
    return (
      <a href={text} rel="nofollow noreferrer ugc">
        {text}
      </a>
    );
  };
  return <Fact term={item.label[lang]}>{content()}</Fact>;
}
