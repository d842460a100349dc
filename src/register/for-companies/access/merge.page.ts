import { nameWithAddress } from '#kit/base/email.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { mergeAccessWords } from '#register/actors/duplicates/access.messages.ts';
import type { AccessAsSent } from '#register/actors/duplicates/forms.page.tsx';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { reviewMergeAccess, settleMergeAccess } from './merge.actions.ts';
import { readUnreviewedAccess, type UnreviewedAccess } from './merge.queries.ts';

export const accessReviewPath = '/territoire/acces-a-verifier';

export const accessAsSent: AccessAsSent = settleMergeAccess;

export const accessReviewForm: ActScreens = fieldScreens({
  load: (visit: Visit) => readUnreviewedAccess(found(isTeam(visit) ? visit.ctx : null)),
  fields: ({ lang }: Visit, rows: UnreviewedAccess[]) => {
    const w = inLang(mergeAccessWords, lang);
    const choices = { keep: w.keep, remove: w.removeContact, later: w.later };
    return {
      answers: ask.each(rows, (row) =>
        ask
          .choice(w.question(nameWithAddress(row), row.from, row.to), choices, {
            kind: 'radio',
            hint: w[row.role],
          })
          .ifBlank('later')
          .named(`role-${row.mandateId}`),
      ),
    };
  },
  page: ({ lang }, rows) => {
    const w = inLang(mergeAccessWords, lang);
    return {
      title: w.reviewTitle,
      lead: rows.length > 0 ? w.reviewLead : undefined,
      crumbs: directoryCrumbs(lang),
      closed: rows.length === 0 ? w.nothingToReview : null,
      values: { answers: rows.map(() => 'later' as const) },
      button: w.save,
    };
  },
  act: ({ ctx, viewer }, rows, { values, once }) =>
    reviewMergeAccess(ctx, new Map(rows.map((row, rank) => [row.mandateId, values.answers[rank]])), {
      once,
      grantedBy: found(viewer.acting).id,
    }),
  refusals: {},
  next: () => accessReviewPath,
});
