// The sentence of a preview that says what the import makes public.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { columnLetters } from '#kit/tables/sheet.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { factTypes } from '#register/actors/figures/data/fact.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { isExport, isOwnFile } from '../changes/edits.queries.ts';
import type { DraftPlan } from '../facts.queries.ts';
import type { TypeCounts } from '../facts-plan.rules.ts';
import type { ImportNow, Judged } from '../queries.ts';
import { publicationWords } from './messages.ts';
import type { Publication } from './published.queries.ts';

type Parts = readonly (string | false)[];

interface SentenceProps {
  readonly lang: Lang;
  readonly published: Parts;
  readonly kept: Parts;
  /** The import, if public pages will cite its source. */
  readonly cited: ImportNow | null;
}

function Sentence({ lang, published, kept, cited }: SentenceProps): VNode {
  const w = inLang(publicationWords, lang);
  const [open, hidden] = [published, kept].map((parts) =>
    new Intl.ListFormat(lang).format(parts.filter((part) => part !== false)),
  );
  const text = `${open ? w.published(open) : w.nothing}${hidden ? w.kept(hidden) : ''}.`;
  const source = cited && (isOwnFile(cited) ? w.fileAsSource : w.source)(cited.source.title);
  return <Notice kind="info" text={<span id="publication">{source ? `${text} ${source}` : text}</span>} />;
}

interface ListProps {
  readonly lang: Lang;
  readonly one: ImportNow;
  readonly judged: Judged;
  readonly publication: Publication;
}

export function ListPublication({ lang, one, judged, publication }: ListProps): VNode {
  const w = inLang(publicationWords, lang);
  const { listed, teamOnly, madePublic, publicColumns, columns, fields, citesSource } = publication;
  const names = new Set([...columns.map(headingOf), ...fields.map((name) => name[lang])]);
  // An export repeats the private columns, and its accounts are only read for new organisations.
  const brought = isExport(one, judged.columns) && judged.counts.created === 0 ? [] : judged.columns;
  const confidential = brought.filter((column) => column.figure?.confidential);
  const others = brought.filter(
    (column) => (column.own || column.field?.startsWith('contact_')) && !publicColumns.includes(column),
  );
  return (
    <Sentence
      lang={lang}
      published={[
        listed > 0 && w.organisations(listed),
        madePublic > 0 && w.madePublic(madePublic),
        names.size > 0 && w.columns([...names]),
      ]}
      kept={[
        teamOnly > 0 && w.organisations(teamOnly),
        confidential.length > 0 && w.columns(confidential.map(headingOf)),
        others.length > 0 && w.otherColumns(others.length),
      ]}
      cited={citesSource ? one : null}
    />
  );
}

function headingOf({ index, heading }: MappedColumn): string {
  return heading.slice(0, 60).toWellFormed() || columnLetters(index + 1);
}

interface FactsProps {
  readonly lang: Lang;
  readonly plan: DraftPlan;
  readonly upload: ImportNow | null;
}

export function FactsPublication({ lang, plan: { published, kept, companies }, upload }: FactsProps): VNode {
  const hidden = companies?.teamOnly.size ?? 0;
  const listed = (companies?.count ?? 0) - hidden;
  const created = (count: number): string | false => count > 0 && publicationWords.organisations[lang](count);
  const part = (counts: TypeCounts): string | false => {
    const types = [...counts.keys()].map((type) => factTypes[type][lang].toLowerCase());
    const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
    return total > 0 && publicationWords.facts[lang](total, types.join(', '));
  };
  return (
    <Sentence
      lang={lang}
      published={[created(listed), part(published)]}
      kept={[created(hidden), part(kept)]}
      cited={published.size + listed > 0 ? upload : null}
    />
  );
}
