import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { typedNumber } from '#kit/base/numbers.ts';
import type { Json } from '#kit/formats/canonical-json.ts';
import { SelectField, TextArea, TextField } from '#kit/forms/fields.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { untouched } from '#kit/http/form.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Measure, measureKeys, measures } from '../../model/call-content.rules.ts';
import {
  type DraftField,
  type DraftList,
  type JsonObject,
  listUnder,
  textIn,
  textUnder,
  under,
} from '../../model/draft-field.rules.ts';
import { draftCallWords } from '../calls/editor.messages.ts';
import { callWords } from '../calls/messages.ts';
import { sourceList } from './draft-parts.rules.ts';

/** What the controls of a draft need to be drawn: the whole file names its own variants, rules and sources. */
export interface Drawn {
  readonly visit: Visit;
  readonly file: JsonObject;
}

/** One control: its field, the path that names it, what it holds. */
export interface OneProps<F extends DraftField> {
  readonly drawn: Drawn;
  readonly field: F;
  readonly at: string;
  readonly value: Json;
}

type Of<K extends DraftField['kind']> = OneProps<Extract<DraftField, { kind: K }>>;

/** Variants or rules of the same draft: boxes, or one choice. */
export function AmongField({ drawn, field, at, value }: Of<'among'>) {
  const { visit, file } = drawn;
  const { lang } = visit;
  const w = inLang(draftCallWords, lang);
  const choices = listUnder(file, field.of).map((one) => ({
    value: textUnder(one, 'key'),
    label: textIn(under(one, field.of === 'rules' ? 'says' : 'name'), lang) || textUnder(one, 'key'),
  }));
  const label = field.label[lang];
  if (!field.many) {
    const all = [{ value: '', label: '—' }, ...choices];
    const shared = { name: at, label, state: untouched, sentences: {}, value: textUnder({ value }, 'value') };
    return <SelectField {...shared} choices={all} {...(choices.length === 0 && { hint: w.noVariant })} />;
  }
  const chosen = listUnder({ value }, 'value');
  // What is chosen and no longer there is still shown, so that it can be unticked.
  const lost = chosen.map(String).filter((key) => !choices.some((one) => one.value === key));
  return (
    <fieldset class="field" id={`f-${at}`}>
      <legend>{label}</legend>
      {choices.length === 0 && <p class="field-hint">{field.of === 'rules' ? w.noRule : w.noVariant}</p>}
      {[...choices, ...lost.map((key) => ({ value: key, label: key }))].map((one) => (
        <div key={one.value} class="choice">
          <input
            {...{ type: 'checkbox', id: `f-${at}-${one.value}`, name: at, value: one.value }}
            checked={chosen.includes(one.value)}
          />
          <label for={`f-${at}-${one.value}`}>{one.label}</label>
        </div>
      ))}
    </fieldset>
  );
}

const marks = ['S', 'P', 'I', '?'] as const;

/** Where it was read: one row for each source, and a free one. Folded, since most items cite what the one before cites. */
export function CitesField({ drawn, at, value }: Of<'cites'>) {
  const w = inLang(draftCallWords, drawn.visit.lang);
  const known = sourceList(drawn.file).map((one) => ({
    value: textUnder(one, 'ref'),
    label: textUnder(one, 'name') || textUnder(one, 'ref'),
  }));
  const cited = listUnder({ value }, 'value');
  const names = cited.map((one) => {
    const ref = textUnder(one, 'ref');
    return known.find((source) => source.value === ref)?.label ?? ref;
  });
  const shared = { state: untouched, sentences: {} };
  return (
    <details class="question-help" id={`f-${at}`}>
      <summary>{w.sources(names.length === 0 ? w.noSource : names.join(' ; '))}</summary>
      <input type="hidden" name={`${at}.count`} value={String(cited.length + 1)} />
      {[...cited, null].map((one, rank) => (
        <div key={String(rank)} class="columns">
          <SelectField
            {...{ ...shared, name: `${at}.${rank}.ref`, label: w.source, value: textUnder(one, 'ref') }}
            choices={[{ value: '', label: '—' }, ...known]}
          />
          <SelectField
            {...{ ...shared, name: `${at}.${rank}.mark`, label: w.mark }}
            value={textUnder(one, 'mark') || 'S'}
            choices={marks.map((mark) => ({ value: mark, label: w[`mark${mark}`] }))}
          />
        </div>
      ))}
    </details>
  );
}

