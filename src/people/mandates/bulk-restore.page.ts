import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import { bulkForm } from '#kit/lists/bulk-form.tsx';
import { selectedRows } from '#kit/lists/rows.ts';
import { mayKeepMandate } from '../core/permissions.ts';
import { isRestorable, restoreEachMandate } from './bulk-restore.actions.ts';
import { isKept as isKeptUnderAnyRole, mandatesList } from './list.page.tsx';
import { listMandates, type MandateHeld } from './mandates.queries.ts';
import { mandateRefusals, mandateWords, restoreRefusals } from './messages.ts';

/** /mandats/selection/retablissement */
export const bulkRestoreForm: ActScreens = bulkForm<MandateHeld>({
  load: async (visit) => {
    const { ctx, viewer } = visit;
    const w = inLang(mandateWords, visit.lang);
    const list = await mandatesList(visit);
    const isKept = (row: MandateHeld): boolean => mayKeepMandate(viewer, row.role, row.organisationId);
    const selected = await selectedRows(visit, list);
    const keepsNone = selected.length > 0 && !selected.some(isKept);
    const otherRoleKeepsSome = selected.some((row) => isKeptUnderAnyRole(visit, row));
    // The request is then tried under the person's other roles.
    if (keepsNone && (otherRoleKeepsSome || visit.request.method === 'POST')) throw new Stop('FORBIDDEN');
    const byPerson = Map.groupBy(await listMandates(ctx, null), (row) => row.personId);
    const today = civilDay(ctx.now());
    return {
      list,
      applies: (row) => isKept(row) && isRestorable(viewer, row, byPerson.get(row.personId) ?? [], today),
      page: {
        title: w.restoreSelected,
        lead: w.restoreLead,
        intro: w.restoreAccess,
        questions: [{ kind: 'day', name: 'ends', label: w.ends, hint: w.endsHint, optional: true }],
      },
      act: (posted, rows, { form }) =>
        restoreEachMandate(posted.ctx, posted.viewer, rows, form.text('ends') || null),
    };
  },
  refusals: { ...mandateRefusals, ...restoreRefusals },
  faultFields: { END_INVALID: 'ends', END_BEFORE_START: 'ends' },
});
