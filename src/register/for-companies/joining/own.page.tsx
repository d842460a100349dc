import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { type CompanyVisit, companyPath } from '#register/community/companies/company.rules.ts';
import type { CompanyFrame } from '#register/community/companies/frame.page.ts';
import { companyVisit } from '#register/community/companies/reader.queries.ts';
import { toDuesContacts } from '#register/community/memberships/mailed.component.ts';
import { memberRefusals, memberWords } from '#register/community/memberships/messages.ts';
import {
  balanceText,
  membershipTab,
  offerKey,
  priceText,
} from '#register/community/memberships/offer.rules.ts';
import { hasAmountDue } from '#register/community/memberships/payment-request.rules.ts';
import { duesDownload } from '#register/community/memberships/receipt.page.ts';
import { earnsReceipt } from '#register/community/memberships/receipt.rules.ts';
import { owesDues } from '#register/community/memberships/rules.ts';
import { cancelMembership, joinOrRenew, requestReceipt } from './actions.ts';
import { joiningRefusals, joiningWords } from './messages.ts';
import { type OwnMembership, type OwnMemberships, readOwnMemberships } from './queries.ts';
import { rateField } from './rate.component.ts';

export interface MembershipPage extends OwnMemberships {
  readonly visit: CompanyVisit;
  /** Of the membership that a button is about. */
  readonly id: string;
}

export async function loadMemberships(request: Visit): Promise<MembershipPage> {
  const visit = await companyVisit(request);
  return {
    ...(await readOwnMemberships(visit.ctx, visit.company)),
    visit,
    id: await hiddenField(visit, 'membership'),
  };
}

async function loadAsManager(request: Visit): Promise<MembershipPage> {
  const page = await loadMemberships(request);
  return found(page.visit.company.reader.isManager ? page : null);
}

const refusals = { ...joiningRefusals, ALREADY_MEMBER: memberRefusals.ALREADY_MEMBER };
const pathOf = (_: Visit, { visit }: MembershipPage): string => companyPath(visit.company, membershipTab);

export const joinForm: DeclaredForm<MembershipPage> = fieldForm({
  load: loadAsManager,
  fields: (_: Visit, { settings: { rates }, offer }: MembershipPage) => ({
    seen: ask.hidden(),
    rate: rateField(rates)
      .ifBlank(null)
      .check((rate) => rate === null && offer?.price === null && 'REQUIRED')
      .askedIf(rates.length > 1),
  }),
  form: (visit, page) => {
    const { offer, settings } = page;
    return {
      path: pathOf(visit, page),
      values: { rate: settings.rates.find((one) => one.category === offer?.price?.category) },
      hidden: { act: 'join', seen: offer ? offerKey(offer, settings) : '' },
      button: joiningWords[offer?.isRenewal ? 'renew' : 'join'][visit.lang],
    };
  },
  mails: (_, { visit }) => toDuesContacts(visit.ctx, [visit.company.id]),
  act: (_, { visit }, { values: { seen, rate }, once }) =>
    joinOrRenew(visit, { seen, rate: rate?.category ?? null }, once),
  refusals,
  back: pathOf,
});

export const cancelForm: DeclaredForm<MembershipPage> = fieldForm({
  load: loadAsManager,
  form: (visit, page) => ({
    path: pathOf(visit, page),
    hidden: { act: 'cancel', membership: page.id },
    button: { label: joiningWords.cancel[visit.lang], kind: 'quiet' },
  }),
  mails: (_, { visit }) => toDuesContacts(visit.ctx, [visit.company.id]),
  act: (_, { visit, id }, { once }) => cancelMembership(visit, id, once),
  refusals,
  back: pathOf,
});

export const receiptForm: DeclaredForm<MembershipPage> = fieldForm({
  load: loadMemberships,
  form: (visit, page) => ({
    path: pathOf(visit, page),
    hidden: { act: 'receipt', membership: page.id },
    button: { label: joiningWords.getReceipt[visit.lang], kind: 'secondary' },
  }),
  act: (_, { visit, id }, { once }) => requestReceipt(visit, id, once),
  refusals,
  back: pathOf,
});

/** GET /mon-entreprise/adhesion/recu?adhesion= */
export const showOwnReceipt: Screen = async (request) => {
  const { visit, held } = await loadMemberships(request);
  return duesDownload(visit, found(held.find(({ id }) => id === visit.url.searchParams.get('adhesion'))));
};

function Row({ page, membership }: { page: MembershipPage; membership: OwnMembership }): VNode {
  const { visit, settings } = page;
  const { lang, company } = visit;
  const w = inLang(joiningWords, lang);
  const { id, year, paid, partPaidCents, hasReceipt, isCancellable } = membership;
  const isDue = owesDues(membership);
  const status = paid ? w.paid : isDue && !partPaidCents && w.unpaid;
  const props = { visit, thing: { ...page, id }, about: w.membership(year) };
  const about = <span class="visually-hidden"> ({w.membership(year)})</span>;
  return (
    <li>
      <div>
        <p class="company-row-title">{w.membership(year)}</p>
        <p class="company-row-details">
          {[priceText(membership, lang), status, balanceText(membership, lang)].filter(Boolean).join(' · ')}
        </p>
      </div>
      {isDue && settings.paymentUrl && (
        <a class="button" href={settings.paymentUrl} rel="external">
          {w.pay}
          {about}
        </a>
      )}
      {hasAmountDue(membership) && (
        <a
          class="button"
          data-kind="secondary"
          href={visit.href(
            companyPath(company, `${membershipTab}/recu`, { adhesion: id, document: 'appel' }),
          )}
          download
        >
          {memberWords.request[lang]}
          {about}
        </a>
      )}
      {isCancellable && company.reader.isManager && <cancelForm.Form {...props} />}
      {hasReceipt ? (
        <a
          class="button"
          data-kind="secondary"
          href={visit.href(companyPath(company, `${membershipTab}/recu`, { adhesion: id }))}
          download
        >
          {w.receipt}
          {about}
        </a>
      ) : (
        earnsReceipt(membership) && <receiptForm.Form {...props} />
      )}
    </li>
  );
}

/** /mon-entreprise/adhesion */
export function drawMemberships(frame: CompanyFrame, page: MembershipPage): Promise<Response> {
  const { visit, held, offer, settings } = page;
  const { lang, company } = visit;
  const w = inLang(joiningWords, lang);
  return frame(visit, {
    title: w.title,
    body: (
      <>
        {offer && (
          <section class="stack" aria-labelledby="membership-offer">
            <h2 id="membership-offer">{w.membership(offer.year)}</h2>
            {offer.price && settings.rates.length < 2 && <p>{priceText(offer.price, lang)}</p>}
            {company.reader.isManager ? <joinForm.Form visit={visit} thing={page} /> : <p>{w.askManager}</p>}
          </section>
        )}
        <section class="stack" aria-labelledby="memberships">
          <h2 id="memberships">{w.held}</h2>
          {held.length === 0 ? (
            <p class="muted">{w.none}</p>
          ) : (
            <ul class="company-rows">
              {held.map((one) => (
                <Row key={one.id} page={page} membership={one} />
              ))}
            </ul>
          )}
          {held.some((one) => !one.paid && one.duesCents && !one.hasReceipt && !earnsReceipt(one)) && (
            <p class="muted">{w.receiptLater}</p>
          )}
          {settings.joining === 'closed' && <p class="muted">{w.askTeam(company.territory.name)}</p>}
        </section>
      </>
    ),
  });
}
