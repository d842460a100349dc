import type { Said } from '#kit/base/i18n.ts';
import { slugKey, slugOf } from '#kit/base/slug-of.ts';
import { type SiteReader, saidValues } from '../core/form-reader.rules.ts';
import {
  illustrations,
  isHighlight,
  type PageHeading,
  type PageLink,
  type Section,
  type SectionItem,
  sourceMarks,
} from '../core/page.rules.ts';
import { isLeftoverTranslation } from './defaults.rules.ts';

/** What a section may refer to. */
export interface Offered {
  readonly indicators: readonly string[];
  readonly filters: readonly string[];
  readonly actors: readonly string[];
}

export function readHeading(read: SiteReader, { images }: PageHeading): PageHeading {
  return {
    title: read.translated('title'),
    kicker: read.translated('kicker'),
    lead: readText(read, 'lead', 1000),
    links: readLinks(read),
    illustration: read.optionalChoice('illustration', illustrations),
    images,
  };
}

export function readSection(read: SiteReader, { id, kind, images }: Section, offered: Offered): Section {
  if (kind !== 'text' && !isHighlight(kind)) read.require('titleFr');
  if (kind === 'text' && !read.has('titleFr') && read.rows('links').length === 0) read.require('textFr');
  return {
    id,
    kind,
    images,
    title: read.translated('title'),
    text: readText(read, 'text', 20_000),
    items: readRows(read, 'items', (row) => readItem(read, row, offered)),
    indicators: readRows(read, 'indicators', (row) => ({
      slug: read.choice(`${row}slug`, offered.indicators),
    })),
    actors: readActors(read, 'actors', offered),
    links: readLinks(read),
    sources: readRows(read, 'sources', (row) => {
      read.require(`${row}publisher`);
      return {
        publisher: read.plain(`${row}publisher`),
        url: read.url(`${row}url`),
        published: read.partialDate(`${row}published`),
        mark: read.optionalChoice(`${row}mark`, sourceMarks),
      };
    }),
  };
}

/** The slugs that a comma-separated list of actors' names or page addresses may stand for. */
export function actorSlugs(text: string): string[] {
  return typedActors(text).flatMap((one) => [slugKey(one), slugOf(one)]);
}

function typedActors(text: string): string[] {
  return text
    .split(',')
    .filter((one) => one.trim() !== '')
    .map((one) => one.split('/acteurs/').at(-1) ?? '');
}

/** The fields that show a heading or a section: each property has the name of its field. */
export function formValues(stored: object, prefix = ''): Record<string, string> {
  const fields = Object.entries(stored).map(([key, value]: [string, unknown]): Record<string, string>[] => {
    const field = prefix + key;
    if (key === 'images') return [];
    if (!Array.isArray(value))
      return [
        typeof value === 'object' ? saidValues(field, value as Said) : { [field]: String(value ?? '') },
      ];
    if (key === 'actors') return [{ [field]: value.join(', ') }];
    return value.map((row: object, at) => formValues(row, `${field}-${at + 1}-`));
  });
  return Object.assign({}, ...fields.flat());
}

/** Whoever rewrites a default text in French only must not leave the default English beside it. */
function readText(read: SiteReader, field: string, lengthMax: number): Said | undefined {
  const said = read.translated(field, lengthMax);
  return said && isLeftoverTranslation(said) ? { ...said, en: said.fr } : said;
}

function readItem(read: SiteReader, row: string, offered: Offered): SectionItem {
  return {
    title: read.title(`${row}title`),
    text: read.translated(`${row}text`, 1000),
    address: read.link(`${row}address`),
    indicator: read.optionalChoice(`${row}indicator`, offered.indicators),
    filter: read.optionalChoice(`${row}filter`, offered.filters),
    actors: readActors(read, `${row}actors`, offered),
    unknown: read.has(`${row}unknown`) || undefined,
  };
}

function readActors(read: SiteReader, field: string, offered: Offered): string[] | undefined {
  // A slug stored before ø and the like were spelled out is still found from the name.
  const slugs = typedActors(read.plain(field, 2000)).map((one) =>
    offered.actors.includes(slugKey(one)) ? slugKey(one) : slugOf(one),
  );
  const unknown = slugs.filter((slug) => !offered.actors.includes(slug));
  if (unknown.length > 0) read.object(field, 'ACTOR_UNKNOWN', { text: unknown.join(', ') });
  return slugs.length > 0 ? slugs : undefined;
}

function readLinks(read: SiteReader): PageLink[] | undefined {
  return readRows(read, 'links', (row) => {
    read.require(`${row}address`);
    return { label: read.title(`${row}label`), address: read.link(`${row}address`) ?? '' };
  });
}

function readRows<T>(read: SiteReader, name: string, readRow: (prefix: string) => T): T[] | undefined {
  const rows = read.rows(name).map(readRow);
  return rows.length > 0 ? rows : undefined;
}
