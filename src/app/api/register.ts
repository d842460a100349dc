import { z } from 'zod';
import type { ApiAnswer, ApiOperation, ApiParameter } from '#opendata/public.ts';
import { registerMediaTypes } from '#register/actors/core/media-types.rules.ts';
import { codesOf, domains, kinds, layers } from '#register/actors/core/vocabulary.rules.ts';
import { inclusionReasons } from '#register/actors/model/inclusion.rules.ts';
import { suggestionsShape } from '#register/actors/search/suggestions-schema.rules.ts';
import {
  actorsGeoJsonShape,
  actorsMapShape,
  actorsShape,
  dataPackageShape,
  figuresShape,
  profileShape,
  relationsShape,
  tableSchemaShape,
} from '#register/observatory/open-data/api-schemas.rules.ts';
import { foundUnitsShape } from '#sirene/directory/json.rules.ts';
import { notFound } from './errors.ts';

const plain = (type: string) => type.replace(/;.*$/, '');
const json = 'application/json';

const many = (codes: readonly string[]) => z.enum([...codes, 'unknown']);
const filters: readonly ApiParameter[] = [
  {
    name: 'q',
    in: 'query',
    said: { fr: 'Mots recherchés, avec ou sans accents', en: 'Search terms, with or without accents' },
    shape: z.string(),
    example: 'energie',
  },
  filter('kind', 'Type ; répétable', 'Kind; may be repeated', z.enum(codesOf(kinds)), 'startup'),
  filter('layer', 'Couche ; répétable', 'Layer; may be repeated', many(codesOf(layers)), 'hardware'),
  filter(
    'domain',
    'Domaine, avec ses sous-domaines, ou un sous-domaine du territoire (« commerce.e-commerce ») ; répétable',
    'Field, with the territory’s own under it, or one of those ("commerce.e-commerce"); may be repeated',
    z.union([many(codesOf(domains)), z.string().regex(/^[a-z_]+\.\S+$/)]),
    'energy',
  ),
  filter(
    'commune',
    'Code INSEE d’une commune ; répétable',
    'INSEE code of a town; may be repeated',
    z.string(),
    '38185',
  ),
  filter(
    'inclusion',
    'Raison d’être dans la liste, « unknown » quand aucune n’est connue ; répétable',
    'Reason for being listed, "unknown" where none is known; may be repeated',
    many(codesOf(inclusionReasons)),
    'member_of',
  ),
  filter(
    'tag',
    'Mot-clé public, sans espace ni accent ; répétable',
    'Public tag, without spaces or accents; may be repeated',
    z.string(),
    'deeptech',
  ),
  filter('headcountMin', 'Effectif minimum', 'Minimum headcount', z.int().min(0), '10'),
  filter('headcountMax', 'Effectif maximum', 'Maximum headcount', z.int().min(0), '250'),
  filter(
    'raisedMin',
    'Fonds levés minimum, en euros',
    'Minimum funds raised, in euros',
    z.int().min(0),
    '1000000',
  ),
  filter(
    'sort',
    'Ordre',
    'Order',
    z.enum(['relevance', 'name', 'oldest', 'linked', 'headcount', 'raised']),
    'name',
  ),
  filter(
    'linkedTo',
    'Identifiant d’une organisation liée ; répétable',
    'Slug of a linked organisation; may be repeated',
    z.string(),
    'cea-leti',
  ),
];

const figureFilters: readonly ApiParameter[] = [
  ...filters,
  filter(
    'faits',
    'Ajouter les totaux au fichier JSON',
    'Add the totals to the JSON file',
    z.enum(['oui']),
    'oui',
  ),
];

function filter(name: string, fr: string, en: string, shape: z.ZodType, example: string): ApiParameter {
  return { name, in: 'query', said: { fr, en }, shape, example };
}

