// The fields of a page's heading and of its sections.

import type { Mark } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { slugKey, slugOf } from '#kit/base/slug-of.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { SaidOptions } from '#kit/fields/typed-fields.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import { formWords } from '#kit/forms/messages.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorSuggestions } from '#register/parts.tsx';
import { actorNames, domains, kinds, layers } from '#register/public.ts';
import { editorWords as w } from '../core/editor.messages.ts';
import { addressField, dateField, plainSaid, plainText, urlField } from '../core/fields.component.ts';
import {
  actorsNamed,
  illustrations,
  isHighlight,
  isWritten,
  itemKinds,
  type PageHeading,
  type PageLink,
  peopleMax,
  postTextMax,
  type Section,
  type SectionItem,
  type SectionKind,
  type SectionSource,
  sourceMarks,
} from '../core/page.rules.ts';
import { postSectionIds } from './added.rules.ts';
import { isLeftoverTranslation } from './defaults.rules.ts';

/** The names of the indicators that a section may show, by slug. */
export type IndicatorNames = Readonly<Record<string, string>>;

/** The categories of the register whose actors an item can count. */
const filterNames: Readonly<Record<string, Said>> = Object.fromEntries(
  Object.entries({ kind: kinds, layer: layers, domain: domains }).flatMap(([facet, names]) =>
    Object.entries(names).map(([value, name]) => [`${facet}=${value}`, name]),
  ),
);

/** Whoever rewrites a default text in French only must not leave the default English beside it. */
function textField(label: Said, options: SaidOptions): FormField<Said> {
  return plainSaid(label, options).map<Said>(
    (said) => (said.fr !== said.en && isLeftoverTranslation(said) ? { ...said, en: said.fr } : said),
    (said) => said,
  );
}

const links: FormField<readonly PageLink[]> = ask.rows(
  w.link,
  { label: plainSaid(w.label), address: addressField },
  { hint: w.rowHint, more: w.addLink },
);
const linkRows: FormField<readonly PageLink[] | undefined> = links.or(undefined);

const sourceFields: FormField<SectionSource> = ask.group<SectionSource>({
  publisher: plainText(w.publisher),
  url: urlField(w.url).or(undefined),
  published: dateField(w.published).or(undefined),
  mark: ask.one<Mark>(w.mark, sourceMarks, (value, lang) => ({ value, label: w[value][lang] })).or(undefined),
});

export function headingFields(
  { illustration }: PageHeading,
  needsTitle: boolean,
): FormField<Omit<PageHeading, 'images'>> {
  return ask.group<Omit<PageHeading, 'images'>>({
    title: needsTitle ? plainSaid(w.title) : plainSaid(w.title, { hint: w.titleHint }).or(undefined),
    lead: textField(w.introduction, { lines: 4, max: 1000 }).or(undefined),
    kicker: plainSaid(w.kicker).or(undefined),
    // The mountains are the example's: only a page that has them is asked.
    illustration: ask
      .choice<(typeof illustrations)[number]>(w.illustration, w, { among: illustrations })
      .or(undefined)
      .askedIf(illustration === 'mountains'),
    links: linkRows,
  });
}

/** Names of actors or links to their pages, separated by commas. Those that the section already names stay valid. */
function actorsField(visit: Visit, section: Section): FormField<readonly string[] | undefined> {
  return plainText(w.actors, { hint: w.actorsHint, max: 2000, data: actorSuggestions(visit, 'list') })
    .resolve<readonly string[] | undefined>(
      async (text) => {
        const typed = text
          .split(',')
          .filter((one) => one.trim() !== '')
          .map((one) => one.split('/acteurs/').at(-1) ?? '');
        const found = await actorNames(visit.ctx, [...typed.map(slugKey), ...typed.map(slugOf)]);
        const known = new Set([...actorsNamed(section), ...found.keys()]);
        // A slug stored before ø and the like were spelled out is still found from the name.
        const slugs = typed.map((one) => (known.has(slugKey(one)) ? slugKey(one) : slugOf(one)));
        const unknown = slugs.filter((slug) => !known.has(slug));
        if (unknown.length > 0) return refuse({ code: 'ACTOR_UNKNOWN', text: unknown.join(', ') });
        return ok(slugs.length > 0 ? slugs : undefined);
      },
      (slugs = []) => slugs.join(', '),
    )
    .or(undefined);
}

function itemFields(
  actors: FormField<Section['actors']>,
  indicators: IndicatorNames,
  section: Section,
): FormField<SectionItem> {
  const extras = {
    address: addressField.or(undefined),
    indicator: ask.choice(w.shownIndicator, indicators).or(undefined),
    filter: ask.choice(w.filter, filterNames).or(undefined),
    actors,
    unknown: ask.tick(w.unknown).map<true | undefined>((isTicked) => isTicked || undefined, Boolean),
  };
  return ask.group<SectionItem>({
    title: plainSaid(w.title),
    text: plainSaid(w.text, { lines: 2, max: 1000 }).or(undefined),
    image: portraitField(section),
    ...ask.section(w.itemMore, extras, { kind: 'group', folded: true }),
  });
}

