import { z } from 'zod';
import { addressIn, type Lang, type Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';

/** Chapters of the API, in order. */
export const apiTags = {
  v1: { fr: 'Lire et écrire, page par page : /api/v1', en: 'Read and write, with pagination: /api/v1' },
  register: { fr: 'Le registre', en: 'The directory' },
  network: { fr: 'Le réseau des territoires', en: 'The network of territories' },
  reconciliation: {
    fr: 'Réconciliation (W3C, version 0.2)',
    en: 'Reconciliation (W3C, version 0.2)',
  },
  figures: { fr: 'Les chiffres', en: 'Figures' },
  champions: { fr: 'Les champions', en: 'Champions' },
  label: { fr: 'Le label', en: 'The label' },
  council: { fr: 'Le conseil', en: 'The council' },
  funding: { fr: 'Les financements', en: 'Funding' },
  proof: { fr: 'Points de contrôle et attestations', en: 'Checkpoints and credentials' },
  description: { fr: 'Description de l’API', en: 'API description' },
} as const satisfies Record<string, Said>;
export type ApiTag = keyof typeof apiTags;

export interface ApiParameter {
  readonly name: string;
  readonly in: 'query' | 'path' | 'header';
  readonly said: Said;
  readonly shape: z.ZodType;
  /** A value that works on the example, as written in an address. */
  readonly example: string;
}

/** A field of a form, whose text is JSON. */
export interface ApiField {
  readonly name: string;
  readonly said: Said;
  readonly shape: z.ZodType;
}

/** A status that has several content types has one answer for each. */
export interface ApiAnswer {
  readonly status: number;
  readonly said: Said;
  /** Null for an answer without a body. */
  readonly type: string | null;
  readonly headers?: readonly string[];
  /** Null where the type says it all. */
  readonly shape: z.ZodType | null;
}

/** One method of one address of the public API. */
export interface ApiOperation {
  readonly id: string;
  readonly tag: ApiTag;
  readonly method: 'GET' | 'POST' | 'PATCH' | 'DELETE';
  /** As the site map writes it. */
  readonly route: string;
  /** As OpenAPI writes it, with `{…}` for its path parameters. */
  readonly path: string;
  readonly title: Said;
  readonly description?: Said;
  /** Absent where no token is read. */
  readonly token?: 'optional' | 'required';
  readonly parameters: readonly ApiParameter[];
  readonly fields: readonly ApiField[];
  readonly body?: { readonly types: readonly string[]; readonly shape: z.ZodType };
  readonly answers: readonly ApiAnswer[];
}

/** The whole API: what can be called, and the name under which each shape is described once. */
export interface PublicApi {
  readonly operations: readonly ApiOperation[];
  readonly shapes: Readonly<Record<string, z.ZodType>>;
}

/** Sample values of free-text parameters name records of the example: an instance without it leaves them out. */
export function describedApi(api: PublicApi, hasExample: boolean): PublicApi {
  if (hasExample) return api;
  const operations = api.operations.map((operation) => ({
    ...operation,
    parameters: operation.parameters.map((one) =>
      one.shape instanceof z.ZodString ? { ...one, example: '' } : one,
    ),
  }));
  return { ...api, operations };
}

type JsonSchema = Readonly<Record<string, unknown>>;

export interface OpenApiWords {
  readonly title: string;
  readonly description: string;
}

/**
 * The description of the API in OpenAPI 3.1, made of the very shapes that its answers are checked with. JSON Schema 2020-12
 * is the language of both, so that nothing is said twice.
 */
export function openApi(api: PublicApi, words: OpenApiWords, publicUrl: string, lang: Lang) {
  const named = new Map(Object.entries(api.shapes).map(([name, shape]) => [shape, name]));
  const schemaOf = (shape: z.ZodType): JsonSchema => {
    const name = named.get(shape);
    return name === undefined
      ? bare(z.toJSONSchema(shape, { override: allowNewFields }))
      : { $ref: componentAt(name) };
  };
  const paths: Record<string, Record<string, unknown>> = {};
  for (const operation of api.operations) {
    const path = paths[operation.path] ?? {};
    path[operation.method.toLowerCase()] = operationObject(operation, schemaOf, lang);
    paths[operation.path] = path;
  }
  return {
    openapi: '3.1.0',
    jsonSchemaDialect: 'https://json-schema.org/draft/2020-12/schema',
    info: {
      title: words.title,
      description: words.description,
      version: '1.0.0',
      license: {
        name: 'Licence Ouverte / Open Licence 2.0',
        url: 'https://www.etalab.gouv.fr/licence-ouverte-open-licence/',
      },
    },
    servers: [{ url: publicUrl + addressIn(lang, '/').replace(/\/$/, '') }],
    tags: Object.entries(apiTags).map(([name, said]) => ({ name, description: said[lang] })),
    paths,
    components: { schemas: components(api), securitySchemes: { token: { type: 'http', scheme: 'bearer' } } },
  };
}

function componentAt(name: string): string {
  return `#/components/schemas/${name}`;
}

/** Every named shape, each referring to the others by name. */
function components(api: PublicApi): Readonly<Record<string, JsonSchema>> {
  const registry = z.registry<{ id: string }>();
  for (const [id, shape] of Object.entries(api.shapes)) registry.add(shape, { id });
  const { schemas } = z.toJSONSchema(registry, { uri: componentAt, override: allowNewFields });
  return Object.fromEntries(
    Object.keys(api.shapes).map((name) => [name, bare(present(schemas[name], `no schema for ${name}`))]),
  );
}

/** A later release may add fields to an answer, and a validating client must accept them. Only a strict object forbids others. */
function allowNewFields({
  zodSchema,
  jsonSchema,
}: {
  zodSchema: unknown;
  jsonSchema: z.core.JSONSchema.BaseSchema;
}): void {
  if (zodSchema instanceof z.ZodObject && zodSchema.def.catchall === undefined)
    delete jsonSchema.additionalProperties;
}

/** Without what places a schema in a file of its own. */
function bare(schema: object): JsonSchema {
  return Object.fromEntries(
    Object.entries(schema).filter(([key]) => key !== '$schema' && key !== '$id' && !key.startsWith('~')),
  );
}

const securities = { none: [], optional: [{ token: [] }, {}], required: [{ token: [] }] } as const;

function operationObject(
  operation: ApiOperation,
  schemaOf: (shape: z.ZodType) => JsonSchema,
  lang: Lang,
): JsonSchema {
  const { id, tag, title, description, token, parameters, fields, body, answers } = operation;
  return {
    operationId: id,
    tags: [tag],
    summary: title[lang],
    ...(description && { description: description[lang] }),
    security: securities[token ?? 'none'],
    ...(parameters.length > 0 && {
      parameters: parameters.map((one) => ({
        name: one.name,
        in: one.in,
        required: one.in === 'path',
        description: one.said[lang],
        schema: schemaOf(one.shape),
        ...(one.example !== '' && { example: exampleOf(one) }),
      })),
    }),
    ...(fields.length > 0 && { requestBody: formOf(operation, schemaOf, lang) }),
    ...(body && {
      requestBody: {
        required: true,
        content: Object.fromEntries(body.types.map((type) => [type, { schema: schemaOf(body.shape) }])),
      },
    }),
    responses: responsesOf(answers, schemaOf, lang),
  };
}

function exampleOf({ shape, example }: ApiParameter): string | number {
  return shape instanceof z.ZodNumber ? Number(example) : example;
}

function formOf(
  { fields }: ApiOperation,
  schemaOf: (shape: z.ZodType) => JsonSchema,
  lang: Lang,
): JsonSchema {
  return {
    required: true,
    content: {
      'application/x-www-form-urlencoded': {
        schema: {
          type: 'object',
          properties: Object.fromEntries(
            fields.map((field) => [field.name, { ...schemaOf(field.shape), description: field.said[lang] }]),
          ),
        },
        // The text of each field is JSON.
        encoding: Object.fromEntries(
          fields.map((field) => [field.name, { contentType: 'application/json' }]),
        ),
      },
    },
  };
}

function responsesOf(
  answers: readonly ApiAnswer[],
  schemaOf: (shape: z.ZodType) => JsonSchema,
  lang: Lang,
): JsonSchema {
  const responses: Record<string, JsonSchema & { content?: JsonSchema }> = {};
  for (const { status, said, headers, type, shape } of answers) {
    const otherTypes = responses[status]?.content;
    responses[status] = {
      description: said[lang],
      ...(headers?.length && {
        headers: Object.fromEntries(headers.map((name) => [name, { schema: { type: 'string' } }])),
      }),
      ...(type !== null && {
        content: { ...otherTypes, [type]: shape === null ? {} : { schema: schemaOf(shape) } },
      }),
    };
  }
  return responses;
}
