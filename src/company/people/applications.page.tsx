// On the list of people: the applications that colleagues handle, and their requests for the reader's own.
import type { VNode } from 'preact';
import { colleagueWords, summaryText } from '#intake/parts.tsx';
import { askedParties } from '#intake/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { toOne } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { personName } from '#register/public.ts';
import { answerColleague, askForApplication, type OneApplication } from './applications.actions.ts';
import { askedTexts } from './items.component.ts';
import { peopleWords, peopleRefusals as refusals } from './messages.ts';
import { knownApplications, loadPeople, type PeopleList } from './queries.ts';
import { hasAsked, mayBeAsked } from './rules.ts';

async function postedApplication(visit: Visit): Promise<OneApplication> {
  const [list, id] = [await loadPeople(visit), await hiddenField(visit, 'id')];
  return {
    list,
    application: found((await knownApplications(found(list.own))).find((one) => one.id === id)),
  };
}

function askingButtons({ list: { visit, editor }, application }: OneApplication): Button[] {
  const w = inLang(peopleWords, visit.lang);
  const labels = { colleague: w.askColleague, organiser: w.askOrganiser };
  const asked = askedParties.filter((party) => hasAsked(editor, application, party));
  const buttons = askedParties
    .filter((party) => mayBeAsked(application, party) && !asked.includes(party))
    .map((party): Button => ({ label: labels[party], kind: 'secondary', name: 'whom', value: party }));
  if (asked.length > 0)
    buttons.push({ label: w.withdrawRequest, kind: 'quiet', name: 'whom', value: 'nobody' });
  return buttons;
}

export const askingForm: DeclaredForm<OneApplication> = fieldForm({
  load: postedApplication,
  fields: (_: Visit, { application }: OneApplication) => ({
    whom: ask.hidden().parse((pressed) => {
      if (pressed === 'nobody') return pressed;
      return askedParties.find(
        (party) => party === pressed && !application.isReadable && mayBeAsked(application, party),
      );
    }, 'NO_LONGER_WAITING'),
  }),
  form: (_, thing) => ({
    path: thing.list.path(),
    hidden: { act: 'ask', id: thing.application.id },
    button: askingButtons(thing),
  }),
  mails: (_, { application }) => ({
    to: mayBeAsked(application, 'colleague') ? peopleWords.ifColleaguesAsked : 0,
  }),
  act: (_, thing, { values: { whom }, key }) =>
    askForApplication(thing, whom === 'nobody' ? null : whom, key),
  refusals,
  back: (_, { list }) => list.path(),
});

export const sharingForm: DeclaredForm<OneApplication & { readonly asker: string }> = fieldForm({
  load: async (visit: Visit) => {
    const posted = await postedApplication(visit);
    return {
      ...found(posted.application.isReadable ? posted : null),
      asker: await hiddenField(visit, 'asker'),
    };
  },
  fields: { answer: ask.hidden() },
  form: ({ lang }, { list, application, asker }) => ({
    path: list.path(),
    hidden: { act: 'share', id: application.id, asker },
    button: [
      { label: colleagueWords.give[lang], kind: 'secondary' as const, name: 'answer', value: 'yes' },
      { label: colleagueWords.decline[lang], kind: 'quiet' as const, name: 'answer', value: 'no' },
    ],
  }),
  mails: toOne,
  act: (_, thing, { values, key }) => answerColleague(thing, thing.asker, values.answer === 'yes', key),
  refusals,
  back: (_, { list }) => list.path(),
});

export async function applicationSections(list: PeopleList): Promise<VNode> {
  const { visit, own, editor } = list;
  const { lang } = visit;
  const w = inLang(peopleWords, lang);
  const all = own ? await knownApplications(own) : [];
  const theirs = all.filter((one) => !one.isReadable);
  const requests = all
    .filter((one) => one.isReadable)
    .flatMap((application) => application.askers.colleague.map((asker) => ({ application, asker })));
  return (
    <>
      {requests.length > 0 && (
        <section aria-labelledby="partage">
          <h2 id="partage">{w.accessAsked}</h2>
          <p class="muted">{colleagueWords.givesAccount[lang]}</p>
          <ul class="company-rows" data-kind="todo">
            {requests.map(({ application, asker }) => (
              <li key={application.id + asker.key}>
                <div>
                  <p class="company-row-title">
                    {w.asksForApplication(personName(asker), application.call.title[lang])}
                  </p>
                  <p class="company-row-details">{asker.email}</p>
                </div>
                <sharingForm.Form
                  visit={visit}
                  thing={{ list, application, asker: asker.key }}
                  about={personName(asker)}
                />
              </li>
            ))}
          </ul>
        </section>
      )}
      {theirs.length > 0 && (
        <section aria-labelledby="dossiers">
          <h2 id="dossiers">{w.colleagues}</h2>
          <ul class="company-rows">
            {theirs.map((application) => (
              <li key={application.id}>
                <div>
                  <p class="company-row-title">{application.call.title[lang]}</p>
                  <p class="company-row-details">
                    {[summaryText(application, lang), ...askedTexts(editor, application, lang)].join(' · ')}
                  </p>
                </div>
                <askingForm.Form
                  visit={visit}
                  thing={{ list, application }}
                  about={application.call.title[lang]}
                />
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
