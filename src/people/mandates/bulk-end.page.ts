import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import { bulkForm } from '#kit/lists/bulk-form.tsx';
import { listWords } from '#kit/lists/messages.ts';
import { selectedRows } from '#kit/lists/rows.ts';
import { mayKeepMandate } from '../core/permissions.ts';
import { endEachMandate } from './bulk-end.actions.ts';
import { departureNotice } from './departure-notice.component.tsx';
import { isKept as isKeptUnderAnyRole, mandatesList } from './list.page.tsx';
import type { MandateHeld } from './mandates.queries.ts';
import { mandateRefusals, mandateWords } from './messages.ts';
import { seatNotice } from './seat-notice.page.tsx';

const namesShown = 10;

/** /mandats/selection/fin */
export const bulkEndForm: ActScreens = bulkForm<MandateHeld>({
  load: async (visit) => {
    const w = inLang(mandateWords, visit.lang);
    const list = await mandatesList(visit);
    const isKept = (row: MandateHeld): boolean => mayKeepMandate(visit.viewer, row.role, row.organisationId);
    const selected = await selectedRows(visit, list);
    const keepsNone = selected.length > 0 && !selected.some(isKept);
    const otherRoleKeepsSome = selected.some((row) => isKeptUnderAnyRole(visit, row));
    // The request is then tried under the person's other roles.
    if (keepsNone && (otherRoleKeepsSome || visit.request.method === 'POST')) throw new Stop('FORBIDDEN');
    const names = selected.slice(0, namesShown).map(list.name);
    if (selected.length > namesShown) names.push('…');
    const applies = (row: MandateHeld): boolean => row.state !== 'ended' && isKept(row);
    const ending = selected.filter(applies);
    return {
      list,
      applies,
      page: {
        title: w.endSelected,
        lead: keepsNone
          ? listWords.named[visit.lang](w.noneKept, names)
          : `${w.endSelectedLead} ${w.endUndo}`,
        intro: [await departureNotice(visit, ending), await seatNotice(visit, ending)],
        questions: [{ kind: 'day', name: 'day', label: w.ends, hint: w.endHint }],
        values: { day: civilDay(visit.ctx.now()) },
        button: { label: w.endSelected, kind: 'danger' },
      },
      act: ({ ctx, viewer }, rows, { form }) => endEachMandate(ctx, viewer, rows, form.text('day')),
    };
  },
  refusals: mandateRefusals,
  faultFields: { END_INVALID: 'day', END_IN_PAST: 'day', END_BEFORE_START: 'day' },
});
