import type { Said } from '#kit/base/i18n.ts';
import type { Actor, ActorRelation } from '../core/actor.rules.ts';
import { plainFields } from '../core/plain-fields.rules.ts';
import { publicSource } from '../core/source-name.rules.ts';
import { isSizeUnknown, unknownSizeKind } from '../core/unknown-size.rules.ts';
import { relationTypes } from '../core/vocabulary.rules.ts';
import { actorExportNames } from './export-names.rules.ts';

type Cell = string | null;

/** A column of a file: its name, what it holds, and how it is read from a row. */
export interface Column<Row> {
  readonly name: string;
  readonly meaning: Said;
  readonly cell: (row: Row, publicUrl: string) => Cell;
  /** Set where a cell holds several values: each by itself. */
  readonly list?: (row: Row) => readonly string[];
  /** Set where the team's own copy of the file differs. */
  readonly teamCell?: (row: Row) => Cell;
}

/** A line of the team's own copy of a file. */
export function teamCells<Row>(columns: readonly Column<Row>[], row: Row, publicUrl: string): Cell[] {
  return columns.map(({ cell, teamCell }) => (teamCell ? teamCell(row) : cell(row, publicUrl)));
}

export const sourceColumn: Column<Pick<Actor, 'source'>> = {
  name: 'source',
  meaning: { fr: 'Titre de la source', en: 'Title of the source' },
  cell: ({ source }) => publicSource(source).title,
  teamCell: ({ source }) => source.title,
};

// Inside a cell, several values are separated by a bar: no name or code of the register holds one.
const several = (values: readonly string[]): Cell => (values.length === 0 ? null : values.join(' | '));

const releasedColumns: readonly Column<Actor>[] = [
  column('slug', 'Identifiant stable de la fiche', 'Stable name of the profile', (a) => a.slug),
  column('name', 'Nom', 'Name', (a) => a.name),
  listColumn('other_names', 'Autres noms, séparés par |', 'Other names, separated by |', (a) => a.otherNames),
  column('kind', 'Type, en code', 'Kind, as a code', (a) => a.kind),
  column('kind_fr', 'Type, en français', 'Kind, in French', (a) =>
    isSizeUnknown(a) ? unknownSizeKind.label.fr : actorExportNames.kind.values[a.kind].fr,
  ),
  column('siren', 'SIREN, 9 chiffres', 'SIREN, 9 digits', (a) => a.siren),
  column('siren_source', 'Source du SIREN', 'Source of the SIREN', (a) => a.sirenSource?.url ?? null),
  column('commune', 'Commune', 'Town', (a) => a.commune),
  column('commune_code', 'Code INSEE de la commune', 'INSEE code of the town', (a) => a.communeCode),
  column('layer', 'Couche, en code', 'Layer, as a code', (a) => a.layer),
  column('layer_fr', 'Couche, en français', 'Layer, in French', (a) =>
    a.layer === null ? null : actorExportNames.layer.values[a.layer].fr,
  ),
  listColumn(
    'domains',
    'Domaines, en codes, séparés par |',
    'Fields, as codes, separated by |',
    (a) => a.domains,
  ),
  listColumn('domains_fr', 'Domaines, en français', 'Fields, in French', (a) =>
    a.domains.map((domain) => actorExportNames.domains.values[domain].fr),
  ),
  listColumn(
    'subdomains',
    'Sous-domaines propres au territoire, en codes, séparés par |',
    'Fields of the territory’s own, as codes, separated by |',
    (a) => a.subdomains.map((own) => own.code),
  ),
  listColumn('subdomains_fr', 'Sous-domaines, en français', 'Fields of the territory’s own, in French', (a) =>
    a.subdomains.map((own) => own.name.fr),
  ),
  column(
    'active_from',
    'Début d’activité : jour, mois ou année',
    'Active from: day, month or year',
    (a) => a.activeFrom,
  ),
  column(
    'active_until',
    'Fin d’activité : jour, mois ou année',
    'Active until: day, month or year',
    (a) => a.activeUntil,
  ),
  column(
    'website',
    'Site ; en http, il n’est pas vérifié',
    'Website; in http, it is not verified',
    (a) => a.website,
  ),
  listColumn(
    'inclusion',
    'Motifs d’inclusion dans le périmètre, séparés par | ; vide : sans motif énoncé',
    'Reasons for inclusion in the perimeter, separated by |; empty: no reason stated',
    (a) => a.inclusion,
  ),
  column('summary_fr', 'Résumé en français', 'Summary in French', (a) => a.summary.fr),
  column('summary_en', 'Résumé en anglais', 'Summary in English', (a) => a.summary.en),
  column('mark', markMeaning('fr'), markMeaning('en'), (a) => a.mark),
  sourceColumn,
  column('source_publisher', 'Qui publie la source', 'Who publishes the source', (a) => a.source.publisher),
  column('source_url', 'Adresse de la source', 'Address of the source', (a) => a.source.url),
  column('source_date', 'Date de la source', 'Date of the source', (a) => a.source.published),
  column('source_read_on', 'Jour où elle a été lue', 'Day on which it was read', (a) => a.source.consulted),
  column(
    'source_licence',
    'Licence de la source et attribution demandée',
    'Licence of the source and the attribution it asks for',
    (a) => a.source.licence,
  ),
  column('profile', 'Adresse de la fiche', 'Address of the profile', (a, url) => `${url}/acteurs/${a.slug}`),
];

