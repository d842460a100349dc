import { completenessWords, missingField } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { lastDeposit } from '../candidatures/deposits.queries.ts';
import { toTeam, toTeamAndContact } from '../candidatures/mailed.component.ts';
import { ExpectedLine } from '../candidatures/status.component.tsx';
import { instructionRefusals, instructionWords } from '../core/office.messages.ts';
import { eventsFor } from '../model/candidature-steps.rules.ts';
import { actionInput, contactsOf, deskOf, deskWithItems } from './access.page.ts';
import { acceptCompleteness, refuseCompleteness } from './completeness.actions.ts';
import { deskFrame } from './desk.component.tsx';
import { requestRefusals } from './messages.ts';

export const acceptance = declareForm({
  load: async (visit) => {
    const file = await deskOf(visit);
    return { slug: file.slug, people: await contactsOf(visit, file) };
  },
  form: ({ lang }, { slug, people }) => {
    const w = inLang(instructionWords, lang);
    const choices = people.map((one) => ({ value: one.personId, label: one.name ?? w.erased }));
    return {
      path: `/instruction/${slug}/completude/acceptation`,
      questions: [
        {
          kind: 'picker',
          name: 'contact',
          label: w.contact,
          hint: w.contactHint,
          prompt: w.chooseContact,
          choices,
        },
      ],
      button: completenessWords.accept[lang],
    };
  },
  mails: toTeamAndContact,
  act: (visit, _, { form, once }) =>
    acceptCompleteness(visit.ctx, visit.viewer, {
      ...actionInput(visit, once),
      contactId: form.text('contact'),
    }),
  refusals: requestRefusals,
  faultFields: { CONTACT_REQUIRED: 'contact', CONTACT_NOT_OF_OFFICE: 'contact' },
  back: (_, { slug }) => `/instruction/${slug}`,
});

export const missing = fieldForm({
  load: deskWithItems,
  fields: (_, { items }) => missingField(items),
  form: ({ lang }, { file }) => ({
    path: `/instruction/${file.slug}/completude/manque`,
    button: { label: completenessWords.refuse[lang], kind: 'secondary' },
  }),
  mails: toTeam,
  act: (visit, _, { once, values }) =>
    refuseCompleteness(visit.ctx, visit.viewer, { ...actionInput(visit, once), ...values }),
  refusals: requestRefusals,
  back: (_, { file }) => `/instruction/${file.slug}/demandes`,
});

/** GET /instruction/:slug/completude: says that the file is complete, with its contact, or what is missing. */
export async function showCheck(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(instructionWords, lang);
  const { file, items } = await deskWithItems(visit);
  const version = await lastDeposit(ctx, file.id);
  const possible = eventsFor(visit.viewer.acting?.role, file.state).includes('completeness_accepted');
  return page(visit, {
    ...deskFrame(visit, file, w.completeness),
    body: (
      <>
        <ExpectedLine visit={visit} expected={file.expected} />
        <p>{w.checkLead}</p>
        {version !== null && (
          <p>
            <a href={visit.href(`/candidatures/${file.slug}/depots/${version}`)}>{w.readVersion(version)}</a>
          </p>
        )}
        {possible ? (
          <>
            <section aria-labelledby="complete">
              <h2 id="complete">{completenessWords.isComplete[lang]}</h2>
              <acceptance.Form
                visit={visit}
                thing={{ slug: file.slug, people: await contactsOf(visit, file) }}
              />
            </section>
            <section aria-labelledby="missing">
              <h2 id="missing">{completenessWords.isMissing[lang]}</h2>
              <missing.Form visit={visit} thing={{ file, items }} />
            </section>
          </>
        ) : (
          <Notice kind="info" text={instructionRefusals.NOT_NOW[lang]} />
        )}
      </>
    ),
  });
}
