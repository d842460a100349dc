// What an action gets from a form that was read without a fault.
import type { Lang } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import type { Form } from '../http/form.ts';
import type { Objection } from '../http/objection.ts';
import { type Reading, unlessInvalid } from './form-field.ts';
import { asField, type FieldOrFields, type ValueOf } from './grouped-fields.ts';

/** Give `runAction` either `once`, or `key` as its `once`, or `once` with `content`: see docs/reference/forms.md. */
export interface Submitted<Values> {
  readonly values: Values;
  /** The form's idempotency key. */
  readonly once: string;
  /** That key with the answers: the same form with other answers, sent after the Back button, is a new submission. */
  readonly key: string;
  /** The hash of the answers and the files. */
  readonly content: string;
}

/** For values that come from no form, as the example's do. */
export function submitted<Values>(values: Values, once: string): Submitted<Values> {
  const content = sha256(JSON.stringify(values, (_, one) => (typeof one === 'bigint' ? `${one}` : one)));
  return { values, once, key: `${once}/${content}`, content };
}

interface Posted {
  readonly form: Form;
  readonly lang: Lang;
  readonly today: string;
  readonly files?: (name: string) => readonly IncomingFile[];
}

/** The typed values, or every fault: one for each field. */
export async function readValues<F extends FieldOrFields>(
  fields: F,
  { files = () => [], ...posted }: Posted,
): Promise<Result<ValueOf<F>, Objection>> {
  const faults: Objection[] = [];
  const faulty = new Set<string | null>();
  const fault: Reading['fault'] = (field, code, particulars) => {
    if (field === null || particulars?.sentence || !faulty.has(field))
      faults.push({ ...particulars, field, code });
    faulty.add(field);
  };
  const read = await unlessInvalid(() =>
    asField(fields).parts.read('', { ...posted, files, rank: 0, fault }),
  );
  return read && faults.length === 0 ? ok(read.value) : refuse(...faults);
}
