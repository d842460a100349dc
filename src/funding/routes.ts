import type { Route } from '#kit/http/route.ts';
import { applicantRoutes } from './applicants/routes.ts';
import { applicationRoutes } from './applications/routes.ts';
import { auditRoutes } from './audit/routes.ts';
import { awardRoutes } from './awards/routes.ts';
import { callPageRoutes } from './call-page/routes.ts';
import { callRoutes } from './calls/routes.ts';
import { certificateRoutes } from './certificates/routes.ts';
import { committeeRoutes } from './committee/routes.ts';
import { deMinimisRoutes } from './de-minimis/routes.ts';
import { decisionRoutes } from './decisions/routes.ts';
import { grantDeskRoutes } from './desk/routes.ts';
import { envelopeRoutes } from './envelopes/routes.ts';
import { exchangeRoutes } from './exchanges/routes.ts';
import { exportRoutes } from './exports/routes.ts';
import { factRoutes } from './facts/routes.ts';
import { inKindRoutes } from './in-kind/routes.ts';
import { assessmentRoutes } from './jury/routes.ts';
import { overviewRoutes } from './overview/routes.ts';
import { pastRoutes } from './past/routes.ts';
import { paymentRoutes } from './payments/routes.ts';
import { selectionRoutes } from './selections/routes.ts';
import { startupRoutes } from './startups/routes.ts';

export const fundingRoutes: readonly Route[] = [
  ...callRoutes,
  ...applicationRoutes,
  ...callPageRoutes,
  ...applicantRoutes,
  ...exchangeRoutes,
  ...grantDeskRoutes,
  ...committeeRoutes,
  ...envelopeRoutes,
  ...paymentRoutes,
  ...startupRoutes,
  ...awardRoutes,
  ...assessmentRoutes,
  ...certificateRoutes,
  ...selectionRoutes,
  ...deMinimisRoutes,
  ...decisionRoutes,
  ...pastRoutes,
  ...inKindRoutes,
  ...exportRoutes,
  ...auditRoutes,
  ...factRoutes,
  ...overviewRoutes,
];
