import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { plainSaid, plainText } from '../core/fields.component.ts';
import type { Contacts } from '../core/legal.rules.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { saveLegalSetting } from './actions.ts';
import { administers, MailLink, MissingFacts, NoContact } from './contact.component.tsx';
import { formFrame } from './form-frame.component.tsx';
import { legalWords, contactWords as w } from './messages.ts';
import { readLegal } from './queries.ts';
import { legalPaths, securityText } from './rules.ts';

const contactFields: FormField<Contacts> = ask.group<Contacts>({
  organisation: plainText(w.organisation),
  sector: ask.choice(
    w.sector,
    { public: w.public, private: w.private },
    { kind: 'radio', hint: w.sectorHint },
  ),
  address: plainText(w.address),
  email: ask.email(w.email),
  phone: ask.phone(w.phone).optional(),
  director: plainText(w.director).optional(),
  dpoEmail: ask.email(w.dpoEmail).optional(),
  ...ask.section(
    w.otherEmails,
    {
      accessibilityEmail: ask.email(w.accessibilityEmail).optional(),
      securityEmail: ask.email(w.securityEmail).optional(),
    },
    { folded: true, hint: w.otherEmailsHint },
  ),
  ...ask.section(w.providers, {
    host: plainText(w.host, { hint: w.hostHint, max: 300 }).optional(),
    processors: plainSaid(w.processors, { hint: w.processorsHint, max: 1000 }).optional(),
    transfers: plainSaid(w.transfers, { hint: w.transfersHint, max: 1000 }).optional(),
  }),
});

export const contactsForm: ActScreens = fieldScreens({
  load: ({ ctx }) => readLegal(ctx),
  fields: contactFields,
  page: (visit, legal) => ({
    ...formFrame(visit, 'contacts'),
    lead: w.lead[visit.lang],
    before: legal.contacts && <MissingFacts visit={visit} legal={legal} />,
    saved: legal.contacts ?? {},
  }),
  act: ({ ctx }, _, { values }) => saveLegalSetting(ctx, 'contacts', values),
  refusals: siteRefusals,
  next: () => legalPaths.contacts,
});

/** GET /contact */
export const showContact: Screen = async (visit) => {
  const { lang } = visit;
  const legal = await readLegal(visit.ctx);
  const { contacts } = legal;
  return page(visit, {
    title: frameWords.contact[lang],
    layout: 'banner page',
    heading: { lead: contacts && <span lang="fr">{contacts.organisation}</span> },
    actions: administers(visit) ? [{ path: legalPaths.contacts, label: legalWords.edit[lang] }] : [],
    body: contacts ? (
      <dl class="site-cards">
        {(['address', 'phone'] as const).map(
          (key) =>
            contacts[key] && (
              <Fact key={key} term={w[key][lang]}>
                <span lang="fr">{contacts[key]}</span>
              </Fact>
            ),
        )}
        {(['email', 'dpoEmail', 'accessibilityEmail', 'securityEmail'] as const).map(
          (key) =>
            contacts[key] && (
              <Fact key={key} term={w[key][lang]}>
                <MailLink email={contacts[key]} />
              </Fact>
            ),
        )}
      </dl>
    ) : (
      <>
        <MissingFacts visit={visit} legal={legal} page="contact" />
        <NoContact visit={visit} />
      </>
    ),
  });
};

/** GET /.well-known/security.txt. The file must give a contact, so it is not found until there is one. */
export const showSecurityText: Screen = async ({ ctx, site }) => {
  const contacts = found((await readLegal(ctx)).contacts);
  return new Response(securityText(contacts, site.publicUrl, civilDay(ctx.now())), {
    headers: { 'content-type': 'text/plain; charset=utf-8' },
  });
};
