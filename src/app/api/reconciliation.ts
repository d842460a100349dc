import { z } from 'zod';
import type { Said } from '#kit/base/i18n.ts';
import type { ApiAnswer, ApiOperation, ApiParameter } from '#opendata/public.ts';
import type { ServiceName } from '#register/actors/model/entity-types.rules.ts';
import {
  extendAnswerShape,
  extendQueryShape,
  manifestShape,
  proposeShape,
  queryBatchShape,
  resultBatchShape,
  suggestEntityShape,
  suggestPropertyShape,
  suggestTypeShape,
} from '#register/observatory/reconciliation/protocol.rules.ts';
import { jsonError } from './errors.ts';

const json = 'application/json';

/** An answer to a batch is one of two things; a GET without parameters is the manifest. */
export const batchAnswerShape = z.union([resultBatchShape, extendAnswerShape]);
export const serviceAnswerShape = z.union([manifestShape, resultBatchShape, extendAnswerShape]);

const names = {
  acteurs: { said: { fr: 'Acteurs', en: 'Organisations' }, id: 'Actors', entity: 'kalray', type: 'actor' },
  siren: { said: { fr: 'SIREN', en: 'SIREN' }, id: 'Siren', entity: '507620557', type: 'legal_unit' },
} as const satisfies Readonly<Record<ServiceName, unknown>>;

const refusals: readonly ApiAnswer[] = [
  jsonError(400, { fr: 'Illisible, et pourquoi', en: 'Unreadable, and why' }),
  jsonError(413, { fr: 'Trop de requêtes en un envoi', en: 'Too many queries in one batch' }),
];

interface Asked {
  readonly id: string;
  readonly title: Said;
  /** Below the address of the service. */
  readonly under?: string;
  readonly method?: 'POST';
  readonly parameters?: readonly ApiParameter[];
  readonly fields?: ApiOperation['fields'];
  readonly shape: z.ZodType | null;
  readonly type?: string;
  readonly refusals?: readonly ApiAnswer[];
}

function operation(service: ServiceName, asked: Asked): ApiOperation {
  const { said, id } = names[service];
  const path = `/api/reconciliation/${service}${asked.under ?? ''}`;
  const { shape, type = json } = asked;
  return {
    id: `${asked.id}${id}`,
    tag: 'reconciliation',
    method: asked.method ?? 'GET',
    route: path,
    path,
    title: { fr: `${said.fr} : ${asked.title.fr}`, en: `${said.en}: ${asked.title.en}` },
    parameters: asked.parameters ?? [],
    fields: asked.fields ?? [],
    answers: [
      { status: 200, said: { fr: 'La réponse', en: 'The response' }, type, shape },
      ...(asked.refusals ?? []),
    ],
  };
}

function batches(service: ServiceName): ApiOperation[] {
  const asked = { fr: 'Un lot de requêtes, en JSON', en: 'A batch of queries, as JSON' };
  const fetched = { fr: 'Les colonnes à récupérer, en JSON', en: 'Columns to fetch, as JSON' };
  return [
    operation(service, {
      id: 'service',
      title: {
        fr: 'lire le manifeste, ou envoyer un lot de requêtes dans l’URL',
        en: 'get the manifest, or send a batch of queries in the URL',
      },
      parameters: [
        parameter('queries', asked, '{"q0":{"query":"Kalray"}}'),
        parameter('extend', fetched, '{"ids":[],"properties":[]}'),
      ],
      shape: serviceAnswerShape,
      refusals,
    }),
    operation(service, {
      id: 'batch',
      method: 'POST',
      title: {
        fr: 'réconcilier un lot de requêtes, ou récupérer des colonnes',
        en: 'reconcile a batch, or fetch columns',
      },
      fields: [
        { name: 'queries', said: asked, shape: queryBatchShape },
        { name: 'extend', said: fetched, shape: extendQueryShape },
      ],
      shape: batchAnswerShape,
      refusals,
    }),
  ];
}

function suggestions(service: ServiceName): ApiOperation[] {
  const typed = { fr: 'Début du texte recherché', en: 'The text typed so far' };
  const skipped = { fr: 'Nombre de suggestions à ignorer', en: 'How many suggestions to skip' };
  return [
    operation(service, {
      id: 'suggestEntity',
      under: '/suggest/entity',
      title: { fr: 'proposer une entité', en: 'suggest an entity' },
      parameters: [parameter('prefix', typed, 'kal'), parameter('cursor', skipped, '0')],
      shape: suggestEntityShape,
    }),
    operation(service, {
      id: 'suggestProperty',
      under: '/suggest/property',
      title: { fr: 'proposer une propriété', en: 'suggest a property' },
      parameters: [parameter('prefix', typed, 'com')],
      shape: suggestPropertyShape,
    }),
    operation(service, {
      id: 'suggestType',
      under: '/suggest/type',
      title: { fr: 'proposer un type', en: 'suggest a type' },
      parameters: [parameter('prefix', typed, '')],
      shape: suggestTypeShape,
    }),
  ];
}

function details(service: ServiceName): ApiOperation[] {
  const { entity, type } = names[service];
  return [
    operation(service, {
      id: 'properties',
      under: '/properties',
      title: { fr: 'les colonnes disponibles', en: 'the columns that can be fetched' },
      parameters: [
        parameter('type', { fr: 'Type des entités', en: 'Entity type' }, type),
        parameter('limit', { fr: 'Nombre de colonnes', en: 'Number of columns' }, '5'),
      ],
      shape: proposeShape,
    }),
    operation(service, {
      id: 'preview',
      under: '/preview',
      title: { fr: 'aperçu d’une entité', en: 'preview of an entity' },
      parameters: [parameter('id', { fr: 'Identifiant de l’entité', en: 'Entity ID' }, entity)],
      shape: null,
      type: 'text/html',
      refusals: [
        jsonError(404, { fr: 'Aucune entité de cet identifiant', en: 'No entity with this identifier' }),
      ],
    }),
  ];
}

function parameter(name: string, said: Said, example: string): ApiParameter {
  return { name, in: 'query', said, shape: z.string(), example };
}

/** The two services, operation by operation. */
export const reconciliationOperations: readonly ApiOperation[] = (['acteurs', 'siren'] as const).flatMap(
  (service) => [...batches(service), ...suggestions(service), ...details(service)],
);
