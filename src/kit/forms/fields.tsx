import type { ComponentChildren, VNode } from 'preact';
import type { ChoiceColour } from '../base/colours.ts';
import type { Lang } from '../base/i18n.ts';
import { inLang } from '../base/i18n.ts';
import type { Fault, FormState } from '../http/form.ts';
import { frameWords } from '../http/messages.ts';

/** The sentences of a module's refusals, by code, already in the reader's language. */
export type Sentences = Readonly<Record<string, unknown>>;

/** The sentence of a fault; a code without a sentence is shown as it is rather than hidden. */
export function sentenceOf(fault: Fault, sentences: Sentences): string {
  const sentence = sentences[fault.code];
  return typeof sentence === 'string' ? sentence : fault.code;
}

/** Every fault at once, above the form, each linked to its field. Nothing when there is none. */
export function ErrorSummary({
  lang,
  state,
  sentences,
  title,
}: {
  lang: Lang;
  state: FormState;
  sentences: Sentences;
  title?: string | undefined;
}) {
  if (state.faults.length === 0) return null;
  const w = inLang(frameWords, lang);
  return (
    <div class="error-summary" role="alert" tabindex={-1} aria-labelledby="error-summary-title">
      <h2 id="error-summary-title">{title ?? w.faultsTitle}</h2>
      <ul>
        {state.faults.map((fault) => (
          <li key={`${fault.field} ${fault.code}`}>
            {fault.field === null ? (
              sentenceOf(fault, sentences)
            ) : (
              <a href={`#f-${fault.field}`}>{sentenceOf(fault, sentences)}</a>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}

export interface FieldProps {
  /** `f-<name>` unless said. */
  readonly id?: string;
  readonly name: string;
  readonly label: string;
  readonly state: FormState;
  readonly sentences: Sentences;
  readonly hint?: string;
  /** « (facultatif) »: given when the field may be left blank. */
  readonly optional?: string;
  readonly width?: 'short' | 'medium';
  /** What the field holds before anybody typed. */
  readonly value?: string;
  /** Shown just above the control. */
  readonly toolbar?: ComponentChildren;
  /** Shown under the control, where `length.island.ts` counts. */
  readonly limit?: { readonly most: number; readonly text: string };
}

interface Described {
  readonly id: string;
  readonly describedBy: string | undefined;
  readonly invalid: 'true' | undefined;
  readonly value: string;
}

/** A label, its hint, its fault, then the control: the frame of every field. */
function Field(props: FieldProps & { control: (described: Described) => ComponentChildren }) {
  const { name, state, id = `f-${name}` } = props;
  const fault = state.faults.find((one) => one.field === name);
  const ids = [props.hint && `${id}-hint`, fault && `${id}-error`, props.limit && `${id}-length`].filter(
    Boolean,
  );
  return (
    <div class="field" data-state={fault ? 'error' : undefined} data-width={props.width}>
      <label for={id}>
        {props.label} {props.optional && <span class="field-optional">{props.optional}</span>}
      </label>
      {props.hint && (
        <p class="field-hint" id={`${id}-hint`}>
          {props.hint}
        </p>
      )}
      {fault && (
        <p class="field-error" id={`${id}-error`}>
          {sentenceOf(fault, props.sentences)}
        </p>
      )}
      {props.toolbar}
      {props.control({
        id,
        describedBy: ids.length > 0 ? ids.join(' ') : undefined,
        invalid: fault ? 'true' : undefined,
        value: state.values[name] ?? props.value ?? '',
      })}
      {props.limit && (
        <p class="field-length" id={`${id}-length`} data-limit={props.limit.most}>
          <span>{props.limit.text}</span>
          <strong aria-live="polite" />
        </p>
      )}
    </div>
  );
}

type InputProps = FieldProps & {
  readonly type?: 'text' | 'email' | 'url' | 'date' | 'number';
  readonly autocomplete?: string;
  readonly inputmode?: 'text' | 'decimal' | 'numeric' | 'email' | 'url';
  readonly maxlength?: number;
  readonly data?: Readonly<Record<`data-${string}`, string>>;
};

/** With `type="email"`, the browser would refuse an address that is pasted with its name. */
const emailAttributes = {
  type: 'text',
  inputmode: 'email',
  autocapitalize: 'none',
  autocorrect: 'off',
  spellcheck: false,
} as const;

/** With `type="url"`, the browser would stop the form before its summary of errors. */
const urlAttributes = { ...emailAttributes, inputmode: 'url' } as const;

export function TextField(props: InputProps) {
  // An input would drop the line breaks of a text that was pasted or imported.
  if ((props.state.values[props.name] ?? props.value)?.includes('\n'))
    return <TextArea {...props} rows={3} />;
  return (
    <Field
      {...props}
      control={(one) => (
        <input
          id={one.id}
          name={props.name}
          inputmode={props.inputmode}
          {...typeOf(props.type)}
          {...props.data}
          value={one.value}
          autocomplete={props.autocomplete ?? 'off'}
          maxlength={props.maxlength}
          aria-describedby={one.describedBy}
          aria-invalid={one.invalid}
        />
      )}
    />
  );
}

/** preact describes each type of input apart; the ones used here take the same attributes. */
function typeOf(type: InputProps['type']): { type: 'text' } {
  if (type === 'email') return emailAttributes;
  if (type === 'url') return urlAttributes;
  return { type: (type ?? 'text') as 'text' };
}

export function TextArea(props: FieldProps & { readonly rows?: number; readonly maxlength?: number }) {
  return (
    <Field
      {...props}
      control={(one) => (
        <textarea
          id={one.id}
          name={props.name}
          rows={props.rows ?? 6}
          maxlength={props.maxlength}
          aria-describedby={one.describedBy}
          aria-invalid={one.invalid}
        >
          {one.value}
        </textarea>
      )}
    />
  );
}

export interface Choice {
  readonly value: string;
  readonly label: string;
  /** Shown under a radio button or a check box: a text, or inline markup. */
  readonly hint?: ComponentChildren;
  /** In a working list. A state gets it from `stateChoices`; by default, one by its rank. */
  readonly colour?: ChoiceColour | undefined;
  /** The heading under which a list shows it. */
  readonly group?: string;
  readonly disabled?: boolean;
  /** The numbers of the form's conditions that it meets. Set by the form. */
  readonly meets?: string;
}

type SelectProps = FieldProps & { readonly choices: readonly Choice[]; readonly picker?: boolean };

export function SelectField(props: SelectProps) {
  return (
    <Field
      {...props}
      control={(one) => (
        <select
          id={one.id}
          name={props.name}
          aria-describedby={one.describedBy}
          aria-invalid={one.invalid}
          data-picker={props.picker ? '' : undefined}
        >
          <Options choices={props.choices} chosen={one.value} />
        </select>
      )}
    />
  );
}

function Options({ choices, chosen }: { choices: readonly Choice[]; chosen: string }): VNode {
  const inGroup = (group: string | undefined): VNode[] =>
    choices
      .filter((one) => one.group === group)
      .map(({ value, label, disabled, meets }) => (
        <option key={value} value={value} selected={value === chosen} disabled={disabled} data-meets={meets}>
          {label}
        </option>
      ));
  return (
    <>
      {[...new Set(choices.map((one) => one.group))].map((group) =>
        group === undefined ? (
          inGroup(group)
        ) : (
          <optgroup key={group} label={group}>
            {inGroup(group)}
          </optgroup>
        ),
      )}
    </>
  );
}
