// A questionnaire among the questions of its owner's form.

import type { VNode } from 'preact';
import { inLang, untranslated } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { memoize } from '../base/memoize.ts';
import type { Field } from '../fields/field.ts';
import type { Drawing, Question } from '../forms/questions.tsx';
import { Notice } from '../ui/notice.tsx';
import { TypedText } from '../ui/typed-text.tsx';
import { withAgeNeed } from './age.ts';
import { answerName, type Texts } from './answers.ts';
import { AttachedFiles } from './attachments.tsx';
import {
  type EligibilityRule,
  fieldOf,
  type Item,
  isCompanyFigure,
  isFile,
  type QuestionItem,
  type Questionnaire,
} from './definition.ts';
import { ruleName } from './evaluate.ts';
import { attachmentName } from './files.ts';
import { evaluateFilling, type Filling, redrawField } from './filling.ts';
import { namedFields, questionOf } from './filling-fields.ts';
import { Budget, type ItemProps, RedrawButton, Rows } from './filling-tables.tsx';
import { fillingWords } from './messages.ts';
import { formerKeys, formerName } from './versions.ts';
import type { PageConditions, TestedField } from './visibility.ts';

/** The whole questionnaire, as one of the form's `questions`. */
export function fillingQuestion(filling: Filling): Question {
  const { questionnaire, texts, saved, sources, lang } = filling;
  const w = inLang(fillingWords, lang);
  const other = (name: string, label: string): Question => ({ kind: 'long', name, label, optional: true });
  // With the stored rows too, so that a row which a colleague added is not lost.
  const fields = [saved, texts].flatMap((held) => [
    ...questionnaire.items.flatMap((item) => namedFields(item, held, lang)),
    ...formerKeys(held).map((key) => other(formerName(key), w.formerAnswer)),
  ]);
  return {
    kind: 'custom',
    name: 'questionnaire',
    label: w.questionnaire,
    questions: [
      ...new Map(fields.map((one) => [one.name, one])).values(),
      ...questionnaire.rules.map((rule) => other(ruleName(rule), w.eligibility)),
      ...sources.map((one) => other(one.usedName, 'SIRET')),
      ...(filling.attachments ? questionnaire.items.filter(isFile) : []).map(
        ({ key, label }): Question => ({ kind: 'files', name: attachmentName(key), label: label[lang] }),
      ),
    ],
    draw: (drawing) => <FillingView {...drawing} filling={filling} />,
  };
}

/** For after a SIRET field of the owner's own: what it filled in, or that it is not known. */
export function siretNote(filling: Filling, name: string): Question {
  return {
    kind: 'custom',
    name: `${name}-note`,
    label: '',
    questions: [],
    draw: ({ state }) => <SiretNote filling={filling} name={name} texts={state.values} />,
  };
}

/** What stops the filing as the form stands, for the page that follows the saving of a draft. */
export function stillToDo(filling: Filling): { readonly label: string; readonly href: string }[] {
  const { questionnaire, texts, lang } = filling;
  const fields = questionnaire.items.flatMap((item) => namedFields(item, texts, lang));
  const labels = new Map(fields.map((one) => [one.name, one.label]));
  return evaluateFilling(filling)
    .faults.filter(({ code }) => code !== 'INELIGIBLE')
    .map(({ field, code, sentence }) => ({
      label: /REQUIRED|MISSING/.test(code) ? (labels.get(field) ?? '') : `${labels.get(field)} — ${sentence}`,
      href: `#f-${field}`,
    }));
}

/** For the top of the page: the rules that the draft breaks, and that the questionnaire has changed. */
export function FillingNotices({ filling }: { readonly filling: Filling }): VNode {
  const w = inLang(fillingWords, filling.lang);
  return (
    <>
      <div id="eligibility" data-refreshed>
        {evaluateFilling(filling).brokenRules.map((rule) => (
          <Notice key={rule.key} kind="warning" title={w.ineligible} text={rule.message[filling.lang]} />
        ))}
      </div>
      {filling.changes.size > 0 && <Notice kind="info" text={w.hasChanged} />}
    </>
  );
}

/** Tells the script that a page and an answer of the server hold the same questionnaire. */
const fingerprint = memoize((one: Questionnaire): string => sha256(JSON.stringify(one)).slice(0, 12));

