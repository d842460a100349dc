// The sentence of a preview that says what the import makes public.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { columnLetters } from '#kit/tables/sheet.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Field } from '../../fields/field.rules.ts';
import { factTypes } from '../../figure-data/fact.rules.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import type { RemarkCount } from '../changes/summary.queries.ts';
import type { PlannedFact } from '../facts-plan.rules.ts';
import type { Judged } from '../queries.ts';
import { publicationWords } from './messages.ts';

type Parts = readonly (string | false)[];

function Sentence({ lang, published, kept }: { lang: Lang; published: Parts; kept: Parts }): VNode {
  const w = inLang(publicationWords, lang);
  const [open, hidden] = [published, kept].map((parts) =>
    new Intl.ListFormat(lang).format(parts.filter((part) => part !== false)),
  );
  const text = `${open ? w.published(open) : w.nothing}${hidden ? w.kept(hidden) : ''}.`;
  return <Notice kind="info" text={<span id="publication">{text}</span>} />;
}

/** These columns only help to read or find a row, or go to its contacts. */
const unpublishedFields = /^(?:contact_|address$|postcode$|department$|slug$|version$)/;

function isPublic({ field, figure, own }: MappedColumn, fields: readonly Field[]): boolean {
  if (figure) return !figure.confidential;
  if (own) return fields.some((one) => one.key === own.key && one.public);
  return field !== null && !unpublishedFields.test(field);
}

interface ListProps {
  readonly lang: Lang;
  readonly judged: Judged;
  readonly remarks: readonly RemarkCount[];
  readonly fields: readonly Field[];
}

export function ListPublication({ lang, judged: { columns, counts }, remarks, fields }: ListProps): VNode {
  const w = inLang(publicationWords, lang);
  const teamOnly = remarks.find(({ code }) => code === 'TEAM_ONLY')?.rows ?? 0;
  const listed = counts.created - teamOnly;
  const open = columns.filter((one) => isPublic(one, fields));
  const confidential = columns.filter((one) => one.figure?.confidential);
  const others = columns.filter(
    (one) => (one.own || one.field?.startsWith('contact_')) && !open.includes(one),
  );
  return (
    <Sentence
      lang={lang}
      published={[
        listed > 0 && w.organisations(listed),
        listed + counts.updated > 0 && open.length > 0 && w.columns(open.map(headingOf)),
      ]}
      kept={[
        teamOnly > 0 && w.organisations(teamOnly),
        confidential.length > 0 && w.columns(confidential.map(headingOf)),
        others.length > 0 && w.otherColumns(others.length),
      ]}
    />
  );
}

function headingOf({ index, heading }: MappedColumn): string {
  return heading.slice(0, 60).toWellFormed() || columnLetters(index + 1);
}

interface FactsProps {
  readonly lang: Lang;
  readonly facts: readonly PlannedFact[];
  /** The ids of the actors that only the team sees. */
  readonly teamOnly: ReadonlySet<string>;
}

export function FactsPublication({ lang, facts, teamOnly }: FactsProps): VNode {
  const stored = facts.filter(({ outcome }) => ['new', 'repeat', 'hidden'].includes(outcome));
  const part = (confidential: boolean): string | false => {
    const own = stored.filter(
      ({ content, actor }) => (content.confidential || teamOnly.has(actor.id)) === confidential,
    );
    const types = new Set(own.map(({ content }) => factTypes[content.type][lang].toLowerCase()));
    return own.length > 0 && publicationWords.facts[lang](own.length, [...types].join(', '));
  };
  return <Sentence lang={lang} published={[part(false)]} kept={[part(true)]} />;
}
