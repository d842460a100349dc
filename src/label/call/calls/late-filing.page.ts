import { lateFilingScreens } from '#intake/parts.tsx';
import { lastDay } from '#kit/dates/calendar.ts';
import { found } from '#kit/http/stop.ts';
import { listOrganisations } from '#people/public.ts';
import { decideLateFiling } from './late-filing.actions.ts';
import { callKey } from './late-filing.queries.ts';
import { lastEdition } from './queries.ts';

/** /appels/:slug/depot-tardif. It offers every territory, because the office does not know who has a draft. */
export const lateFilingForm = lateFilingScreens(async ({ ctx, params }) => {
  const { slug, name, closes, content } = found(await lastEdition(ctx, params['slug'] ?? ''));
  return {
    key: callKey(slug),
    title: name,
    path: `/appels/${slug}`,
    applyPath: '/candidatures',
    lastDay: closes === null ? null : lastDay(closes),
    closesAt: content.closesAt,
    organisations: (await listOrganisations(ctx)).filter((one) => one.kind === 'territory'),
    roles: ['territory_lead', 'territory_editor'],
  };
}, decideLateFiling);
