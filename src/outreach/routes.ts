import type { Route } from '#kit/http/route.ts';
import { competitionsRoutes } from './competitions/routes.ts';
import { hubsRoutes } from './hubs/routes.ts';
import { missionSurveyRoutes } from './mission-survey/routes.ts';
import { missionsRoutes } from './missions/routes.ts';
import { overviewRoutes } from './overview/routes.ts';
import { pressKitRoutes } from './press-kit/routes.ts';
import { missingTexts } from './winners/missing-texts.page.tsx';

export const outreachRoutes: readonly Route[] = [
  ...overviewRoutes,
  ...hubsRoutes,
  ...competitionsRoutes,
  ...missionsRoutes(missingTexts),
  ...missionSurveyRoutes,
  ...pressKitRoutes,
];
