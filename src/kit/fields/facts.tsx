import type { VNode } from 'preact';
import type { Lang } from '../base/i18n.ts';
import { Fact } from '../ui/fact.tsx';
import type { CellValue, Field } from './field.ts';
import { cellOf, type RecordField } from './record.ts';

interface Props {
  readonly fields: readonly RecordField[];
  readonly record: object;
  readonly lang: Lang;
}

/** The public fields that have a value, for a `<dl class="facts">`. */
export function PublicFacts({ fields, record, lang }: Props): VNode {
  const known = fields.filter((field) => field.public && cellOf(field, record) !== null);
  return (
    <>
      {known.map((field) => (
        <Fact key={field.key} term={field.label[lang]}>
          <FieldValue field={field} value={cellOf(field, record)} lang={lang} />
        </Fact>
      ))}
    </>
  );
}

function FieldValue({ field, value, lang }: { field: Field; value: CellValue; lang: Lang }): VNode {
  const text = field.show(value, lang);
  if (field.many || (field.type !== 'email' && field.type !== 'link')) return <>{text}</>;
  return field.type === 'email' ? (
    <a href={`mailto:${text}`}>{text}</a>
  ) : (
    <a href={text} rel="external noreferrer">
      {text}
    </a>
  );
}
