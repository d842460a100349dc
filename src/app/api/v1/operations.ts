// The resources as operations of the OpenAPI document.
import { z } from 'zod';
import { apiLimits, type ProblemCode, problems } from '#kit/api/messages.ts';
import { problemShape, problemType } from '#kit/api/problem.ts';
import type { Filter, Resource, Writes } from '#kit/api/resource.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { ApiAnswer, ApiOperation, ApiParameter, PublicApi } from '#opendata/public.ts';
import { apiRoot, territoryParameter } from './call.ts';
import { listParameters } from './reads.ts';
import { resources } from './resources.ts';
import { batchShape, changeShape } from './writes.ts';

const { batchItems, idempotencyHours } = apiLimits;

const words = {
  list: { fr: 'liste', en: 'list' },
  get: { fr: 'lire', en: 'read one' },
  create: { fr: 'ajouter', en: 'add' },
  update: { fr: 'modifier', en: 'edit' },
  delete: { fr: 'retirer', en: 'remove' },
  batch: { fr: 'traitement par lot', en: 'batch' },
  page: { fr: 'Une page de la liste', en: 'One page of the list' },
  record: { fr: 'L’enregistrement', en: 'The record' },
  results: { fr: 'Le résultat de chaque élément, dans l’ordre', en: 'The result of each item, in order' },
  unchanged: { fr: 'L’enregistrement n’a pas changé', en: 'The record has not changed' },
  done: { fr: 'Retrait effectué', en: 'Removed' },
  id: { fr: 'Identifiant (id)', en: 'The id' },
  slug: { fr: 'Le slug ou l’id', en: 'The slug or the id' },
  patch: {
    fr: 'Un champ absent reste inchangé. Pour vider un champ, envoyez null.',
    en: 'Fields you leave out are unchanged. To clear a field, send null.',
  },
  allOrNothing: {
    fr: `${batchItems} éléments au plus, d’un même territoire. Si l’un est refusé, rien n’est enregistré.`,
    en: `Up to ${batchItems} items, all from the same territory. If any item is rejected, nothing is saved.`,
  },
  'Idempotency-Key': {
    fr: `Une clé de votre choix. Pendant ${idempotencyHours} heures, répéter la requête avec la même clé renvoie la réponse initiale`,
    en: `A key of your choice. For ${idempotencyHours} hours, repeating the request with the same key returns the original response`,
  },
  'If-Match': {
    fr: 'Le dernier ETag reçu. La requête est refusée si l’enregistrement a changé depuis',
    en: 'The ETag you last received. The request is rejected if the record has changed since then',
  },
  'If-None-Match': {
    fr: 'Le dernier ETag reçu. La réponse est 304 si l’enregistrement n’a pas changé',
    en: 'The ETag you last received. The response is 304 if the record has not changed',
  },
} as const satisfies Record<string, Said>;

function parameter(name: string, place: ApiParameter['in'], { said, shape }: Filter): ApiParameter {
  return { name, in: place, said, shape, example: '' };
}

function header(name: 'Idempotency-Key' | 'If-Match' | 'If-None-Match'): ApiParameter {
  return parameter(name, 'header', { said: words[name], shape: z.string() });
}

function success(status: number, said: Said, shape: z.ZodType | null, ...headers: string[]): ApiAnswer {
  return { status, said, shape, type: shape && 'application/json', headers };
}

function errors(...codes: ProblemCode[]): ApiAnswer[] {
  const always: ProblemCode[] = [
    'BAD_PARAMETERS',
    'TOKEN_INVALID',
    'TOO_MANY_REQUESTS',
    'FAILED',
    'UNAVAILABLE',
  ];
  return [...always, ...codes]
    .map((code) => {
      const { status, detail } = problems[code];
      const headers =
        status === 401 ? ['WWW-Authenticate'] : status === 429 || status === 503 ? ['Retry-After'] : [];
      return { status, said: detail, type: problemType, shape: problemShape, headers };
    })
    .sort((a, b) => a.status - b.status);
}

type Verb = 'list' | 'get' | 'create' | 'update' | 'delete' | 'batch';
const methods = {
  list: 'GET',
  get: 'GET',
  create: 'POST',
  update: 'PATCH',
  delete: 'DELETE',
  batch: 'POST',
} as const;

type Particulars = Pick<ApiOperation, 'parameters' | 'answers' | 'body' | 'description'>;

