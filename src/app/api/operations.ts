import { z } from 'zod';
import { saidShape } from '#kit/api/shapes.ts';
import { labelsShape } from '#label/model/label-on.rules.ts';
import * as council from '#opendata/council-schemas.rules.ts';
import { figureShape, figuresShape } from '#opendata/figure-schemas.rules.ts';
import type { ApiOperation, PublicApi } from '#opendata/public.ts';
import { suggestionsShape } from '#register/actors/search/suggestions-schema.rules.ts';
import * as register from '#register/observatory/open-data/api-schemas.rules.ts';
import * as reconciliation from '#register/observatory/reconciliation/protocol.rules.ts';
import { foundUnitsShape } from '#sirene/directory/json.rules.ts';
import { championsOperations } from './champions.ts';
import { councilOperations } from './council.ts';
import { withCommonErrors } from './errors.ts';
import { fundingOperations } from './funding.ts';
import { labelOperations } from './label.ts';
import { networkOperations } from './network.ts';
import { proofOperations } from './proof.ts';
import { batchAnswerShape, reconciliationOperations, serviceAnswerShape } from './reconciliation.ts';
import { registerOperations, searchOperations } from './register.ts';
import { resultOperations } from './results.ts';
import { oembedOperation } from './site.ts';
import { versionOne } from './v1/operations.ts';

const itself: ApiOperation = {
  id: 'openApi',
  tag: 'description',
  method: 'GET',
  route: '/api/openapi.json',
  path: '/api/openapi.json',
  title: { fr: 'La description de l’API, en OpenAPI 3.1', en: 'The API description, in OpenAPI 3.1' },
  parameters: [],
  fields: [],
  answers: [
    {
      status: 200,
      said: { fr: 'La description de l’API', en: 'The API description' },
      type: 'application/json',
      shape: z.looseObject({ openapi: z.literal('3.1.0') }),
    },
  ],
};

const otherFiles: ApiOperation = {
  ...itself,
  id: 'otherFiles',
  route: '/donnees/autres.json',
  path: '/donnees/autres.json',
  title: {
    fr: 'Les fichiers des autres territoires et assemblées',
    en: 'Files for the other territories and assemblies',
  },
  answers: [
    {
      status: 200,
      said: { fr: 'La liste des fichiers', en: 'The list of files' },
      type: 'application/json',
      shape: z.object({
        files: z.array(
          z.object({
            dataset: z.string(),
            organisation: z.string(),
            address: z.string(),
            file: z.string(),
            lists: z.literal('files').optional(),
          }),
        ),
      }),
    },
  ],
};

const siteOperations: readonly ApiOperation[] = [
  ...registerOperations,
  ...searchOperations,
  ...reconciliationOperations,
  ...championsOperations,
  ...labelOperations,
  ...councilOperations,
  ...fundingOperations,
  ...proofOperations,
  ...networkOperations,
  ...resultOperations,
  oembedOperation,
  otherFiles,
  itself,
];

/** The whole public API: one list for its description, its page and its tests. */
export const publicApi: PublicApi = {
  operations: [...versionOne.operations, ...siteOperations.map(withCommonErrors)],
  shapes: {
    Actors: register.actorsShape,
    ActorsGeoJson: register.actorsGeoJsonShape,
    ActorsMap: register.actorsMapShape,
    ActorProfile: register.profileShape,
    ActorFigures: register.figuresShape,
    Actor: register.actorShape,
    Relations: register.relationsShape,
    Relation: register.relationShape,
    Source: register.sourceShape,
    Said: saidShape,
    TableSchema: register.tableSchemaShape,
    DataPackage: register.dataPackageShape,
    Manifest: reconciliation.manifestShape,
    ServiceAnswer: serviceAnswerShape,
    BatchAnswer: batchAnswerShape,
    QueryBatch: reconciliation.queryBatchShape,
    Query: reconciliation.queryShape,
    ResultBatch: reconciliation.resultBatchShape,
    Candidate: reconciliation.candidateShape,
    ExtendQuery: reconciliation.extendQueryShape,
    ExtendAnswer: reconciliation.extendAnswerShape,
    SuggestedEntities: reconciliation.suggestEntityShape,
    SuggestedProperties: reconciliation.suggestPropertyShape,
    SuggestedTypes: reconciliation.suggestTypeShape,
    ProposedProperties: reconciliation.proposeShape,
    Refusal: reconciliation.refusalShape,
    Figures: figuresShape,
    Suggestions: suggestionsShape,
    FoundUnits: foundUnitsShape,
    Figure: figureShape,
    Labels: labelsShape,
    Deliberations: council.deliberationsShape,
    Deliberation: council.deliberationShape,
    Formats: council.formatsShape,
    Popolo: council.popoloShape,
    VoteEvent: council.ocdShape,
    VoteEvents: council.ocdsShape,
    SittingVotes: council.votesShape,
    FrozenAgenda: council.agendaShape,
    ...versionOne.shapes,
  },
};