type Reading = Pick<ApiOperation, 'id' | 'title' | 'route'> & {
  readonly path?: string;
  readonly parameters?: readonly ApiParameter[];
  readonly type: string;
  readonly shape: z.ZodType | null;
  readonly otherAnswers?: readonly ApiAnswer[];
};

function reading({ path, parameters = [], type, shape, otherAnswers = [], ...one }: Reading): ApiOperation {
  return {
    tag: 'register',
    method: 'GET',
    path: path ?? one.route,
    parameters,
    fields: [],
    answers: [
      { status: 200, said: { fr: 'Les données', en: 'The data' }, type: plain(type), shape },
      ...otherAnswers,
    ],
    ...one,
  };
}

const { csv, geojson, parquet, txt } = registerMediaTypes;

/** What can be read of the register, one address each. */
export const registerOperations: readonly ApiOperation[] = [
  reading({
    id: 'actors',
    route: '/acteurs.json',
    title: {
      fr: 'Les acteurs, leurs relations et leurs sources',
      en: 'Organisations, with their relationships and sources',
    },
    parameters: filters,
    type: json,
    shape: actorsShape,
  }),
  reading({
    id: 'actorsCsv',
    route: '/acteurs.csv',
    title: { fr: 'Les acteurs, un par ligne', en: 'Organisations, one per row' },
    parameters: figureFilters,
    type: csv,
    shape: null,
  }),
  reading({
    id: 'actorsGeoJson',
    route: '/acteurs.geojson',
    title: {
      fr: 'Les acteurs, sous forme d’objets géographiques',
      en: 'Organisations, as geographic features',
    },
    parameters: filters,
    type: geojson,
    shape: actorsGeoJsonShape,
  }),
  reading({
    id: 'actorsMap',
    route: '/acteurs/carte.geojson',
    title: {
      fr: 'La carte : les communes, leur contour et leur nombre d’acteurs',
      en: 'The map: towns, their boundaries and the number of organisations in each',
    },
    parameters: filters,
    type: geojson,
    shape: actorsMapShape,
  }),
  reading({
    id: 'actorsParquet',
    route: '/acteurs.parquet',
    title: { fr: 'Les acteurs, au format Parquet', en: 'Organisations, in Parquet format' },
    parameters: filters,
    type: parquet,
    shape: null,
  }),
  reading({
    id: 'actorsSchema',
    route: '/acteurs.schema.json',
    title: { fr: 'Le schéma de acteurs.csv', en: 'The schema of acteurs.csv' },
    type: json,
    shape: tableSchemaShape,
  }),
  reading({
    id: 'actor',
    route: '/acteurs/:slug',
    path: '/acteurs/{slug}.json',
    title: { fr: 'Un acteur', en: 'One organisation' },
    parameters: [
      {
        name: 'slug',
        in: 'path',
        said: { fr: 'Identifiant stable de la fiche', en: 'Permanent profile ID' },
        shape: z.string(),
        example: 'kalray',
      },
    ],
    type: json,
    shape: profileShape,
    otherAnswers: [
      {
        status: 307,
        said: {
          fr: 'La fiche a été fusionnée avec une autre, ou appartient à un autre territoire',
          en: 'The profile was merged into another, or belongs to another territory',
        },
        type: null,
        shape: null,
        headers: ['Location'],
      },
      notFound,
      {
        status: 410,
        said: { fr: 'La fiche a été retirée à cette date', en: 'The profile was removed on this date' },
        type: json,
        shape: z.object({ withdrawn: z.iso.date() }),
      },
    ],
  }),
  reading({
    id: 'actorFigures',
    route: '/acteurs/chiffres.json',
    title: {
      fr: 'Les chiffres des acteurs, y compris les valeurs divergentes, avec leurs définitions et leurs sources',
      en: 'Figures by organisation, including conflicting values, with their definitions and sources',
    },
    parameters: figureFilters,
    type: json,
    shape: figuresShape,
  }),
  reading({
    id: 'actorFiguresCsv',
    route: '/acteurs/chiffres.csv',
    title: { fr: 'Les chiffres des acteurs, un par ligne', en: 'Figures by organisation, one per row' },
    parameters: filters,
    type: csv,
    shape: null,
  }),
  reading({
    id: 'actorFiguresSchema',
    route: '/acteurs/chiffres.schema.json',
    title: { fr: 'Le schéma de chiffres.csv', en: 'The schema of chiffres.csv' },
    type: json,
    shape: tableSchemaShape,
  }),
  reading({
    id: 'companyFactsSchema',
    route: '/acteurs/faits-entreprises.schema.json',
    title: { fr: 'Le schéma de faits-entreprises.csv', en: 'The schema of faits-entreprises.csv' },
    type: json,
    shape: tableSchemaShape,
  }),
  reading({
    id: 'relations',
    route: '/relations.json',
    title: { fr: 'Les relations entre acteurs', en: 'Relationships between organisations' },
    type: json,
    shape: relationsShape,
  }),
  reading({
    id: 'relationsCsv',
    route: '/relations.csv',
    title: { fr: 'Les relations, une par ligne', en: 'Relationships, one per row' },
    type: csv,
    shape: null,
  }),
  reading({
    id: 'relationsParquet',
    route: '/relations.parquet',
    title: { fr: 'Les relations, au format Parquet', en: 'Relationships, in Parquet format' },
    type: parquet,
    shape: null,
  }),
  reading({
    id: 'relationsSchema',
    route: '/relations.schema.json',
    title: { fr: 'Le schéma de relations.csv', en: 'The schema of relations.csv' },
    type: json,
    shape: tableSchemaShape,
  }),
  reading({
    id: 'readme',
    route: '/acteurs-lisezmoi.txt',
    title: {
      fr: 'Lisez-moi : colonnes, sources, attributions',
      en: 'Read me: columns, sources, attributions',
    },
    type: txt,
    shape: null,
  }),
  reading({
    id: 'version',
    route: '/donnees/registre/:number/:file',
    path: '/donnees/registre/{number}/datapackage.json',
    title: { fr: 'Une version datée et ses fichiers', en: 'A dated version and its files' },
    parameters: [
      {
        name: 'number',
        in: 'path',
        said: { fr: 'Numéro de la version', en: 'Version number' },
        shape: z.int().positive(),
        example: '1',
      },
    ],
    type: json,
    shape: dataPackageShape,
    otherAnswers: [notFound],
  }),
];

