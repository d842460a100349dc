import type { VNode } from 'preact';
import { contactHref } from '#kit/base/contact-link.ts';
import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { MailStatusNote } from '#people/parts.tsx';
import { hashedAddress, type MailStatus, mailStatusesOf, readAddressQuestions } from '#people/public.ts';
import { addressQuestionWords } from '#register/community/contacts/address-questions.messages.ts';
import { isTeam } from '#register/community/contacts/forms.page.tsx';
import { contactWords } from '#register/community/contacts/messages.ts';
import { addressQuestionsPath, personPath, personsPath } from '#register/community/contacts/paths.rules.ts';
import type { Contact } from '#register/community/contacts/queries.ts';
import { setMailStatus } from './actions.ts';
import { contactsById, readDues, readPersonMail } from './card.queries.ts';
import { ConsentLine, Tags } from './consent.component.tsx';
import { editWords } from './edit.messages.ts';
import { PersonFigures, PersonHistory } from './history.component.tsx';
import { readPeople } from './list.queries.ts';
import type { ListedPerson } from './list.rules.ts';
import { personWords, statusRefusals } from './messages.ts';
import { type Registrants, readPerson } from './queries.ts';
import type { PersonRow } from './rules.ts';
import { statusFields } from './status-forms.page.ts';

interface Person {
  readonly rows: readonly PersonRow[];
  readonly email: string | null;
  readonly status: MailStatus | undefined;
}

async function loadPerson(visit: Visit, registrants: Registrants): Promise<Person> {
  const rows = isTeam(visit) ? await readPerson(visit.ctx, registrants, visit.params['id'] ?? '') : [];
  const { email } = found(rows[0]);
  return { rows, email, status: (await mailStatusesOf(visit.ctx, [email])).get(email ?? '') };
}

function statusForm(registrants: Registrants): DeclaredForm<Person> {
  return fieldForm({
    load: (visit) => loadPerson(visit, registrants),
    fields: statusFields,
    form: ({ lang, path }) => ({
      path,
      folded: contactWords.mailStatus[lang],
      values: { status: 'objected' as const },
      button: contactWords.save[lang],
    }),
    act: ({ ctx }, { email, status }, { values }) => {
      const isCorrection = values.since !== null && values.status === status?.status;
      return setMailStatus(ctx, [hashedAddress(found(email))], { ...values, source: 'team', isCorrection });
    },
    refusals: statusRefusals,
    back: ({ path }) => path,
  });
}

/** /territoire/personnes/:id, where the id is that of any of the person's records. */
export function personCard(registrants: Registrants): ActScreens {
  const form = statusForm(registrants);
  const show: Screen = async (visit) => {
    const { ctx, lang } = visit;
    const w = inLang(personWords, lang);
    const person = await loadPerson(visit, registrants);
    const { rows, email, status } = person;
    const ids = rows.map((row) => row.id);
    const contacts = await contactsById(ctx, ids);
    const [listed] = email === null ? [] : await readPeople(ctx, registrants, [email]);
    const actorIds = contacts.map((one) => one.actorId);
    const history = {
      visit,
      dues: hasArea(ctx, 'members') ? await readDues(ctx, ids, actorIds) : [],
      events: await registrants.eventsOf(ctx, ids),
      mail: email === null ? [] : await readPersonMail(ctx, email),
    };
    const organisation = contacts[0]?.actorName ?? rows.find((row) => row.organisation)?.organisation;
    const mailto = email !== null && status?.status !== 'dead' && contactHref('email', email);
    return page(visit, {
      title: rows.find((row) => row.name)?.name ?? email ?? w.unnamed,
      heading: { lead: [contacts[0]?.jobTitle, organisation].filter(Boolean).join(' · ') },
      crumbs: [{ path: personsPath, label: w.title }],
      actions: [
        listed && { path: `${personPath(listed.id)}/modifier`, label: editWords.edit[lang], icon: 'edit' },
        mailto ? (
          <a key="write" class="button" href={mailto}>
            {w.write}
          </a>
        ) : null,
      ],
      body: (
        <>
          <PersonFigures {...history} />
          <Organisations visit={visit} contacts={contacts} />
          <PersonHistory {...history} />
        </>
      ),
      side: (
        <>
          {await properties(visit, person, listed)}
          {email !== null && (
            <Card id="mailings" title={w.mailings}>
              {listed && <ConsentLine visit={visit} person={listed} />}
              <MailStatusNote lang={lang} status={status} />
              {!status && (
                <p>
                  {w.allowed} {rows.every((row) => row.kind === 'registrant') && w.onlyRegistrant}
                </p>
              )}
              {status?.status === 'unsubscribed' ? (
                <p>{w.ownChoice}</p>
              ) : (
                <form.Form visit={visit} thing={person} />
              )}
            </Card>
          )}
        </>
      ),
    });
  };
  return { upload: false, show, post: form.postOn(show) };
}

async function properties(
  visit: Visit,
  { rows, email }: Person,
  listed: ListedPerson | undefined,
): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(personWords, lang);
  const isAskedAbout = email !== null && (await readAddressQuestions(ctx)).some((one) => one.email === email);
  const kinds = [...new Set(rows.map((row) => w[row.kind]))];
  return (
    <Card>
      {email !== null && (
        <p>
          <a href={contactHref('email', email) ?? undefined}>{email}</a>
        </p>
      )}
      <PropertyList properties={[{ term: w.knownAs, value: kinds.join(', ') }]} />
      {listed && <Tags visit={visit} person={listed} />}
      {isAskedAbout && (
        <p>
          <a href={visit.href(addressQuestionsPath)}>{addressQuestionWords.open[lang]}</a>
        </p>
      )}
    </Card>
  );
}

function Organisations({ visit, contacts }: { visit: Visit; contacts: readonly Contact[] }): VNode | null {
  const { lang, href } = visit;
  if (contacts.length === 0) return null;
  const rows = contacts.map(({ id, slug, actorName, isListed, jobTitle, phone }) => ({
    picture: <Icon name="building" />,
    text: actorName,
    href: isListed ? href(`/acteurs/${slug}`) : undefined,
    detail: [jobTitle, phone].filter(Boolean).join(' · '),
    end: (
      <>
        {isListed && <a href={href(`/acteurs/${slug}/contacts/${id}`)}>{contactWords.editContact[lang]}</a>}{' '}
        <a href={href(`${personPath(id)}/organisation`)}>{editWords.move[lang]}</a>
      </>
    ),
  }));
  return (
    <Card id="organisations" title={personWords.organisations[lang]}>
      <CardRows rows={rows} />
    </Card>
  );
}
