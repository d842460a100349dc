import { completenessWords, missingField } from '#intake/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { AnswersView } from '#kit/questionnaire/reading/answers-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { findDeposit, lastDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import { deskFrame } from '../../candidature/candidatures/desk.component.tsx';
import { findLabelRequest } from '../../candidature/candidatures/label-request.queries.ts';
import { toTeam, toTeamAndContact } from '../../candidature/candidatures/mailed.component.ts';
import type { FileNow } from '../../candidature/candidatures/progress.queries.ts';
import { LabelAndRules } from '../../candidature/dossier/governance/label-request.component.tsx';
import { instructionRefusals, instructionWords } from '../../core/office.messages.ts';
import type { CallItem } from '../../model/call-items.rules.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import type { DepositContent } from '../../model/deposit-content.rules.ts';
import { actionInput, contactsOf, deskOf, deskWithItems } from './access.page.ts';
import { besideAnswers } from './checklist.component.tsx';
import { checklistWords } from './checklist.messages.ts';
import { isBlankItem } from './checklist.rules.ts';
import { acceptCompleteness, refuseCompleteness } from './completeness.actions.ts';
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

interface Check {
  readonly file: FileNow;
  readonly items: readonly CallItem[];
  /** The latest filed version. */
  readonly content: DepositContent | null;
}

async function loadCheck(visit: Visit): Promise<Check> {
  const { file, items } = await deskWithItems(visit);
  const deposit = await findDeposit(visit.ctx, file.id, (await lastDeposit(visit.ctx, file.id)) ?? 0);
  return { file, items, content: deposit?.content ?? null };
}

export const missing = fieldForm({
  load: loadCheck,
  fields: (visit, { file, items, content }) => {
    const field = missingField(items);
    if (!content) return field;
    const filed = { visit, slug: file.slug, items, content };
    return field.askedAs({
      parts: { questions: (name, lang) => besideAnswers(field.parts.questions(name, lang), filed) },
    });
  },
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
  const { lang } = visit;
  const w = inLang(instructionWords, lang);
  const { file, items, content } = await loadCheck(visit);
  const asked = items.filter(({ kind }) => kind !== 'criterion');
  const possible = eventsFor(visit.viewer.acting?.role, file.state).includes('completeness_accepted');
  return page(visit, {
    ...(await deskFrame(visit, file, 'completeness')),
    body: (
      <>
        <Card title={w.completeness}>
          <p>{w.checkLead}</p>
          {content && (
            <p>
              <strong>
                {checklistWords.blanks[lang](
                  asked.filter((item) => isBlankItem(item, content)).length,
                  asked.length,
                )}
              </strong>{' '}
              <a href={visit.href(`/candidatures/${file.slug}/depots/${content.number}`)}>
                {w.readVersion(content.number)}
              </a>
            </p>
          )}
          <LabelAndRules lang={lang} request={await findLabelRequest(visit.ctx, file.id)} />
        </Card>
        {possible ? (
          <>
            <section aria-labelledby="missing">
              <h2 id="missing">{checklistWords.title[lang]}</h2>
              {content?.questionnaire && (
                <AnswersView
                  lang={lang}
                  questionnaire={content.questionnaire.asked}
                  answers={content.questionnaire.answers}
                />
              )}
              <missing.Form visit={visit} thing={{ file, items, content }} />
            </section>
            <section aria-labelledby="complete">
              <h2 id="complete">{completenessWords.isComplete[lang]}</h2>
              <acceptance.Form
                visit={visit}
                thing={{ slug: file.slug, people: await contactsOf(visit, file) }}
              />
            </section>
          </>
        ) : (
          <Notice kind="info" text={instructionRefusals.NOT_NOW[lang]} />
        )}
      </>
    ),
  });
}