function operation(resource: Resource, verb: Verb, own: Particulars): ApiOperation {
  const key = resource.hasSlugAddress ? 'slug' : 'id';
  const plural = `${resource.singular}${resource.singular.endsWith('s') ? 'es' : 's'}`;
  const isOne = verb === 'get' || verb === 'update' || verb === 'delete';
  const path = `${apiRoot}/${resource.name}${isOne ? `/{${key}}` : verb === 'batch' ? '/batch' : ''}`;
  const inPath = isOne ? [parameter(key, 'path', { said: words[key], shape: z.string() })] : [];
  return {
    ...own,
    // `batchActors` is the name of a reconciliation operation.
    id: `${verb === 'batch' ? 'batchWrite' : verb}${verb === 'list' || verb === 'batch' ? plural : resource.singular}`,
    tag: 'v1',
    method: methods[verb],
    route: path,
    path,
    title: {
      fr: `${resource.title.fr}\u00a0: ${words[verb].fr}`,
      en: `${resource.title.en}: ${words[verb].en}`,
    },
    token: methods[verb] === 'GET' && resource.readers.kind === 'public' ? 'optional' : 'required',
    parameters: [...inPath, ...own.parameters],
    fields: [],
  };
}

function describeReads(resource: Resource): PublicApi {
  const { singular, record } = resource;
  const page = z.object({
    items: z.array(record),
    total: z.int().min(0),
    next: z.string().nullable(),
    asOf: z.iso.datetime().optional().describe('On the first page of changes: the next changedSince'),
    removed: z
      .array(z.string())
      .optional()
      .describe('On the first page of changes: the ids that left the unfiltered list'),
    excluded: z
      .array(z.string())
      .optional()
      .describe('On the first page of changes, with a filter: the ids that changed and do not pass it'),
  });
  const refused: ProblemCode[] = resource.readers.kind === 'public' ? [] : ['FORBIDDEN'];
  const operations = [
    operation(resource, 'list', {
      description: resource.description,
      parameters: Object.entries(listParameters(resource)).map(([name, one]) =>
        parameter(name, 'query', one),
      ),
      answers: [success(200, words.page, page, 'Link'), ...errors(...refused)],
    }),
    operation(resource, 'get', {
      parameters: [header('If-None-Match')],
      answers: [
        success(200, words.record, record, 'ETag'),
        success(304, words.unchanged, null, 'ETag'),
        ...errors(...refused, 'NOT_FOUND'),
      ],
    }),
  ];
  return { operations, shapes: { [`${singular}Record`]: record, [`${singular}Page`]: page } };
}

function describeWrites(resource: Resource, { created, patch, removal }: Writes): PublicApi {
  const { singular, record } = resource;
  const batch = batchShape(changeShape(created, patch));
  const result = z.object({
    status: z.int(),
    id: z.string(),
    etag: z.string().nullable(),
    record: record.nullable(),
  });
  const results = z.object({ items: z.array(result) });
  const posted = [parameter('territory', 'query', territoryParameter), header('Idempotency-Key')];
  const conditional = [header('If-Match'), header('Idempotency-Key')];
  const withBody: ProblemCode[] = ['FORBIDDEN', 'BODY_TOO_LARGE', 'NOT_JSON', 'INVALID_FIELDS'];
  const json = 'application/json';
  const operations = [
    operation(resource, 'create', {
      parameters: posted,
      body: { types: [json], shape: created },
      answers: [success(201, words.record, record, 'Location', 'ETag'), ...errors(...withBody)],
    }),
    operation(resource, 'update', {
      description: words.patch,
      parameters: conditional,
      body: { types: [json, 'application/merge-patch+json'], shape: patch },
      answers: [
        success(200, words.record, record, 'ETag'),
        ...errors(...withBody, 'NOT_FOUND', 'CHANGED_MEANWHILE'),
      ],
    }),
    operation(resource, 'delete', {
      description: removal,
      parameters: conditional,
      answers: [
        success(204, words.done, null),
        ...errors('FORBIDDEN', 'NOT_FOUND', 'CHANGED_MEANWHILE', 'INVALID_FIELDS'),
      ],
    }),
    operation(resource, 'batch', {
      description: words.allOrNothing,
      parameters: posted,
      body: { types: [json], shape: batch },
      answers: [success(200, words.results, results), ...errors(...withBody)],
    }),
  ];
  const shapes = {
    [`${singular}Input`]: created,
    [`${singular}Patch`]: patch,
    [`${singular}Batch`]: batch,
    [`${singular}BatchResult`]: results,
  };
  return { operations, shapes };
}

const described = resources.flatMap((resource) => [
  describeReads(resource),
  ...(resource.writes ? [describeWrites(resource, resource.writes)] : []),
]);

export const versionOne: PublicApi = {
  operations: described.flatMap((one) => one.operations),
  shapes: Object.assign({ Problem: problemShape }, ...described.map((one) => one.shapes)),
};
