import type { VNode } from 'preact';
import { useContext, useId } from 'preact/hooks';
import type { FormState } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { Icon } from '../ui/icons/icon.tsx';
import { AutosaveStatus } from './autosave-status.tsx';
import { conditionsOf } from './conditions.ts';
import { asTexts, type Button, buttonsOf, type FormSpec } from './form-spec.ts';
import { versionField, versionOf } from './form-version.ts';
import { IdempotencyKey } from './idempotency-key.tsx';
import { MailNote } from './mail-note.tsx';
import { fieldIdPrefix, formsOfPage } from './page-forms.tsx';
import { Asked, fieldsOf, type Question } from './questions.tsx';

interface Props {
  readonly visit: Visit;
  /** Tells this form from others with the same address. */
  readonly declaration: object;
  readonly spec: FormSpec;
  readonly upload: boolean;
  readonly autosave?: boolean;
}

/** The markup of every declared form. */
export function FormView({ visit, declaration, spec, upload, autosave }: Props): VNode {
  const { lang } = visit;
  const { questions = [], intro, beside, folded } = spec;
  const {
    prefix = '',
    returned = null,
    isConflict,
    typingId,
  } = useContext(formsOfPage)?.place(declaration, spec) ?? {};
  const saved = spec.saved && asTexts(spec.saved);
  const state: FormState = returned ?? { values: { ...asTexts(spec.values), ...saved }, faults: [] };
  const fields = fieldsOf(questions, lang);
  const names = fields.map((one) => one.name);
  const version = saved && { [versionField]: state.values[versionField] ?? versionOf(names, saved) };
  const isUnsaved = returned !== null && differs(fields, returned.values, saved ?? asTexts(spec.values));
  const asking = {
    lang,
    state,
    prefix: useContext(fieldIdPrefix) + prefix,
    conditions: conditionsOf(questions),
  };
  const about = spec.about && <span class="visually-hidden">, {spec.about}</span>;
  const buttons = buttonsOf(spec).map((one) => <SubmitButton key={one.label} button={one} about={about} />);
  const isButtonsOnly = questions.length === 0 && !intro && !beside;
  const form = (
    <form
      id={spec.id}
      class={isButtonsOnly ? 'form-buttons' : 'form'}
      method="post"
      action={visit.href(spec.path)}
      enctype={upload ? 'multipart/form-data' : undefined}
      data-autosave={autosave && !isConflict ? '' : undefined}
      data-unsaved={isUnsaved ? '' : undefined}
      {...Object.fromEntries(Object.entries(spec.data ?? {}).map(([name, value]) => [`data-${name}`, value]))}
    >
      {autosave && (
        <AutosaveStatus
          lang={lang}
          state={isConflict ? 'paused' : isUnsaved ? 'unsaved' : 'saved'}
          note={spec.savedNote}
        />
      )}
      {/* A refused form gets a new key, since the refusal may be that its key was used. */}
      <IdempotencyKey visit={visit} state={state.faults.length > 0 ? undefined : state} typingId={typingId} />
      {Object.entries({ ...version, ...spec.hidden }).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      {typeof intro === 'string' ? <p>{intro}</p> : intro}
      {questions.map((one) => (
        <Asked key={one.name} {...asking} question={one} />
      ))}
      <MailNote visit={visit} mails={spec.mails} isFolded={Boolean(folded)} />
      {isButtonsOnly ? (
        buttons
      ) : (
        <div class="form-actions">
          {buttons}
          {beside}
        </div>
      )}
    </form>
  );
  if (!folded) return form;
  return (
    <details open={returned !== null}>
      <summary>
        {folded}
        {about}
      </summary>
      {form}
    </details>
  );
}

/** A list is left out: it may send an option that nobody chose. */
function differs(
  fields: readonly Question[],
  typed: FormState['values'],
  held: FormState['values'],
): boolean {
  return fields.some(
    ({ kind, name }) =>
      kind !== 'choice' && kind !== 'picker' && (typed[name] ?? '').trim() !== (held[name] ?? '').trim(),
  );
}

function SubmitButton({ button, about }: { button: Button; about: VNode | '' | undefined }): VNode {
  const reason = useId();
  if (button.blocked)
    return (
      <>
        <button type="button" class="button" aria-disabled="true" aria-describedby={reason}>
          {button.label}
          {about}
        </button>
        <p class="blocked-reason" id={reason}>
          {button.blocked}
        </p>
      </>
    );
  if (button.icon)
    return (
      <button type="submit" class="tool" name={button.name} value={button.value} title={button.label}>
        <Icon name={button.icon} />
        <span class="visually-hidden">{button.label}</span>
        {about}
      </button>
    );
  return (
    <button type="submit" class="button" data-kind={button.kind} name={button.name} value={button.value}>
      {button.label}
      {about}
    </button>
  );
}