const words = { fr: 'Mots cherchés', en: 'Search terms' };

function searching(
  one: Pick<ApiOperation, 'id' | 'route' | 'title' | 'parameters'>,
  shape: z.ZodType,
): ApiOperation {
  const answers = [
    {
      status: 200,
      said: { fr: 'Les résultats de la recherche', en: 'Search results' },
      type: 'application/json',
      shape,
    },
  ];
  return { tag: 'register', method: 'GET', path: one.route, fields: [], answers, ...one };
}

const query = (example: string) =>
  ({ name: 'q', in: 'query', said: words, shape: z.string(), example }) as const;

/** Searches that answer while one types, and those of the business register. */
export const searchOperations: readonly ApiOperation[] = [
  searching(
    {
      id: 'suggestedActors',
      route: '/acteurs/suggestions',
      title: {
        fr: 'Les acteurs suggérés pour le texte saisi',
        en: 'Organisations suggested for the text entered',
      },
      parameters: [query('mina')],
    },
    suggestionsShape,
  ),
  searching(
    {
      id: 'legalUnits',
      route: '/repertoire.json',
      title: {
        fr: 'Rechercher une unité légale dans le répertoire Sirene importé, par nom ou par numéro',
        en: 'Search the imported Sirene data for legal units, by name or number',
      },
      parameters: [query('universite')],
    },
    foundUnitsShape,
  ),
];
