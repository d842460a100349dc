// Check boxes, radio buttons and file fields. The code of each fault is already its sentence.
import type { VNode } from 'preact';
import type { FormState } from '../http/form.ts';
import type { Choice } from './fields.tsx';

interface BoxProps {
  readonly id: string;
  readonly name: string;
  readonly label: string;
  readonly state: FormState;
  readonly hint?: string | undefined;
  /** « (facultatif) », when it may be left blank. */
  readonly optional?: string | undefined;
}

function faultOf({ state, name }: BoxProps): string | undefined {
  return state.faults.find((one) => one.field === name)?.code;
}

function controlOf(props: BoxProps): Record<string, string | undefined> {
  const { id, name } = props;
  return { id, name, 'aria-describedby': `${id}-about`, 'aria-invalid': faultOf(props) && 'true' };
}

function About({ note, ...props }: BoxProps & { readonly note?: string | undefined }): VNode {
  const fault = faultOf(props);
  return (
    <div id={`${props.id}-about`}>
      {props.hint && <p class="field-hint">{props.hint}</p>}
      {note && (
        <p class="field-hint" data-choose-again>
          {note}
        </p>
      )}
      {fault && <p class="field-error">{fault}</p>}
    </div>
  );
}

export function TickField(
  props: BoxProps & { readonly value: string; readonly meets: string | undefined },
): VNode {
  const { id, name, label, state, value, meets } = props;
  return (
    <div class="field" data-state={faultOf(props) && 'error'}>
      <div class="choice">
        <input
          {...controlOf(props)}
          type="checkbox"
          value={value}
          checked={Boolean(state.values[name])}
          data-meets={meets}
        />
        <label for={id}>{label}</label>
      </div>
      <About {...props} />
    </div>
  );
}

type ListProps = BoxProps & { readonly type: 'radio' | 'checkbox'; readonly choices: readonly Choice[] };

/** Radio buttons, or check boxes that share a name. */
export function BoxList(props: ListProps): VNode {
  const { id, name, label, optional, state, choices } = props;
  const chosen = new Set(state.values[name]?.split('\n'));
  return (
    <fieldset
      class="field"
      id={id}
      tabindex={faultOf(props) ? -1 : undefined}
      data-state={faultOf(props) && 'error'}
      aria-describedby={`${id}-about`}
    >
      <legend>
        {label} {optional && <span class="field-optional">{optional}</span>}
      </legend>
      <About {...props} />
      {choices.map((choice, rank) => (
        <div key={choice.value} class="choice">
          <input
            type={props.type as 'radio'}
            id={`${id}-${rank + 1}`}
            name={name}
            value={choice.value}
            checked={chosen.has(choice.value)}
            disabled={choice.disabled}
            aria-describedby={choice.hint ? `${id}-${rank + 1}-hint` : undefined}
            data-meets={choice.meets}
          />
          <label for={`${id}-${rank + 1}`}>{choice.label}</label>
          {choice.hint && (
            <p class="field-hint" id={`${id}-${rank + 1}-hint`}>
              {choice.hint}
            </p>
          )}
        </div>
      ))}
    </fieldset>
  );
}

type FileProps = BoxProps & {
  readonly accept: string | undefined;
  readonly multiple: boolean;
  /** Shown after a refusal, which empties the field. */
  readonly chooseAgain: string;
  readonly keptLabel: (fileName: string) => string;
};

export function FileField(props: FileProps): VNode {
  const { id, label, optional, state, accept, multiple } = props;
  const kept = state.pictures?.find((one) => one.field === props.name);
  return (
    <div class="field" data-state={faultOf(props) && 'error'}>
      <label for={id}>
        {label} {optional && <span class="field-optional">{optional}</span>}
      </label>
      <About {...props} note={state.faults.length > 0 && !kept ? props.chooseAgain : undefined} />
      {kept && (
        <div class="choice">
          <input type="checkbox" id={`${id}-kept`} name={kept.box} value={kept.secret} checked />
          <label for={`${id}-kept`}>{props.keptLabel(kept.fileName)}</label>
        </div>
      )}
      <input {...controlOf(props)} type="file" accept={accept} multiple={multiple} />
    </div>
  );
}