/** What a case declares, asked for each measure that a rule of the draft looks at. */
export function DeclaredField({ drawn, field, at, value }: Of<'declared'>) {
  const { visit, file } = drawn;
  const { lang } = visit;
  const [w, words] = [inLang(draftCallWords, lang), inLang(callWords, lang)];
  const looked = new Set(listUnder(file, 'rules').map((rule) => textUnder(rule, 'measure')));
  const asked = measureKeys.filter((one) => looked.has(one) || under(value, one) !== null);
  const yes = [
    { value: '', label: w.notDeclared },
    { value: '1', label: words.yes },
    { value: '0', label: words.no },
  ];
  const one = (measure: Measure) => {
    const name = `${at}.${measure}`;
    const typed = textUnder(value, measure);
    const shared = { name, label: measures[measure].name[lang], state: untouched, sentences: {} };
    if (measures[measure].unit === 'yes')
      return <SelectField key={name} {...shared} choices={yes} value={typed} />;
    return (
      <div key={name} class="field">
        <label for={`f-${name}`}>{shared.label}</label>
        <input
          {...{ id: `f-${name}`, name, type: 'text', inputmode: 'decimal', autocomplete: 'off' }}
          value={typedNumber(typed, lang)}
          placeholder={w.notDeclared}
        />
      </div>
    );
  };
  return (
    <fieldset class="field" id={`f-${at}`}>
      <legend>{field.label[lang]}</legend>
      {asked.length === 0 && <p class="field-hint">{w.noRule}</p>}
      <div class="columns">{asked.map(one)}</div>
    </fieldset>
  );
}

type Props = {
  readonly drawn: Drawn;
  readonly fields: readonly DraftField[];
  readonly value: Json;
  /** The path before the names of these fields: `questions.0.`. */
  readonly within?: string;
};

/** The controls of a part of a draft, drawn from the tree of `calls/call-fields.rules.ts`; `readDraftFields` reads them back. */
export function DraftFields({ drawn, fields, value, within = '' }: Props) {
  return (
    <>
      {fields.map((field) => (
        <OneField
          key={field.name}
          {...{ drawn, field, at: within + field.name, value: under(value, field.name) }}
        />
      ))}
    </>
  );
}

function OneField({ drawn, field, at, value }: OneProps<DraftField>) {
  const { lang } = drawn.visit;
  const shared = {
    ...{ name: at, label: field.label[lang], state: untouched, sentences: {} },
    ...(field.hint && { hint: field.hint[lang] }),
  };
  switch (field.kind) {
    case 'said':
      return <SaidField {...{ drawn, field, at, value }} />;
    case 'text':
      return (
        <TextField
          {...shared}
          {...(field.width && { width: field.width })}
          value={textUnder({ value }, 'value')}
        />
      );
    case 'number':
      return (
        <TextField
          {...{ ...shared, width: 'short', inputmode: 'decimal', value: numberTyped(value, lang) }}
        />
      );
    case 'lines':
      return <TextArea {...shared} rows={3} value={listUnder({ value }, 'value').join('\n')} />;
    case 'choice': {
      const choices = field.choices.map((one) => ({ value: String(one.value), label: one.label[lang] }));
      const isNarrow = choices.every((one) => one.label.length < 32);
      return (
        <SelectField
          {...{ ...shared, choices, value: String(value), ...(isNarrow && { width: 'medium' }) }}
        />
      );
    }
    case 'among':
      return <AmongField {...{ drawn, field, at, value }} />;
    case 'cites':
      return <CitesField {...{ drawn, field, at, value }} />;
    case 'declared':
      return <DeclaredField {...{ drawn, field, at, value }} />;
    case 'group':
      return (
        <fieldset class="field">
          <legend>{field.label[lang]}</legend>
          {field.hint && <p class="field-hint">{field.hint[lang]}</p>}
          <div class="columns">
            <DraftFields {...{ drawn, value, fields: field.fields, within: `${at}.` }} />
          </div>
        </fieldset>
      );
    case 'list':
      return <ListField {...{ drawn, field, at, value }} />;
  }
}

