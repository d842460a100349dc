import type { VNode } from 'preact';
import { inLang, type Lang } from '../base/i18n.ts';
import { SelectField } from '../forms/fields.tsx';
import { untouched } from '../http/form.ts';
import { characterOf, type Separator, separators } from '../tables/separator.ts';
import { separatorWords } from './messages.ts';

interface SeparatorProps {
  readonly lang: Lang;
  /** The character with which the sheet was read. */
  readonly used: string;
  readonly named: Separator | undefined;
}

/** Says which separator was used, and opens on the menu that changes it. */
export function SeparatorField({ lang, used, named }: SeparatorProps): VNode {
  const w = inLang(separatorWords, lang);
  const known = separators.find((one) => characterOf(one) === used);
  return (
    <details>
      <summary>{w.used(known ? w[known] : used)}</summary>
      <input type="hidden" name="separatorShown" value={named ?? ''} />
      <SelectField
        state={untouched}
        sentences={{}}
        name="separator"
        label={w.label}
        hint={w.hint}
        width="medium"
        value={named ?? ''}
        choices={[
          { value: '', label: w.detected },
          ...separators.map((value) => ({ value, label: w[value] })),
        ]}
      />
    </details>
  );
}
