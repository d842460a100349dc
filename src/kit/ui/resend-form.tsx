import type { VNode } from 'preact';
import { isId } from '../base/ids.ts';
import type { Form } from '../http/form.ts';
import { typingField } from '../http/unsent/names.ts';
import { TypedText } from './typed-text.tsx';

function fieldsIn(form: Form): { name: string; value: string }[] {
  return Object.keys(form.values).flatMap((name) => form.all(name).map((value) => ({ name, value })));
}

/** What the person typed in a form that was not saved, without its keys and ids. */
export function TypedValues({ form }: { form: Form }): VNode {
  const typed = fieldsIn(form).filter(
    ({ name, value }) => name !== 'once' && name[0] !== '_' && !isId(value),
  );
  return (
    <>
      {typed.map(({ name, value }) => (
        <TypedText key={name} text={value} />
      ))}
    </>
  );
}

/** A button that sends a form again as it was. The answer may be a preview, which Turbo would not show. */
export function ResendForm({ form, action, label }: { form: Form; action: string; label: string }): VNode {
  return (
    <form method="post" action={action} data-turbo="false">
      {form.typing && <input type="hidden" name={typingField} value={form.typing} />}
      {fieldsIn(form).map(({ name, value }) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <button type="submit" class="button">
        {label}
      </button>
    </form>
  );
}