/** Both languages side by side: English left empty is published as the French text. */
function SaidField({ drawn, field, at, value }: OneProps<DraftField & { kind: 'said' }>) {
  const { lang } = drawn.visit;
  const w = inLang(draftCallWords, lang);
  const control = (language: 'fr' | 'en', label: string) => {
    const shared = {
      ...{ name: `${at}.${language}`, label, state: untouched, sentences: {} },
      // A copy of the French text is not shown as a translation: it would stay behind when the French changes.
      value:
        language === 'en' && textUnder(value, 'en') === textUnder(value, 'fr')
          ? ''
          : textUnder(value, language),
      ...(language === 'en' && { optional: formWords.optional[lang] }),
      ...(field.hint && { hint: field.hint[lang] }),
    };
    return field.rows ? <TextArea {...shared} rows={field.rows} /> : <TextField {...shared} />;
  };
  return (
    <div class="columns" id={`f-${at}`}>
      {control('fr', w.inFrench(field.label[lang]))}
      {control('en', w.inEnglish(field.label[lang]))}
    </div>
  );
}

function ListField({ drawn, field, at, value }: OneProps<DraftList>) {
  const { lang } = drawn.visit;
  const w = inLang(draftCallWords, lang);
  const items = listUnder({ value }, 'value');
  const isInside = at.includes('.');
  return (
    <div class="stack" id={`f-${at}`}>
      {isInside ? <h3 id={`t-${at}`}>{field.label[lang]}</h3> : <h2 id={`t-${at}`}>{field.label[lang]}</h2>}
      {field.hint && <p class="field-hint">{field.hint[lang]}</p>}
      <input type="hidden" name={`${at}.count`} value={String(items.length)} />
      {items.map((item, rank) => {
        const row = `${at}.${rank}`;
        const key = field.key ? textUnder(item, field.key) : null;
        return (
          <fieldset key={key ?? row} class="panel form" id={`f-${row}`}>
            <legend class="page-kicker">
              {capital(field.one[lang])} {rank + 1}
            </legend>
            {key !== null && <input type="hidden" name={`${row}.${field.key}`} value={key} />}
            <Folded title={isInside || items.length < 4 ? '' : titleOf(field, item, lang)}>
              <DraftFields {...{ drawn, value: item, fields: field.fields, within: `${row}.` }} />
              <div class="row">
                {rank > 0 && (
                  <ItemButton act={`up:${row}`} text={w.up} about={`${field.one[lang]} ${rank + 1}`} />
                )}
                <ItemButton act={`remove:${row}`} text={w.remove} about={`${field.one[lang]} ${rank + 1}`} />
              </div>
            </Folded>
          </fieldset>
        );
      })}
      <p>
        <ItemButton act={`add:${at}`} text={w.add(field.one[lang])} about="" />
      </p>
    </div>
  );
}

/** Long lists show their titles; a browser unfolds by itself what a link points to. What has no title yet stays open. */
function Folded({ title, children }: { title: string; children: ComponentChildren }) {
  if (title === '') return <>{children}</>;
  return (
    <details class="form">
      <summary>{title}</summary>
      {children}
    </details>
  );
}

function titleOf(field: DraftList, item: Json, lang: 'fr' | 'en'): string {
  const first = field.fields.find((one) => one.kind === 'said' || one.kind === 'text');
  const said = under(item, first?.name ?? '');
  return typeof said === 'string' ? said : textIn(said, lang);
}

/** Saves the page, then moves, takes away or adds: nothing typed is lost on the way. */
function ItemButton({ act, text, about }: { act: string; text: string; about: string }) {
  return (
    <button type="submit" class="button" data-kind="secondary" name="act" value={act}>
      {text}
      {about !== '' && <span class="visually-hidden"> {about}</span>}
    </button>
  );
}

function numberTyped(value: Json, lang: 'fr' | 'en'): string {
  return typeof value === 'number' ? typedNumber(value, lang) : textUnder({ value }, 'value');
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