function FillingView({ filling, ...drawing }: Drawing & { readonly filling: Filling }): VNode {
  const { questionnaire, lang, sources } = filling;
  const { items, rules } = questionnaire;
  const texts = drawing.state.values;
  const evaluation = evaluateFilling(filling, texts);
  const ranks = new Map(items.map((one, rank) => [one.key, rank]));
  const rulesAfter = Map.groupBy(rules, ({ when }) =>
    Math.max(...when.tests.map(({ key }) => ranks.get(key) ?? -1)),
  );
  const tested = new Set([...items, ...rules].flatMap(({ when }) => when?.tests.map((one) => one.key) ?? []));
  const notices = (rank: number): VNode[] =>
    (rulesAfter.get(rank) ?? []).map((rule) => (
      <RuleNotice
        key={rule.key}
        rule={rule}
        filling={filling}
        isBroken={evaluation.brokenRules.includes(rule)}
      />
    ));
  const draw = (item: Item): VNode => (
    <div
      key={item.key}
      id={`item-${item.key}`}
      class="answer-item"
      data-item
      hidden={!evaluation.shown.has(item.key)}
    >
      <ItemView {...drawing} item={item} lang={lang} evaluation={evaluation} filling={filling} />
      {(tested.has(item.key) || item.kind === 'budget') && (
        <Refresh filling={filling} at={item.key} about={item.label[lang]} />
      )}
      {notices(ranks.get(item.key) ?? -1)}
    </div>
  );
  const kept = [...formerKeys(texts).map(formerName), ...sources.map((one) => one.usedName)];
  const hasButtons =
    tested.size > 0 || items.some((one) => one.kind === 'rows' || one.kind === 'budget' || isFile(one));
  return (
    <div
      class="form questionnaire"
      id="item-start"
      data-questionnaire={fingerprint(questionnaire)}
      data-conditions={
        items.some((one) => one.when) ? JSON.stringify(pageConditions(filling, tested)) : undefined
      }
      data-watched={watchedNames(filling, tested).join(' ')}
    >
      {/* Enter presses a form's first button, which must not be one that removes a row. */}
      {hasButtons && (
        <button type="submit" name={redrawField} value="refresh" formnovalidate data-turbo="false" hidden />
      )}
      {kept.map((name) => (
        <input key={name} type="hidden" name={name} value={texts[name] ?? ''} />
      ))}
      {filling.ownFields.some(({ key }) => tested.has(key)) && (
        <Refresh filling={filling} at="start" about={fillingWords.questionnaire[lang]} />
      )}
      {notices(-1)}
      {sectionsOf(items).map(({ section, own }) =>
        section ? (
          <fieldset
            key={section.key}
            id={`item-${section.key}`}
            class="form question-section"
            data-item
            hidden={!evaluation.shown.has(section.key)}
          >
            <legend>{section.label[lang]}</legend>
            {section.hint && <TypedText text={section.hint[lang]} />}
            {own.map(draw)}
          </fieldset>
        ) : (
          own.map(draw)
        ),
      )}
      <RemovedAnswers
        filling={filling}
        texts={texts}
        keys={formerKeys(texts).filter((key) => !ranks.has(key))}
      />
    </div>
  );
}

function pageConditions({ questionnaire, ownFields }: Filling, tested: ReadonlySet<string>): PageConditions {
  const described = ({ key, type, long }: Field, name: string): TestedField => ({ key, name, type, long });
  return {
    ownFields: ownFields.filter(({ key }) => tested.has(key)).map((one) => described(one, one.key)),
    items: questionnaire.items.map((item) => ({
      key: item.key,
      kind: item.kind,
      when: item.when,
      field:
        item.kind === 'question' && tested.has(item.key)
          ? { ...described(fieldOf(item), answerName(item.key)), isIban: item.type === 'iban' }
          : undefined,
    })),
  };
}

/** The fields, and the budgets, whose change needs the server: for a rule, a total or a SIRET. */
function watchedNames(
  { questionnaire, ownFields, sources }: Filling,
  inTests: ReadonlySet<string>,
): string[] {
  const budgets = questionnaire.items.filter((one) => one.kind === 'budget');
  const tested = questionnaire.rules.length + budgets.length > 0 ? inTests : new Set<string>();
  const compared = new Set<string>(
    budgets.flatMap((one) => [...one.checks, ...(one.grantLine ? ['asked'] : [])]),
  );
  return [
    ...ownFields.map(({ key }) => key).filter((key) => tested.has(key) || compared.has(key)),
    ...questionnaire.items
      .filter((one) => tested.has(one.key) || one.kind === 'budget')
      .map(({ key }) => answerName(key)),
    ...sources.flatMap((one) => [one, ...one.targets]).map(({ name }) => name),
  ];
}

function sectionsOf(items: readonly Item[]): { section: Item | null; own: Item[] }[] {
  const sections: { section: Item | null; own: Item[] }[] = [{ section: null, own: [] }];
  for (const item of items)
    if (item.kind === 'section') sections.push({ section: item, own: [] });
    else sections.at(-1)?.own.push(item);
  return sections;
}