/** Blank removes the photo. */
function portraitField({ images = [] }: Section): FormField<string | undefined> {
  return ask
    .choice(w.photo, Object.fromEntries(images.map(({ id, alt }) => [id, alt])), { prompt: w.noPhoto })
    .or(images.length > 0 ? '' : undefined)
    .askedIf(images.length > 0);
}

function peopleField(section: Section): FormField<readonly SectionItem[] | undefined> {
  const rare = {
    image: portraitField(section),
    address: addressField.or(undefined),
    moveTo: ask.integer(w.moveTo, { min: 1, max: peopleMax }).or(undefined),
    isRemoved: ask.tick(w.removePerson),
  };
  const person = ask.group({
    title: plainText(w.name)
      .map<Said>(
        (name) => ({ fr: name, en: name }),
        ({ fr }) => fr,
      )
      .named('name'),
    text: plainSaid(w.role).or(undefined),
    ...ask.section(w.personMore, rare, { kind: 'group', folded: 'always' }),
  });
  return ask
    .rows(w.person, person, {
      more: w.addPerson,
      most: Math.min(peopleMax, (section.items?.length ?? 0) + 12),
    })
    .map<readonly SectionItem[]>(
      (rows) => {
        const kept = rows.filter((one) => !one.isRemoved);
        const ordered = kept.filter((one) => !one.moveTo);
        const moved = kept.filter((one) => one.moveTo).sort((a, b) => Number(a.moveTo) - Number(b.moveTo));
        for (const one of moved) ordered.splice(Number(one.moveTo) - 1, 0, one);
        return ordered.map(({ title, text, image, address }) => ({ title, text, image, address }));
      },
      (items) =>
        items.map(({ title, text, image, address }) => ({
          title,
          text,
          image,
          address,
          moveTo: undefined,
          isRemoved: false,
        })),
    )
    .or(undefined);
}

interface Uploads {
  readonly files: readonly IncomingFile[];
  /** The description of the picture beside a text. */
  readonly alt: Said | null;
}

const uploadLabels: Readonly<Partial<Record<SectionKind, Said>>> = {
  people: w.portraits,
  partners: w.logos,
  gallery: w.images,
  picture: w.picture,
};

/** The files come last, since what follows an oversized one is never read. */
export function uploadFields({ kind, images = [] }: Section): FormField<Uploads> {
  const label = uploadLabels[kind];
  if (!label) return ask.fixed({ files: [], alt: null });
  const isSingle = kind === 'picture';
  const hint = isSingle ? w.imageHint : w.uploadsHint;
  const files = ask.files(label, { hint, accept: pictureAccept, multiple: !isSingle });
  return ask.group<Uploads>({
    alt: isSingle ? plainSaid(w.pictureAlt, { max: 300 }) : ask.fixed(null),
    files: isSingle && images.length === 0 ? files : files.or([]),
  });
}

type SectionContent = Omit<Section, 'id' | 'kind' | 'images' | 'documents' | 'syntax' | 'pictures'>;

/** These kinds are nothing without their title. */
function needsTitle(kind: SectionKind): boolean {
  if (isHighlight(kind)) return kind === 'invitation';
  return !['text', 'people', 'picture', 'gallery', 'documents'].includes(kind);
}

export function sectionFields(
  visit: Visit,
  section: Section,
  indicators: IndicatorNames,
): FormField<SectionContent> {
  const { kind } = section;
  const isText = kind === 'text' || kind === 'column';
  const text = textField(w.text, {
    hint: w.textHint,
    lines: isWritten(kind) ? 10 : 3,
    markdown: true,
    max: section.id === postSectionIds.text ? postTextMax : 20_000,
  });
  const actors = actorsField(visit, section);
  const slug = ask.choice(w.shownIndicator, indicators, { prompt: formWords.choose });
  const items = ask
    .rows(w.item, itemFields(actors, indicators, section), { hint: w.rowHint, more: w.addItem })
    .ifBlank(undefined)
    .askedIf(itemKinds.some((one) => one === kind));
  const rare = kind === 'invitation' ? [] : isWritten(kind) || section.text ? ['links'] : ['text', 'links'];
  return ask
    .group<SectionContent>({
      title: needsTitle(kind) ? plainSaid(w.title) : plainSaid(w.title).or(undefined),
      text: isText ? text.ifBlank(undefined) : text.or(undefined),
      side: ask
        .choice<'left' | 'right'>(w.side, w, { among: ['right', 'left'], kind: 'radio' })
        .or(undefined)
        .askedIf(kind === 'picture'),
      actors: actors.askedIf(isText),
      items: kind === 'people' ? peopleField(section) : items,
      indicators: ask
        .rows(w.indicator, { slug }, { more: w.addIndicator })
        .or(undefined)
        .askedIf(kind === 'figures'),
      links: kind === 'invitation' ? links : linkRows,
      sources: ask.rows(w.source, sourceFields, { hint: w.rowHint, more: w.addSource }).or(undefined),
    })
    .check(
      (typed) =>
        kind === 'text' && !typed.title && !typed.text && !typed.links && { field: 'text', code: 'REQUIRED' },
    )
    .folding(w.more, [...rare, 'actors', 'sources']);
}
