import type { VNode } from 'preact';
import { notesSection } from '#intake/parts.tsx';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Unknown } from '#kit/ui/fact.tsx';
import { page } from '#kit/ui/page.tsx';
import { Activity } from '#kit/ui/record/activity.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { personName } from '#people/public.ts';
import { namedPlaces } from '../../candidature/candidatures/corrections.queries.ts';
import { deskFrame, NextStep, recordedSteps } from '../../candidature/candidatures/desk.component.tsx';
import type { RecordedStep } from '../../candidature/candidatures/history.queries.ts';
import { toTeamAndContact } from '../../candidature/candidatures/mailed.component.ts';
import { candidatureById } from '../../candidature/candidatures/queries.ts';
import { RulesBadge, RulesCard } from '../../candidature/dossier/governance/label-request.component.tsx';
import { DepositList } from '../../candidature/filing/deposit-list.component.tsx';
import { AreaLink } from '../../core/area-link.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import { eventNames, labelWords } from '../../core/messages.ts';
import { instructionRefusals, instructionWords } from '../../core/office.messages.ts';
import { mayInstruct, mayKeepJury } from '../../core/office.permissions.ts';
import { actionInput, contactsOf, deskOf } from '../../examination/examination/access.page.ts';
import { changeContact } from '../../examination/examination/contact.actions.ts';
import { progressSection } from '../../held/project/outcome/component.tsx';
import { notedCandidature } from '../files-desk.component.ts';
import { deskActions } from './actions.component.tsx';
import { OverviewCards } from './cards.component.tsx';
import { overviewWords } from './messages.ts';
import { type Overview, readOverview } from './queries.ts';

export const contactChange = declareForm({
  load: async (visit) => {
    const file = await deskOf(visit);
    return { slug: file.slug, people: await contactsOf(visit, file) };
  },
  form: ({ lang }, { slug, people }) => {
    const w = inLang(instructionWords, lang);
    const choices = people.map((one) => ({ value: one.personId, label: one.name ?? w.erased }));
    return {
      path: `/instruction/${slug}/interlocuteur`,
      folded: w.changeContact,
      questions: [
        {
          kind: 'picker',
          name: 'contact',
          label: w.contact,
          width: 'medium',
          prompt: w.chooseContact,
          choices,
        },
      ],
      button: { label: w.entrust, kind: 'secondary' },
    };
  },
  mails: toTeamAndContact,
  act: (visit, _, { form, once }) =>
    changeContact(visit.ctx, visit.viewer, { ...actionInput(visit, once), contactId: form.text('contact') }),
  faultFields: { CONTACT_REQUIRED: 'contact', CONTACT_NOT_OF_OFFICE: 'contact', SAME_CONTACT: 'contact' },
  refusals: instructionRefusals as Readonly<Record<string, Said>>,
  back: (_, { slug }) => `/instruction/${slug}`,
});

/** GET /instruction/:slug: the project as it was last filed, who backs it and what the experts say. */
export const showDesk: Screen = async (visit) => {
  const { ctx, lang, viewer } = visit;
  const file = await deskOf(visit);
  const overview = await readOverview(ctx, viewer, file, mayKeepJury(viewer));
  const steps = await recordedSteps(visit, file.id);
  const { reviews } = overview;
  const awaited = reviews && overviewWords.reviewsGiven[lang](reviews.given, reviews.assigned);
  return page(visit, {
    ...(await deskFrame(visit, file, 'desk', { steps, awaited })),
    actions: await deskActions(visit, overview),
    body: (
      <>
        {await progressSection(visit, found(await candidatureById(ctx, file.id)))}
        <OverviewCards visit={visit} overview={overview} />
        <RulesCard lang={lang} request={overview.request} />
        <DepositList visit={visit} slug={file.slug} deposits={overview.deposits} />
      </>
    ),
    side: (
      <>
        {await properties(visit, overview)}
        {mayInstruct(viewer) && (await notesSection(visit, notedCandidature(file, lang)))}
        <History visit={visit} steps={steps} />
      </>
    ),
  });
};

async function properties(visit: Visit, { file, call, request, deposit, session }: Overview): Promise<VNode> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(instructionWords, lang);
  const { slug, contactId } = file;
  const territory = deposit?.content.territory ?? (await namedPlaces(ctx, file.id)).territory;
  const contact = contactId && ((await personName(ctx, [contactId])).get(contactId) ?? w.erased);
  const people = mayInstruct(viewer) && contact && (await contactsOf(visit, file));
  const list = [
    request.chosen && { term: labelRequestWords.asked[lang], value: <b>{request.chosen.name[lang]}</b> },
    request.rules.length > 0 && {
      term: labelRequestWords.rules[lang],
      value: <RulesBadge lang={lang} request={request} />,
    },
    {
      term: labelWords.call[lang],
      value: (
        <AreaLink visit={visit} path={`/appels/${call.slug}`}>
          {call.name[lang]}
        </AreaLink>
      ),
    },
    { term: w.carrier, value: file.carrier || <Unknown text={w.unknown} /> },
    territory.length > 0 && { term: labelRequestWords.territory[lang], value: territory.join(', ') },
    { term: w.contact, value: contact ?? <Unknown text={w.noContact} /> },
    { term: w.open, value: <a href={visit.href(`/instruction/${slug}/demandes`)}>{file.open}</a> },
  ];
  return (
    <Card>
      <PropertyList properties={list} />
      {session === null && (
        <p class="field-hint">
          <NextStep lang={lang} file={file} />
        </p>
      )}
      {people && <contactChange.Form visit={visit} thing={{ slug, people }} />}
    </Card>
  );
}

function History({ visit: { lang }, steps }: { visit: Visit; steps: readonly RecordedStep[] }): VNode {
  const entries = steps
    .toReversed()
    .flatMap(({ event, at }) => (at ? { text: eventNames[event][lang], day: civilDay(at) } : []));
  return (
    <Card title={overviewWords.history[lang]}>
      <Activity lang={lang} entries={entries} />
    </Card>
  );
}
