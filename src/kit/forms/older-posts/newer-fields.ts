// A post written before a form gained a field does not send it, and must leave it as it is stored.
import type { Lang } from '../../base/i18n.ts';
import { type Form, formOf } from '../../http/form.ts';
import { asTexts, type FormContent } from '../form-spec.ts';
import { versionField, versionOf } from '../form-version.ts';
import { fieldsOf } from '../questions.tsx';

/** An empty box is not posted, so the page names the newer boxes that it shows. */
export const boxesField = '_boxes';

/** The newer boxes that came without another field to tell that the sender knows them. */
export function newerBoxes({ newerFields = [], questions }: FormContent, lang: Lang): string[] {
  if (newerFields.length === 0) return [];
  const boxes = new Set(
    fieldsOf(questions, lang).flatMap(({ kind, name }) => (kind === 'tick' || kind === 'ticks' ? name : [])),
  );
  return newerFields.filter((names) => names.every((name) => boxes.has(name))).flat();
}

/** The posted form, with the stored values of each group of `newerFields` of which it knows nothing. */
export function withNewerFields(spec: FormContent, posted: Form, lang: Lang): Form {
  if (!spec.newerFields?.length) return posted;
  const stored = spec.saved ?? spec.values ?? {};
  const shown = posted.text(boxesField).split(' ');
  const version = posted.text(versionField).split('.');
  // A page drawn before `boxesField` existed shows by its version alone that it had the box. Today's version also names that field.
  const boxes = version.includes(versionOf([boxesField], {})) ? [] : newerBoxes(spec, lang);
  const isKnown = (name: string): boolean =>
    name in posted.values ||
    shown.includes(name) ||
    (boxes.includes(name) && version.includes(versionOf([name], asTexts(stored))));
  const fields = new URLSearchParams();
  for (const name of Object.keys(posted.values))
    for (const text of posted.all(name)) fields.append(name, text);
  for (const name of spec.newerFields.filter((names) => !names.some(isKnown)).flat())
    for (const text of [stored[name] ?? []].flat()) if (text !== '') fields.append(name, text);
  return formOf(fields, lang);
}
