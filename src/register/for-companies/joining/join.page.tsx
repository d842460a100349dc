import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, present } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import { privacyNote } from '#kit/fields/privacy-note.tsx';
import type { Choice } from '#kit/forms/fields.tsx';
import { frameWords } from '#kit/http/messages.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import { MailNotice } from '#people/parts.tsx';
import { companyHomePath } from '#register/community/companies/company.rules.ts';
import { joinPath } from '#register/community/companies/settings.rules.ts';
import { consentNote, subscribe, subscriberFields } from '#register/community/subscribers/form.page.tsx';
import { subscribeWords } from '#register/community/subscribers/messages.ts';
import { readSubscribeSettings } from '#register/community/subscribers/queries.ts';
import type { SubscribeSettings } from '#register/community/subscribers/rules.ts';
import { withPitchInItsLanguage } from '../own-page/pitch.rules.ts';
import { receiptMail, sentText } from '../submissions/form.page.tsx';
import { submissionRefusals } from '../submissions/messages.ts';
import { joiningWords as w, wishWords } from './messages.ts';
import {
  askedKeys,
  chosenRate,
  type Joining,
  loadJoining,
  profileFields,
  sendRequest,
} from './public.page.tsx';

type Wish = keyof typeof wishWords;

interface Offers extends Joining {
  /** Those that the team has opened. */
  readonly wishes: readonly Wish[];
  readonly subscribing: SubscribeSettings;
}

async function loadOffers(visit: Visit): Promise<Offers> {
  const joining = await loadJoining(visit, [...askedKeys, `summary_${visit.lang}`]);
  const open = { membership: joining.isOpen, listing: true, news: Boolean(visit.site.subscribePath) };
  const wishes = (['membership', 'listing', 'news'] as const).filter((wish) => open[wish]);
  return { ...joining, wishes, subscribing: await readSubscribeSettings(visit.ctx) };
}

function describe(wish: Wish, lang: Lang): Choice {
  return { value: wish, ...inLang(wishWords[wish], lang) };
}

const forCompany = ['membership', 'listing'];

/** One form for the three ways of joining. The first answer decides which questions follow. */
export const joinPage: ActScreens = fieldScreens({
  load: loadOffers,
  fields: (visit: Visit, offers: Offers) => ({
    wish: ask.one(w.wish, offers.wishes, describe, { kind: 'radio' }),
    company: profileFields(visit, offers).when('wish', forCompany),
    rate: chosenRate(offers).when('wish', ['membership']).askedIf(offers.isOpen),
    author: ask.text(w.author, { autocomplete: 'name' }).when('wish', forCompany),
    email: ask.email(w.email),
    subscriber: subscriberFields(offers.subscribing)
      .when('wish', ['news'])
      .askedIf(offers.wishes.includes('news')),
    privacy: ask.note('', privacyNote(visit, w.privacy[visit.lang])).shownWhen('wish', forCompany),
    consent: consentNote(visit).shownWhen('wish', ['news']).askedIf(offers.wishes.includes('news')),
  }),
  page: (visit, { wishes, rates, isOpen }) => {
    const { lang, url, site } = visit;
    const sent = url.searchParams.get('envoi');
    const outcome = sent === 'news' ? subscribeWords.checkMail[lang] : sentText(visit);
    return {
      title: frameWords.join[lang],
      crumbs: [{ path: '/', label: site.identity.name }],
      sent: sent === null ? null : outcome,
      values: {
        wish: wishes.find((one) => one === url.searchParams.get('souhait')) ?? wishes[0],
        rate: rates.length === 1 ? rates[0] : null,
      },
      data: { join: '' },
      button: w.send[lang],
      after:
        sent === null
          ? isOpen && (
              <p>
                <a href={visit.href(companyHomePath)}>{w.signIn[lang]}</a>
              </p>
            )
          : site.mail === 'outbox' && <MailNotice visit={visit} forCompany />,
    };
  },
  act: async (visit, { year }, { values: { wish, company, rate, author, email, subscriber }, key }) => {
    const done = subscriber
      ? await subscribe(visit, email, subscriber, key)
      : await sendRequest(
          visit,
          {
            name: present(author, 'a company has an author'),
            email,
            values: withPitchInItsLanguage(present(company, 'any other wish is a company’s'), {}),
            membership: wish === 'membership' ? { year, rate } : undefined,
          },
          key,
        );
    return done.ok ? ok(wish) : done;
  },
  mails: receiptMail,
  refusals: submissionRefusals,
  next: (wish) => `${joinPath}?envoi=${wish}`,
});