/** Does without scripts what they do at each change. */
function Refresh({ filling, at, about }: { filling: Filling; at: string; about: string }): VNode {
  return (
    <p class="answer-refresh">
      <RedrawButton
        filling={filling}
        value="refresh"
        at={at}
        label={fillingWords.refresh[filling.lang]}
        about={about}
        kind="quiet"
      />
    </p>
  );
}

function RuleNotice(props: { rule: EligibilityRule; filling: Filling; isBroken: boolean }): VNode {
  const { rule, filling, isBroken } = props;
  const { lang } = filling;
  return (
    <div id={`f-${ruleName(rule)}`} data-refreshed aria-live="polite">
      {isBroken && <Notice kind="warning" title={fillingWords.ineligible[lang]} text={rule.message[lang]} />}
    </div>
  );
}

function ItemView(props: ItemProps<Item>): VNode {
  const { item, lang, state, ask, filling } = props;
  const w = inLang(fillingWords, lang);
  if (item.kind === 'note' || item.kind === 'section')
    return <TypedText text={item.label[lang]} lang={untranslated(item.label, lang)} />;
  const name = answerName(item.key);
  const [change, former] = [filling.changes.get(item.key), state.values[formerName(item.key)]];
  // Somebody who has typed nothing counts as a founder wherever the call accepts them.
  const allowsFounders = filling.isFounder?.({});
  const suggested = filling.prefill.suggested[name];
  return (
    <>
      {change && (
        <p>
          <span class="badge" data-tone="info">
            {w[change]}
          </span>
        </p>
      )}
      {item.kind === 'rows' && <Rows {...props} item={item} />}
      {item.kind === 'budget' && <Budget {...props} item={item} />}
      {item.kind === 'question' &&
        (isFile(item) ? (
          <FileQuestion {...props} item={item} />
        ) : (
          ask(questionOf(withAgeNeed(item, filling.questionnaire, allowsFounders), name, lang))
        ))}
      {item.kind === 'question' && item.prefill && (
        <div id={`prefilled-${item.key}`} data-refreshed>
          {suggested && suggested === state.values[name] && <p class="field-hint">{w.prefilled}</p>}
        </div>
      )}
      {item.kind === 'question' &&
        item.companyField &&
        item.companyField !== 'representative' &&
        item.companyField !== 'logo' &&
        filling.company && (
          <p class="field-hint">
            {isCompanyFigure(item.companyField) || item.companyField === 'current_headcount'
              ? w.tiedToFigure
              : w.tiedToCompany}
          </p>
        )}
      {filling.sources.some((one) => one.name === name) && (
        <SiretNote filling={filling} name={name} texts={state.values} />
      )}
      {former && (
        <Notice kind="info" title={w.formerAnswer}>
          <TypedText text={former} />
        </Notice>
      )}
    </>
  );
}

function FileQuestion(props: ItemProps<QuestionItem>): VNode {
  const { item, lang, filling, ask } = props;
  if (filling.fileHint !== undefined) {
    const hint = `${item.hint?.[lang] ?? ''} ${filling.fileHint}`.trim();
    return (
      <>
        {ask({
          kind: 'files',
          name: answerName(item.key),
          label: item.label[lang],
          hint,
          optional: !item.required,
        })}
      </>
    );
  }
  return <AttachedFiles {...props} />;
}

function SiretNote({ filling, name, texts }: { filling: Filling; name: string; texts: Texts }): VNode {
  const { lang, prefill, sources } = filling;
  const w = inLang(fillingWords, lang);
  const filled = (sources.find((one) => one.name === name)?.targets ?? [])
    .filter((one) => texts[one.name] && prefill.suggested[one.name] === texts[one.name])
    .map((one) => one.field.label[lang]);
  return (
    <div id={`siret-${name}`} data-refreshed aria-live="polite">
      {prefill.unknown.includes(name) && <p class="field-hint">{w.unknownSiret}</p>}
      {filled.length > 0 && <p class="field-hint">{w.filledIn(filled.join(', '))}</p>}
    </div>
  );
}

function RemovedAnswers({
  filling,
  texts,
  keys,
}: {
  filling: Filling;
  texts: Texts;
  keys: string[];
}): VNode | null {
  if (keys.length === 0) return null;
  const w = inLang(fillingWords, filling.lang);
  return (
    <Notice kind="info" title={w.removedQuestions} text={w.removedQuestionsText}>
      {keys.map((key) => (
        <TypedText key={key} text={texts[formerName(key)] ?? ''} />
      ))}
    </Notice>
  );
}
