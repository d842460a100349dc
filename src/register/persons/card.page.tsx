import type { VNode } from 'preact';
import { contactHref } from '#kit/base/contact-link.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { hasArea } from '#kit/context/areas.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailStatusNote } from '#people/parts.tsx';
import { hashedAddress, type MailStatus, mailStatusesOf, readAddressQuestions } from '#people/public.ts';
import { addressQuestionWords } from '../contacts/address-questions.messages.ts';
import { isTeam } from '../contacts/forms.page.tsx';
import { contactWords } from '../contacts/messages.ts';
import { addressQuestionsPath, personPath, personsPath } from '../contacts/paths.rules.ts';
import type { Contact } from '../contacts/queries.ts';
import { balanceText } from '../memberships/offer.rules.ts';
import type { Membership } from '../memberships/rules.ts';
import { membersPath } from '../memberships/rules.ts';
import { SentCopies } from '../panel/sent-copies.component.tsx';
import { setMailStatus } from './actions.ts';
import { contactsById, type PersonMail, readDues, readPersonMail } from './card.queries.ts';
import { ConsentLine, Tags } from './consent.component.tsx';
import { editWords } from './edit.messages.ts';
import { readPeople } from './list.queries.ts';
import { personWords, statusRefusals } from './messages.ts';
import { type PersonEvent, type Registrants, readPerson } from './queries.ts';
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
    return page(visit, {
      title: rows.find((row) => row.name)?.name ?? email ?? w.unnamed,
      heading: {
        lead: contacts[0]?.actorName ?? rows.find((row) => row.organisation)?.organisation ?? undefined,
      },
      crumbs: [{ path: personsPath, label: w.title }],
      actions: listed ? [{ path: `${personPath(listed.id)}/modifier`, label: editWords.edit[lang] }] : [],
      body: (
        <div class="stack">
          {email !== null && (
            <section class="stack" data-gap="small" aria-labelledby="mailings">
              <p>
                <a href={contactHref('email', email) ?? undefined}>{email}</a>
              </p>
              {(await readAddressQuestions(ctx)).some((one) => one.email === email) && (
                <p>
                  <a href={visit.href(addressQuestionsPath)}>{addressQuestionWords.open[lang]}</a>
                </p>
              )}
              {listed && <Tags visit={visit} person={listed} />}
              <h2 id="mailings">{w.mailings}</h2>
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
            </section>
          )}
          <Organisations visit={visit} rows={contacts} />
          <Events visit={visit} rows={await registrants.eventsOf(ctx, ids)} />
          {hasArea(ctx, 'members') && <Dues visit={visit} rows={await readDues(ctx, ids, actorIds)} />}
          {email !== null && <Mail visit={visit} rows={await readPersonMail(ctx, email)} />}
        </div>
      ),
    });
  };
  return { upload: false, show, post: form.postOn(show) };
}

interface Rows<Row> {
  readonly visit: Visit;
  readonly rows: readonly Row[];
}

function Organisations({ visit, rows }: Rows<Contact>): VNode {
  const w = inLang(personWords, visit.lang);
  const link = ({ slug }: Contact, text: string, below = ''): VNode => (
    <a href={visit.href(`/acteurs/${slug}${below}`)}>{text}</a>
  );
  const edit = contactWords.editContact[visit.lang];
  return (
    <DataTable
      caption={w.organisations}
      rows={rows}
      columns={[
        { head: w.organisation, cell: (one) => (one.isListed ? link(one, one.actorName) : one.actorName) },
        { head: w.jobTitle, cell: (one) => one.jobTitle },
        { head: w.phone, cell: (one) => one.phone },
        {
          head: w.contact,
          cell: (one) => (
            <span class="row">
              {one.isListed && link(one, edit, `/contacts/${one.id}`)}
              <a href={visit.href(`${personPath(one.id)}/organisation`)}>{editWords.move[visit.lang]}</a>
            </span>
          ),
        },
      ]}
    />
  );
}

function Events({ visit, rows }: Rows<PersonEvent>): VNode {
  const w = inLang(personWords, visit.lang);
  return (
    <DataTable
      caption={w.events}
      rows={rows}
      columns={[
        { head: w.event, text: true, cell: (one) => <a href={visit.href(one.path)}>{one.title}</a> },
        { head: w.date, cell: (one) => formatDay(one.startsAt, visit.lang) },
        { head: w.name, cell: (one) => one.name },
        { head: w.state, cell: (one) => one.state[visit.lang] },
      ]}
    />
  );
}

function Dues({ visit, rows }: Rows<Membership>): VNode {
  const w = inLang(personWords, visit.lang);
  return (
    <DataTable
      caption={w.dues}
      rows={rows}
      columns={[
        { head: w.year, cell: (one) => <a href={visit.href(`${membersPath}/${one.id}`)}>{one.year}</a> },
        { head: w.member, cell: (one) => one.organisation ?? one.name },
        {
          head: w.amount,
          num: true,
          cell: ({ duesCents: cents }) => (cents === null ? w.unknown : formatAmount(cents, visit.lang)),
        },
        {
          head: w.state,
          cell: (one) => {
            if (one.duesCents === 0n) return w.free;
            return one.partPaidCents ? balanceText(one, visit.lang) : w[one.paid ? 'paid' : 'unpaid'];
          },
        },
      ]}
    />
  );
}

function Mail({ visit: { lang }, rows }: Rows<PersonMail>): VNode {
  const w = inLang(personWords, lang);
  const copy = (one: PersonMail): VNode => (
    <SentCopies lang={lang} subject={one.subject} copies={[{ ...one, at: one.at.toISOString() }]} />
  );
  return (
    <DataTable
      caption={w.mail}
      rows={rows}
      columns={[
        { head: w.subject, text: true, cell: (one) => one.subject },
        { head: w.date, cell: (one) => formatDay(one.at, lang) },
        { head: w.state, cell: (one) => w[one.state] },
        { head: w.message, text: true, cell: (one) => one.text !== null && copy(one) },
      ]}
    />
  );
}