/**
 * The columns of /acteurs.csv, in order. An empty cell is « non connu », never zero. The same file in both languages.
 * A new plain field comes last, so that the released columns keep their places.
 */
export const actorFileColumns: readonly Column<Actor>[] = [
  ...releasedColumns,
  ...plainFields
    .filter(({ key }) => !releasedColumns.some(({ name }) => name === key))
    .map(({ key, label, property }) => column<Actor>(key, label.fr, label.en, (actor) => actor[property])),
];

/** What a territory has added: they follow the released columns, which keep their places. */
export interface OwnFileColumns {
  readonly hasKinds: boolean;
  /** Its public columns. */
  readonly columns: readonly { readonly key: string; readonly label: Said; readonly many: boolean }[];
}

const linksColumn = listColumn<Actor>(
  'other_links',
  'Autres liens donnés par l’entreprise, séparés par |',
  'Other links given by the company, separated by |',
  // A bar in an address would read as a separator.
  (a) => (a.otherLinks ?? []).map((link) => link.replaceAll('|', '%7C')),
);

/** Every file ends with these, even when no actor has such a value. */
export const lastActorColumns: readonly Column<Actor>[] = [
  linksColumn,
  column('city_abroad', 'Ville, hors de France', 'City, outside France', (a) => a.city ?? null),
  column(
    'country',
    'Pays, hors de France : code ISO 3166',
    'Country, outside France: ISO 3166 code',
    (a) => a.country ?? null,
  ),
];

export function actorColumnsWith({ hasKinds, columns }: OwnFileColumns): readonly Column<Actor>[] {
  const kindColumns = [
    column<Actor>(
      'own_kind',
      'Type propre au territoire, en code',
      'The territory’s own kind, as a code',
      (a) => a.ownKind?.code ?? null,
    ),
    column<Actor>(
      'own_kind_fr',
      'Type propre au territoire, en français',
      'The territory’s own kind, in French',
      (a) => a.ownKind?.name.fr ?? null,
    ),
  ];
  const own = columns.map(({ key, label, many }) => {
    const values = (actor: Actor): readonly string[] =>
      [actor.columns?.find((one) => one.key === key)?.value ?? []].flat();
    return many
      ? listColumn(key, label.fr, label.en, values)
      : column<Actor>(key, label.fr, label.en, (actor) => several(values(actor)));
  });
  return [...actorFileColumns, ...(hasKinds ? kindColumns : []), ...own, ...lastActorColumns];
}

/** The columns of /relations.csv, in order. */
export const relationFileColumns: readonly Column<ActorRelation>[] = [
  column(
    'from',
    'Identifiant de l’acteur d’où part le lien',
    'Name of the actor the link starts from',
    (r) => r.from.slug,
  ),
  column('from_name', 'Son nom', 'Its name', (r) => r.from.name),
  column('type', 'Type de lien, en code', 'Type of link, as a code', (r) => r.type),
  column(
    'type_fr',
    'Type de lien, en français',
    'Type of link, in French',
    (r) => relationTypes[r.type].outward.fr,
  ),
  column(
    'to',
    'Identifiant de l’acteur où va le lien',
    'Name of the actor the link goes to',
    (r) => r.to.slug,
  ),
  column('to_name', 'Son nom', 'Its name', (r) => r.to.name),
  column('from_date', 'Début : jour, mois ou année', 'Beginning: day, month or year', (r) => r.fromDate),
  column('until_date', 'Fin : jour, mois ou année', 'End: day, month or year', (r) => r.untilDate),
  column('mark', markMeaning('fr'), markMeaning('en'), (r) => r.mark),
  sourceColumn,
  column('source_url', 'Adresse de la source', 'Address of the source', (r) => r.source.url),
  column('source_read_on', 'Jour où elle a été lue', 'Day on which it was read', (r) => r.source.consulted),
  column('source_licence', 'Licence et attribution', 'Licence and attribution', (r) => r.source.licence),
];

function markMeaning(lang: 'fr' | 'en'): string {
  return {
    fr: 'S lu dans la source, P lu dans la presse ou chez un tiers, I déduit, ? non établi',
    en: 'S taken from the source, P taken from the press or a third party, I inferred, ? not established',
  }[lang];
}

function column<Row>(name: string, fr: string, en: string, cell: Column<Row>['cell']): Column<Row> {
  return { name, meaning: { fr, en }, cell };
}

function listColumn<Row>(
  name: string,
  fr: string,
  en: string,
  list: (row: Row) => readonly string[],
): Column<Row> {
  return { name, meaning: { fr, en }, list, cell: (row) => several(list(row)) };
}
