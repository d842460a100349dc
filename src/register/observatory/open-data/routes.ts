import { withEarlyStart } from '#kit/http/early-start.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import type { Route } from '#kit/http/route.ts';
import { at, everybody, form, those } from '#kit/http/route-line.ts';
import { publicationPermissions } from '#register/actors/core/permissions.ts';
import {
  fileStarts,
  showActorsCsv,
  showActorsGeoJson,
  showActorsJson,
  showActorsParquet,
  showActorsReadme,
  showActorsSchema,
  showFiguresCsv,
  showFiguresJson,
  showFiguresSchema,
  showRelationsCsv,
  showRelationsJson,
  showRelationsParquet,
  showRelationsSchema,
} from './files.page.ts';
import {
  downloadVersionFile,
  publication,
  showRegisterData,
  showVersion,
  versionWithdrawal,
} from './versions.page.tsx';

const steady = { steady: true } as const;
/** These read all their rows before they answer. */
const inTurn = createQueue();
const actorsJson = withEarlyStart(fileStarts.actorsJson, inTurn(showActorsJson));
const actorsGeoJson = withEarlyStart(fileStarts.actorsGeoJson, inTurn(showActorsGeoJson));
const figuresJson = withEarlyStart(fileStarts.otherJson, inTurn(showFiguresJson));
const relationsJson = withEarlyStart(fileStarts.otherJson, inTurn(showRelationsJson));
const publish = those(publicationPermissions, 'register.publish');

export const openDataRoutes: readonly Route[] = [
  at('GET', '/acteurs/chiffres.csv', everybody(), showFiguresCsv, steady),
  at('GET', '/acteurs/chiffres.json', everybody(), figuresJson, { ...steady, job: true }),
  at('GET', '/acteurs/chiffres.schema.json', everybody(), showFiguresSchema, steady),
  at('GET', '/acteurs.geojson', everybody(), actorsGeoJson, steady),
  at('GET', '/acteurs.parquet', everybody(), showActorsParquet, steady),
  at('GET', '/acteurs.schema.json', everybody(), showActorsSchema, steady),
  at('GET', '/relations.json', everybody(), relationsJson, { ...steady, job: true }),
  at('GET', '/relations.parquet', everybody(), showRelationsParquet, steady),
  at('GET', '/relations.schema.json', everybody(), showRelationsSchema, steady),
  at('GET', '/donnees/registre', everybody(), showRegisterData, steady),
  at('POST', '/donnees/registre', publish, publication.postOn(showRegisterData), { job: true }),
  at('GET', '/donnees/registre/:number', everybody(), showVersion, steady),
  ...form('/donnees/registre/:number/retrait', publish, versionWithdrawal),
  at('GET', '/donnees/registre/:number/:file', everybody(), downloadVersionFile),
  at('GET', '/acteurs.csv', everybody(), showActorsCsv, steady),
  at('GET', '/acteurs.json', everybody(), actorsJson, { ...steady, job: true }),
  at('GET', '/acteurs-lisezmoi.txt', everybody(), withEarlyStart(fileStarts.readme, showActorsReadme)),
  at('GET', '/relations.csv', everybody(), showRelationsCsv, steady),
];
