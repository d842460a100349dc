// The forms that confirm the company's page, and that ask to leave the directory.
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { claimWords } from '#register/actors/updates/claims.messages.ts';
import { reasonMax } from '#register/actors/updates/corrections.rules.ts';
import { companyPath } from '#register/community/companies/company.rules.ts';
import { loadOwnPage, type OwnPage } from './forms.page.ts';
import { sendListingRequest } from './listing.actions.ts';
import { ownPageWords as w } from './messages.ts';
import type { ListingRequest } from './queries.ts';
import { ownPageTab } from './rules.ts';

const texts = {
  confirms: { intro: claimWords.exactText, send: claimWords.exact, cancel: w.cancelConfirmation },
  withdraws: { intro: w.leavingLead, send: claimWords.withdraw, cancel: w.cancelLeaving },
} as const;

function listingForm(kind: ListingRequest['kind']): DeclaredForm<OwnPage> {
  const isWaiting = (page: OwnPage): boolean => page.listingRequests.some((one) => one.kind === kind);
  const { intro, send, cancel } = texts[kind];
  return fieldForm({
    load: async (visit: Visit): Promise<OwnPage> => {
      const page = await loadOwnPage(visit);
      return found(kind === 'confirms' || page.visit.company.reader.isManager ? page : null);
    },
    fields: (_: Visit, page: OwnPage) => ({
      reason: ask
        .long(claimWords.withdrawReason, { lines: 2, max: reasonMax })
        .or('')
        .askedIf(kind === 'withdraws' && !isWaiting(page)),
      cancel: ask.hidden(),
    }),
    form: ({ lang }, page) => ({
      path: companyPath(page.visit.company, ownPageTab),
      intro: (isWaiting(page) ? w.waitingState : intro)[lang],
      hidden: { act: kind, cancel: isWaiting(page) ? 'yes' : '' },
      button: { label: (isWaiting(page) ? cancel : send)[lang], kind: 'secondary' },
    }),
    act: (_, { visit }, { values, key }) =>
      sendListingRequest(visit, { kind, reason: values.reason, cancels: values.cancel === 'yes' }, key),
    refusals: {},
    back: (_, { visit }) => companyPath(visit.company, ownPageTab),
  });
}

export const confirmationForm: DeclaredForm<OwnPage> = listingForm('confirms');
export const leavingForm: DeclaredForm<OwnPage> = listingForm('withdraws');
