import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import type { Screen } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { MailNotice } from '#people/parts.tsx';
import { accessRequestsOf, type CompanyPerson, personName } from '#register/public.ts';
import { companyPage } from '../core/frame.component.tsx';
import { applicationSections, askingForm, sharingForm } from './applications.page.tsx';
import {
  applicantForm,
  departureForm,
  newPerson,
  type OnePerson,
  personAt,
  personForm,
  requestForm,
} from './forms.page.tsx';
import { accessNames, peopleRefusals, peopleWords } from './messages.ts';
import { loadPeople, ownApplicants, type PeopleList } from './queries.ts';
import { isSelf, manages, mayChangeAddress, mayEditDetails, mayShareWith, successorsOf } from './rules.ts';

/** GET /mon-entreprise/equipe and /acteurs/:slug/equipe: the list, or the form of `?personne=` or `?depart=`. */
export const showPeople: Screen = async (request) => {
  const list = await loadPeople(request);
  const { searchParams } = request.url;
  const named = (parameter: string): boolean =>
    list.people.some((one) => one.key === searchParams.get(parameter));
  if (named('depart')) return showDeparture(personAt(list, 'depart'));
  if (named('personne') || searchParams.get('personne') === newPerson)
    return showPerson(personAt(list, 'personne'));
  return showList(list);
};

export const postPeople: Screen = byField('act', {
  save: personForm.postOn(showPeople),
  leave: departureForm.postOn(showPeople),
  request: requestForm.postOn(showPeople),
  ask: askingForm.postOn(showPeople),
  share: sharingForm.postOn(showPeople),
  link: applicantForm.postOn(showPeople),
});

/** In the company's own frame, or in the team's workspace. */
function framed(
  list: PeopleList,
  title: string,
  body: ComponentChildren,
  after?: ComponentChildren,
): Promise<Response> | Response {
  const { visit, own, company } = list;
  if (!own) {
    const crumbs = [{ path: `/acteurs/${company.slug}`, label: company.name }];
    return page(visit, {
      title,
      heading: { kicker: company.name },
      crumbs,
      body: <div class="stack company-list">{body}</div>,
    });
  }
  return companyPage(own, {
    title,
    body: (
      <>
        <section aria-labelledby="company-people">
          <h2 id="company-people">{title}</h2>
          {body}
        </section>
        {after}
      </>
    ),
  });
}

async function showList(list: PeopleList): Promise<Response> {
  const { visit, own, editor, people } = list;
  const w = inLang(peopleWords, visit.lang);
  const body = (
    <>
      <p class="muted">{own ? w.lead : w.teamLead}</p>
      {people.length === 0 ? (
        <p>{w.nobody}</p>
      ) : (
        <ul class="company-rows">
          {people.map((person) => (
            <PersonRow key={person.key} list={list} person={person} />
          ))}
        </ul>
      )}
      {manages(editor) && (
        <p>
          <a class="button" href={visit.href(list.path({ personne: newPerson }))}>
            {w.add}
          </a>
        </p>
      )}
    </>
  );
  const after = editor?.isManager && [await requestsSection(list), await applicantsSection(list)];
  return framed(list, own ? w.title : w.teamTitle, body, [await applicationSections(list), after]);
}

function PersonRow({ list, person }: { list: PeopleList; person: CompanyPerson }): VNode {
  const { visit, editor } = list;
  const w = inLang(peopleWords, visit.lang);
  const name = personName(person);
  const details = [person.jobTitle, person.email, person.phone].filter((one) => one && one !== name);
  const tags = [
    person.main && w.main,
    person.billing && w.billing,
    person.applicantIds.length > 0 && w.shares,
  ];
  return (
    <li>
      <div>
        <p class="company-row-title">
          <bdi>{name}</bdi> {isSelf(editor, person) && <span class="muted">({w.you})</span>}
        </p>
        {details.length > 0 && <p class="company-row-details">{details.join(' · ')}</p>}
        <ul class="company-tags">
          <li data-kind={person.role ?? 'none'}>{accessNames[person.role ?? 'none'][visit.lang]}</li>
          {tags.map((tag) => tag && <li key={tag}>{tag}</li>)}
        </ul>
      </div>
      {(mayEditDetails(editor, person) || mayShareWith(editor, person)) && (
        <a class="button" data-kind="secondary" href={visit.href(list.path({ personne: person.key }))}>
          {w.edit}
          <span class="visually-hidden"> ({name})</span>
        </a>
      )}
    </li>
  );
}

