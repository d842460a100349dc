// The editor's first page: the items in their order, then the eligibility rules.

import type { VNode } from 'preact';
import { inLang } from '../../base/i18n.ts';
import type { Field } from '../../fields/field.ts';
import type { Button } from '../../forms/form-spec.ts';
import type { Visit } from '../../http/visit.ts';
import { conditionText, testableFields } from '../conditions.ts';
import type { Item } from '../definition.ts';
import { fillingWords, kindNames, summaryWords } from '../messages.ts';
import { hasHiddenType, jurySetting } from '../reading/for-jury.ts';
import { itemDetails } from '../summary.ts';
import { type Change, itemChanges } from '../versions.ts';
import type { rowActs } from './forms.ts';
import { editorWords } from './messages.ts';
import type { Editing } from './owner.ts';

export interface OutlineProps {
  readonly visit: Visit;
  readonly thing: Editing;
  /** The form of one row. */
  readonly buttons: (key: string, about: string, button: readonly Button[]) => VNode;
}

function actButtons({ visit }: OutlineProps, ...acts: (keyof typeof rowActs | false)[]): Button[] {
  return acts.flatMap((act) =>
    act ? [{ label: editorWords[act][visit.lang], kind: 'quiet', name: 'act', value: act }] : [],
  );
}

function shortened(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length - 1).toWellFormed()}…` : text;
}

export function Outline(props: OutlineProps): VNode {
  const { visit, thing } = props;
  const { questionnaire, published = questionnaire, path } = thing;
  const w = inLang(editorWords, visit.lang);
  const fields = testableFields(questionnaire.items, thing.ownFields);
  return (
    <section class="stack" aria-labelledby="questions">
      <h2 id="questions">{w.questions}</h2>
      {thing.intro && <p class="muted">{thing.intro}</p>}
      {questionnaire.items.length === 0 ? (
        <p class="muted">{w.empty}</p>
      ) : (
        <ItemList
          {...props}
          items={questionnaire.items}
          fields={fields}
          changes={itemChanges(published, questionnaire)}
        />
      )}
      <p class="editor-add">
        {(['question', 'section', 'note', 'rows', 'budget'] as const).map((kind) => (
          <a
            key={kind}
            class="button"
            data-kind={kind === 'question' ? undefined : 'secondary'}
            href={visit.href(`${path}?ajout=${kind}`)}
          >
            {w.add(kind)}
          </a>
        ))}
      </p>
    </section>
  );
}

type ListProps = OutlineProps & {
  readonly items: readonly Item[];
  readonly fields: readonly Field[];
  readonly changes: ReadonlyMap<string, Change>;
};

function ItemList(props: ListProps): VNode {
  const { visit, thing, items, fields, changes, buttons } = props;
  const { lang } = visit;
  const w = inLang(editorWords, lang);
  const detailsOf = (item: Item): string[] => {
    const details = itemDetails(item, fields, lang);
    if (!thing.hasJury || !(hasHiddenType(item) || jurySetting(item))) return details;
    const hidden = summaryWords.hiddenFromJury[lang];
    return [...details.filter((line) => line !== hidden), hidden];
  };
  return (
    <ol class="editor-items">
      {items.map((item, rank) => {
        const [label, change] = [shortened(item.label[lang], 200), changes.get(item.key)];
        const acts = actButtons(
          props,
          rank > 0 && 'up',
          rank < items.length - 1 && 'down',
          'duplicate',
          'remove',
        );
        return (
          <li key={item.key} id={`item-${item.key}`} data-kind={item.kind}>
            <div class="editor-item">
              <p>
                <a href={visit.href(`${thing.path}?question=${item.key}`)}>{label}</a>{' '}
                {change && (
                  <span class="badge" data-tone="info">
                    {w[change]}
                  </span>
                )}
              </p>
              {detailsOf(item).map((line) => (
                <p key={line} class="field-hint">
                  {shortened(line, 300)}
                </p>
              ))}
            </div>
            {buttons(item.key, shortened(label, 80), acts)}
            {item.kind === 'rows' && (
              <div class="editor-columns">
                {item.columns.length > 0 && <ItemList {...props} items={item.columns} />}
                <p>
                  <a href={visit.href(`${thing.path}?ajout=question&tableau=${item.key}`)}>
                    {w.addColumn}
                    <span class="visually-hidden">, {label}</span>
                  </a>
                </p>
              </div>
            )}
          </li>
        );
      })}
    </ol>
  );
}

export function Rules(props: OutlineProps): VNode | null {
  const { visit, thing, buttons } = props;
  const { lang } = visit;
  const w = inLang(editorWords, lang);
  const { items, rules } = thing.questionnaire;
  if (thing.withoutEligibility && rules.length === 0) return null;
  const fields = testableFields(items, thing.ownFields);
  return (
    <section class="stack" aria-labelledby="eligibilite">
      <h2 id="eligibilite">{fillingWords.eligibility[lang]}</h2>
      <p class="muted">{w.rulesLead}</p>
      {rules.length > 0 && (
        <ol class="editor-items">
          {rules.map(({ key, when, message }) => (
            <li key={key} id={`item-${key}`}>
              <div class="editor-item">
                <p>
                  <a href={visit.href(`${thing.path}?regle=${key}`)}>
                    {summaryWords.ineligibleIf[lang](conditionText(when, fields, lang))}
                  </a>
                </p>
                <p class="field-hint">{message[lang]}</p>
              </div>
              {buttons(key, shortened(message[lang], 80), actButtons(props, 'remove'))}
            </li>
          ))}
        </ol>
      )}
      {fields.length > 0 && !thing.withoutEligibility && (
        <p>
          <a class="button" data-kind="secondary" href={visit.href(`${thing.path}?regle=`)}>
            {w.addRule}
          </a>
        </p>
      )}
    </section>
  );
}

export function RemovedItems(props: OutlineProps): VNode | null {
  const { visit, thing, buttons } = props;
  const { lang } = visit;
  const { removed = [] } = thing.questionnaire;
  if (removed.length === 0) return null;
  return (
    <section class="stack" aria-labelledby="retraits">
      <h2 id="retraits">{editorWords.removed[lang]}</h2>
      <ol class="editor-items">
        {removed.toReversed().map(({ item: { key, kind, label } }) => (
          <li key={key} id={`item-${key}`}>
            <div class="editor-item">
              <p>{shortened(label[lang], 200)}</p>
              <p class="field-hint">{kindNames[kind][lang]}</p>
            </div>
            {buttons(key, shortened(label[lang], 80), actButtons(props, 'restore'))}
          </li>
        ))}
      </ol>
    </section>
  );
}