async function requestsSection(list: PeopleList): Promise<VNode | null> {
  const { visit, company } = list;
  const w = inLang(peopleWords, visit.lang);
  const waiting = (await accessRequestsOf(visit.ctx, company.ids)).filter((one) => one.state === 'waiting');
  if (waiting.length === 0) return null;
  return (
    <section aria-labelledby="demandes">
      <h2 id="demandes">{w.requests}</h2>
      <p class="muted">{w.requestsLead}</p>
      <ul class="company-rows" data-kind="todo">
        {waiting.map(({ id, name, email }) => (
          <li key={id}>
            <div>
              <p class="company-row-title">{name}</p>
              <p class="company-row-details">{email}</p>
            </div>
            <requestForm.Form visit={visit} thing={{ list, id }} about={name} />
          </li>
        ))}
      </ul>
    </section>
  );
}

async function applicantsSection(list: PeopleList): Promise<VNode | null> {
  const { visit, own } = list;
  const w = inLang(peopleWords, visit.lang);
  const applicants = own ? await ownApplicants(own) : [];
  if (applicants.length === 0) return null;
  return (
    <details id="comptes" class="question-more" open={applicants.some((one) => !one.isLinked)}>
      <summary>{w.applicants}</summary>
      <div class="stack">
        <p class="muted">{w.applicantsLead}</p>
        <ul class="company-rows">
          {applicants.map(({ id, name, isLinked }) => (
            <li key={id}>
              <div>
                <p class="company-row-title">{name}</p>
                {isLinked && <p class="company-row-details">{w.linked}</p>}
              </div>
              <applicantForm.Form
                visit={visit}
                thing={{ list, id }}
                about={name}
                button={{
                  label: isLinked ? w.unlink : w.link,
                  kind: 'secondary',
                  name: 'answer',
                  value: isLinked ? 'no' : 'yes',
                }}
              />
            </li>
          ))}
        </ul>
      </div>
    </details>
  );
}

function showPerson(thing: OnePerson): Promise<Response> | Response {
  const { list, person, key } = thing;
  const { visit, editor } = list;
  const w = inLang(peopleWords, visit.lang);
  const self = isSelf(editor, person);
  return framed(
    list,
    person ? personName(person) : w.add,
    <>
      {!person && visit.site.mail === 'none' && <MailNotice visit={visit} />}
      {person && !mayChangeAddress(editor, person) && (
        <p>
          {person.email}
          <br />
          {self ? (
            <a href={visit.href('/mon-compte')}>{w.ownAddress}</a>
          ) : (
            manages(editor) && <span class="muted">{w.theirAddress}</span>
          )}
        </p>
      )}
      <personForm.Form visit={visit} thing={thing} />
      {person && mayEditDetails(editor, person) && (
        <p class="company-departure">
          <a href={visit.href(list.path({ depart: key }))}>{self ? w.leave : w.remove}</a>
        </p>
      )}
    </>,
  );
}

function showDeparture(thing: OnePerson): Promise<Response> | Response {
  const { list, person } = thing;
  const { visit, editor, people } = list;
  const w = inLang(peopleWords, visit.lang);
  const isAlone = editor !== null && person !== null && successorsOf(editor, people, person).length === 0;
  return framed(
    list,
    isSelf(editor, person) || !person ? w.leave : w.removeTitle(personName(person)),
    <>
      <p>{w.departureLead}</p>
      {editor === null && person && person.applicantIds.length > 0 && (
        <Notice kind="info" text={w.keepsApplications} />
      )}
      {isAlone ? (
        <Notice kind="info" text={peopleRefusals.SUCCESSOR_NEEDED[visit.lang]}>
          <p>
            <a href={visit.href(list.path({ personne: newPerson }))}>{w.add}</a>
          </p>
        </Notice>
      ) : (
        <departureForm.Form visit={visit} thing={thing} />
      )}
    </>,
  );
}
